// SPDX-License-Identifier: Apache-2.0
//
// clients.js DEV-JSON: viem, ethers and plain subscriptions on a development network.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { ethers } from 'ethers';
import * as viem from 'viem';
import { generatePrivateKey, privateKeyToAccount, privateKeyToAddress } from 'viem/accounts';
import { GAS_TOKEN, Socket, account, connect, done, until } from './common.js';

const { evm, nodes } = JSON.parse(readFileSync(process.argv[2]));
// Its code logs the call data under the topic 7: CALLDATACOPY(0, 0, size); LOG1(0, size, 7).
const LOGGER = '0x68365f5f376007365fa15f5260096017f3';
const SEVEN = viem.pad('0x07');
const stranger = (n) => viem.pad(viem.toHex(0xabc000 + n), { size: 20 });

assert.equal(evm.accounts.length, 10);
evm.accounts.forEach(({ address, private_key: key }, i) => {
  assert.equal(address, account(i).address);
  assert.equal(address, privateKeyToAddress(key));
});

async function withViem(url, n) {
  const client = await connect(url, n);
  const token = viem.getContract({ address: GAS_TOKEN, abi: viem.erc20Abi, client });
  assert.equal(client.chain.id, evm.chain_id);
  assert.equal(await client.getBalance(client.account), viem.parseEther('10000'));
  await done(client, client.sendTransaction({ to: stranger(n), value: 1n }));
  await done(client, token.write.transfer([stranger(n), 5n]));
  assert.equal(await client.getBalance({ address: stranger(n) }), 5n * 10n ** 10n + 1n);
  await assert.rejects(token.simulate.transfer([stranger(n), 10n ** 30n]), /reverted/);
}

async function withEthers(provider, n) {
  const wallet = new ethers.Wallet(evm.accounts[n].private_key, provider);
  const token = new ethers.Contract(GAS_TOKEN, viem.erc20Abi, wallet);
  const seen = [];
  await token.on(token.filters.Transfer(wallet), (event) => seen.push(event.args[2]));
  await provider.send('eth_chainId', []); // Its subscription or filter comes first.
  await (await wallet.sendTransaction({ to: stranger(n), value: 1n })).wait();
  await (await token.transfer(stranger(n), 5n)).wait();
  assert.equal(await token.balanceOf(stranger(n)), 5n);
  // Over HTTP, ethers polls its filter only after a new block.
  await until(() => seen.includes(5n));
}

async function withSubscriptions() {
  const client = await connect(evm.rpc, 5);
  const { contractAddress: to } = await done(client, client.sendTransaction({ data: LOGGER }));
  const filter = { address: to, topics: [SEVEN] };
  const socket = await Socket.open(evm.websocket);
  const heads = await socket.subscribe('newHeads');
  const logs = await socket.subscribe('logs', filter);
  const pending = await socket.subscribe('newPendingTransactions');
  const ended = await socket.subscribe('logs');
  assert.equal((await socket.call('eth_unsubscribe', ended.id)).result, true);
  assert.equal((await socket.call('eth_unsubscribe', ended.id)).result, false);
  const endedCount = ended().length;

  // A client that reads nothing meanwhile gets it all later.
  socket.ws.pause();
  const hashes = [];
  for (let nonce = 1; nonce <= 40; nonce++) {
    const data = viem.pad(viem.toHex(nonce), { size: 30_000 });
    hashes.push(await client.sendTransaction({ to, data, nonce, gas: 700_000n }));
  }
  await done(client, hashes.at(-1));
  socket.ws.resume();
  await until(() => logs().length >= hashes.length && pending().includes(hashes.at(-1)));
  assert.deepEqual(logs().map((log) => log.transactionHash), hashes);
  assert.deepEqual(pending().filter((hash) => hashes.includes(hash)).sort(), hashes.sort());
  await socket.compare(heads, logs, filter);
  assert.equal(ended().length, endedCount);
  assert.equal(heads()[0].transactions, undefined);
}

