// SPDX-License-Identifier: Apache-2.0
//
// bench-transfers.js COUNT (NAME URL PID)...: sends the same transfers of an OpenZeppelin token to each server, and
// compares the CPU time of the first with that of the others. It fails unless that is at most half.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import * as viem from 'viem';
import { compileCoin, cpuUs, send } from './bench.js';
import { account, connect, done, until } from './common.js';

const BATCH = 50;
const WAVE = 400; // the transfers that fit into one block of each server
const [count, ...words] = process.argv.slice(2);
const senders = Array.from({ length: 10 }, (_, i) => account(i));

// Each pays a new recipient. The first sender has deployed the token.
function sign(chainId, to) {
  return Promise.all(Array.from({ length: Number(count) }, (_, i) => {
    const sender = i % senders.length;
    const data = viem.encodeFunctionData(
      { abi: viem.erc20Abi, functionName: 'transfer', args: [viem.keccak256(viem.toHex(i)).slice(0, 42), 1n] });
    const nonce = Math.floor(i / senders.length) + (sender === 0 ? 1 : 0);
    return senders[sender].signTransaction({ chainId, to, data, nonce, gas: 60_000n, maxFeePerGas: 10n ** 13n });
  }));
}

async function measure({ url, pid, client }, token, transactions) {
  const nonces = () => Promise.all(senders.map((sender) => client.getTransactionCount(sender)));
  const before = cpuUs(pid);
  for (let sent = 0; sent < transactions.length; sent += WAVE) {
    const wave = transactions.slice(sent, sent + WAVE);
    for (let i = 0; i < wave.length; i += BATCH) await send(url, wave.slice(i, i + BATCH));
    do await sleep(250);
    while ((await nonces()).reduce((sum, nonce) => sum + nonce) <= sent + wave.length);
  }
  await sleep(2000); // for the writes that follow a block
  const spent = cpuUs(pid) - before;
  const balances = await Promise.all(senders.map(({ address }) => client.readContract(
    { address: token, abi: viem.erc20Abi, functionName: 'balanceOf', args: [address] })));
  assert.equal(balances.reduce((sum, balance) => sum + 10n ** 30n - balance, 0n), BigInt(transactions.length));
  return spent / transactions.length;
}

const coin = compileCoin();
const servers = [];
let token;
while (words.length > 0) {
  const [name, url, pid] = words.splice(0, 3);
  const client = await until(() => connect(url, 0).catch(() => null));
  const args = [senders.map((sender) => sender.address)];
  token = (await done(client, client.deployContract({ ...coin, args }))).contractAddress;
  servers.push({ name, url, pid, client });
}
const transactions = await sign(servers[0].client.chain.id, token);
await sleep(1000); // to notice the idle connections that were closed meanwhile
for (const server of servers) {
  server.us = await measure(server, token, transactions);
  const ratio = servers[0].us / server.us;
  const comparison = server === servers[0] ? '' : `; the node takes ${ratio.toFixed(2)} of that`;
  console.log(`${server.name}: ${server.us.toFixed(0)} us of CPU for each transfer${comparison}`);
  if (server !== servers[0] && ratio > 0.5) process.exitCode = 1;
}
