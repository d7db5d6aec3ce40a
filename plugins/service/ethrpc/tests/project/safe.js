// SPDX-License-Identifier: Apache-2.0
//
// safe.js URL POINTS ASSET: ethers deploys a Safe of two owners, which receives and pays out the token, a native asset
// and the coin. It prints the Safe's address.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { ethers } from 'ethers';
import { erc20Abi } from 'viem';
import { MNEMONIC } from './common.js';

const [url, ...addresses] = process.argv.slice(2);
const provider = new ethers.JsonRpcProvider(url, undefined, { pollingInterval: 200, cacheTimeout: -1 });
const owners = [0, 1]
  .map((i) => ethers.HDNodeWallet.fromPhrase(MNEMONIC, '', `m/44'/60'/0'/0/${i}`).connect(provider));
const [payer] = owners;
const payee = `0x${'55'.repeat(20)}`;
const none = ethers.ZeroAddress;
const mined = async (sent) => (await sent).wait();

async function deploy(path) {
  const file = `node_modules/@safe-global/safe-smart-account/build/artifacts/contracts/${path}.json`;
  const { abi, bytecode } = JSON.parse(readFileSync(file));
  return (await new ethers.ContractFactory(abi, bytecode, payer).deploy()).waitForDeployment();
}

const singleton = await deploy('Safe.sol/Safe');
const factory = await deploy('proxies/SafeProxyFactory.sol/SafeProxyFactory');
const setup = singleton.interface
  .encodeFunctionData('setup', [owners.map((owner) => owner.address), 2, none, '0x', none, none, 0, none]);
const { logs } = await mined(factory.createProxyWithNonce(singleton, setup, 0));
const safe = singleton.attach(logs.find((log) => log.eventName === 'ProxyCreation').args.proxy);

async function execute(signers, to, value, data) {
  const fields = [to, value, data, 0, 0, 0, 0, none, none];
  const hash = await safe.getTransactionHash(...fields, await safe.nonce());
  const sorted = [...signers].sort((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1));
  return mined(safe.execTransaction(...fields, ethers.concat(sorted.map((s) => s.signingKey.sign(hash).serialized))));
}

for (const address of addresses) {
  const token = new ethers.Contract(address, erc20Abi, payer);
  await mined(token.transfer(safe, 500n));
  await execute(owners, address, 0, token.interface.encodeFunctionData('transfer', [payee, 200n]));
  assert.deepEqual([await token.balanceOf(safe), await token.balanceOf(payee)], [300n, 200n]);
}
await mined(payer.sendTransaction({ to: safe, value: ethers.parseEther('1') }));
await assert.rejects(execute([payer], payee, 3n, '0x'), /GS020/);
await execute(owners, payee, 3n, '0x');
assert.equal(await provider.getBalance(payee), 3n);
console.log(safe.target);
provider.destroy();