async function withMulticall() {
  const client = await connect(evm.rpc, 6);
  const address = '0xcA11bde05977b3631167028862bE2a173976CA11';
  const abi = viem.parseAbi([
    'struct Call { address target; bytes callData; }',
    'struct Payment { address target; bool allowFailure; uint256 value; bytes callData; }',
    'struct Result { bool success; bytes returnData; }',
    'function aggregate(Call[]) returns (uint256, bytes[])',
    'function tryAggregate(bool, Call[]) returns (Result[])',
    'function blockAndAggregate(Call[]) returns (uint256, bytes32, Result[])',
    'function aggregate3Value(Payment[]) payable returns (Result[])',
    'function getChainId() view returns (uint256)',
    'function getEthBalance(address) view returns (uint256)',
  ]);
  const contracts = [
    { address: GAS_TOKEN, abi: viem.erc20Abi, functionName: 'symbol' },
    { address: GAS_TOKEN, abi: viem.erc20Abi, functionName: 'transfer', args: [stranger(6), 1n] },
    { address, abi, functionName: 'getChainId' },
  ];
  const results = await client.multicall({ contracts, multicallAddress: address });
  assert.deepEqual(results.map(({ result }) => result), ['BVG', undefined, BigInt(evm.chain_id)]);

  const multicall = viem.getContract({ address, abi, client });
  const [, bad, good] = contracts.map((call) => ({ target: call.address, callData: viem.encodeFunctionData(call) }));
  const answer = { success: true, returnData: viem.toHex(evm.chain_id, { size: 32 }) };
  const blockNumber = await client.getBlockNumber();
  const at = { blockNumber };
  assert.deepEqual(await multicall.read.aggregate([[good]], at), [blockNumber, [answer.returnData]]);
  assert.deepEqual(await multicall.read.blockAndAggregate([[good]], at), [blockNumber, viem.zeroHash, [answer]]);
  assert.deepEqual((await multicall.read.tryAggregate([false, [bad, good]])).map((r) => r.success), [false, true]);
  await assert.rejects(multicall.read.aggregate([[good, bad]]), /Multicall3: call failed/);

  const payments = [stranger(6), GAS_TOKEN]
    .map((target) => ({ target, allowFailure: true, value: 7n, callData: '0x' }));
  await assert.rejects(multicall.simulate.aggregate3Value([payments], { value: 15n }), /value mismatch/);
  await done(client, multicall.write.aggregate3Value([payments], { value: 14n, gas: 200_000n }));
  assert.equal(await multicall.read.getEthBalance([stranger(6)]), 7n);
  assert.equal(await multicall.read.getEthBalance([address]), 0n);
}

// Each library fills a batch of its default size: 1,000 calls with viem, and 100 with ethers.
async function withFullBatches() {
  const transport = viem.http(evm.rpc, { batch: true, retryCount: 0, timeout: 60_000 });
  const client = viem.createPublicClient({ transport });
  const provider = new ethers.JsonRpcProvider(evm.rpc);
  const balances = (count, ask) => Promise.all(Array.from({ length: count }, (_, n) => ask(stranger(100 + n))));
  assert.deepEqual(await balances(1000, (address) => client.getBalance({ address })), Array(1000).fill(0n));
  assert.deepEqual(await balances(150, (address) => provider.getBalance(address)), Array(150).fill(0n));
}

// Each refusal for lack of funds leaves a recovered key in the node's memory, which must not vouch for anything else.
async function withClaimedKeys() {
  const send = async (raw, key) => {
    const params = { chain: 'main', raw: raw.slice(2), sender_key: key?.slice(4) };
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'evm.send', params });
    const headers = { 'Content-Type': 'application/json' };
    const response = await fetch(`http://${nodes[0].api}/rpc`, { method: 'POST', headers, body });
    const { result, error } = await response.json();
    return result ?? error.message;
  };
  const owner = account(7);
  const payment =
    { chainId: evm.chain_id, nonce: 0, to: stranger(7), value: 1n, gas: 21_000n, maxFeePerGas: 10n ** 13n };
  const ofNobody = await privateKeyToAccount(generatePrivateKey()).signTransaction(payment);
  assert.match(await send(ofNobody), /insufficient funds/);
  assert.equal(await send(ofNobody, owner.publicKey), 'invalid sender');

  const tooLarge = await owner.signTransaction({ ...payment, value: 10n ** 30n });
  assert.match(await send(tooLarge), /insufficient funds/);
  const altered = viem.serializeTransaction({ ...viem.parseTransaction(tooLarge), value: 1n });
  assert.equal(await send(altered, owner.publicKey), 'invalid sender');
  const good = await owner.signTransaction(payment);
  assert.equal(await send(good, owner.publicKey), viem.keccak256(good));
}

const options = { pollingInterval: 200, cacheTimeout: -1 };
await Promise.all([
  withViem(evm.rpc, 1),
  withViem(evm.websocket, 2),
  withMulticall(),
  withEthers(new ethers.JsonRpcProvider(evm.rpc, undefined, options), 3),
  withEthers(new ethers.WebSocketProvider(evm.websocket, undefined, options), 4),
]);
await withSubscriptions();
await withFullBatches();
await withClaimedKeys();
process.exit(0);
