// SPDX-License-Identifier: Apache-2.0
//
// uniswap.js URL POINTS ASSET: viem deploys Uniswap v2, with a pool of the token and a native asset, and one of the
// coin and the chain's token, which burns a share of each payment. It prints the first pool and its native reserve.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as viem from 'viem';
import { NATIVE_TOKEN, connect, done } from './common.js';

const [url, ...addresses] = process.argv.slice(2);
const client = await connect(url, 0);
const me = client.account.address;
const never = viem.maxUint256;
const artifact = (path) => JSON.parse(readFileSync(`node_modules/@uniswap/${path}.json`));
const at = (address, abi = viem.erc20Abi) => viem.getContract({ address, abi, client });

async function deploy(path, ...args) {
  const { abi, bytecode } = artifact(path);
  const receipt = await done(client, client.deployContract({ abi, bytecode: `0x${bytecode}`, args }));
  return at(receipt.contractAddress, abi);
}

const [points, asset, token] = [...addresses, NATIVE_TOKEN].map((address) => at(address));
const weth = await deploy('v2-periphery/build/WETH9');
const factory = await deploy('v2-core/build/UniswapV2Factory', me);
const router = await deploy('v2-periphery/build/UniswapV2Router02', factory.address, weth.address);
for (const each of [points, asset, token]) await done(client, each.write.approve([router.address, never]));

const path = [points.address, asset.address];
await done(client, router.write.addLiquidity([...path, 10n ** 21n, 10n ** 10n, 0n, 0n, me, never]));
const pool = at(await factory.read.getPair(path), artifact('v2-core/build/UniswapV2Pair').abi);
const [, bought] = await router.read.getAmountsOut([10n ** 19n, path]);
const buyer = `0x${'66'.repeat(20)}`;
await assert.rejects(
  router.simulate.swapExactTokensForTokens([10n ** 19n, bought + 1n, path, buyer, never]), /INSUFFICIENT_OUTPUT/);
await done(client, router.write.swapExactTokensForTokens([10n ** 19n, bought, path, buyer, never]));
assert.equal(await asset.read.balanceOf([buyer]), bought);
await done(client, pool.write.approve([router.address, never]));
await done(client, router.write.removeLiquidity([...path, (await pool.read.balanceOf([me])) / 2n, 0n, 0n, me, never]));

await done(client, router.write.addLiquidityETH([token.address, 10n ** 10n, 0n, 0n, me, never], { value: 10n ** 18n }));
await done(client, router.write.swapExactTokensForETHSupportingFeeOnTransferTokens(
  [10n ** 8n, 1n, [token.address, weth.address], buyer, never]));
assert.ok(await client.getBalance({ address: buyer }) > 9n * 10n ** 15n);

const reserve = (await pool.read.getReserves())[BigInt(path[0]) < BigInt(path[1]) ? 1 : 0];
console.log(pool.address, viem.formatUnits(reserve, await asset.read.decimals()));
process.exit(0);
