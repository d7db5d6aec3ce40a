// SPDX-License-Identifier: Apache-2.0
//
// What the scripts of these tests share.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import * as viem from 'viem';
import { mnemonicToAccount } from 'viem/accounts';
import WebSocket from 'ws';

export const MNEMONIC = 'test test test test test test test test test test test junk';
export const NATIVE_TOKEN = '0x0000000000000000000000000000000000001000';
export const GAS_TOKEN = '0x0000000000000000000000000000000000001001';

/** @param {number} addressIndex */
export const account = (addressIndex) => mnemonicToAccount(MNEMONIC, { addressIndex });

/** Waits until the function gives a true value, and returns that. @param {() => unknown} get */
export async function until(get) {
  for (const deadline = Date.now() + 120_000; Date.now() < deadline; await sleep(50)) {
    const value = await get();
    if (value) return value;
  }
  throw new Error(`never true: ${get}`);
}

/** A viem client that reads and signs. @param {string} url @param {number} index */
export async function connect(url, index) {
  const transport = (url.startsWith('ws') ? viem.webSocket : viem.http)(url, { timeout: 60_000 });
  const chain = viem.defineChain({
    id: await viem.createPublicClient({ transport }).getChainId(),
    name: 'VTChain',
    nativeCurrency: { name: 'Gas', symbol: 'BVG', decimals: 18 },
    rpcUrls: { default: { http: [url] } },
  });
  return viem
    .createWalletClient({ account: account(index), chain, transport, pollingInterval: 200 })
    .extend(viem.publicActions);
}

/** The receipt of a transaction that must succeed. @param {Promise<string>} sent */
export async function done(client, sent) {
  const receipt = await client.waitForTransactionReceipt({ hash: await sent });
  assert.equal(receipt.status, 'success');
  return receipt;
}

/** A WebSocket without a library's help, which keeps all that it receives. */
export class Socket {
  answers = [];
  news = [];
  closed = null;
  #lastId = 0;

  /** @param {string} url @param {object} [options] */
  static open(url, options) {
    const socket = new Socket();
    socket.ws = new WebSocket(url, options);
    socket.ws.on('message', (text) => {
      const message = JSON.parse(text);
      (message.method ? socket.news : socket.answers).push(message);
    });
    socket.ws.on('close', (code, reason) => (socket.closed = { code, reason: String(reason) }));
    return new Promise((resolve, reject) => socket.ws.on('open', () => resolve(socket)).on('error', reject));
  }

  /** @param {string} method */
  call(method, ...params) {
    const id = ++this.#lastId;
    this.ws.send(JSON.stringify({ jsonrpc: '2.0', id, method, params }));
    return until(() => this.answers.find((answer) => answer.id === id));
  }

  /** Returns a function that gives the subscription's results so far. */
  async subscribe(...params) {
    const { result, error } = await this.call('eth_subscribe', ...params);
    assert.equal(error, undefined);
    const results = () => this.news.filter((n) => n.params.subscription === result).map((n) => n.params.result);
    return Object.assign(results, { id: result });
  }

  /** Checks two subscriptions against the chain, from their first block to its present tip. */
  async compare(heads, logs, filter = {}) {
    const toBlock = (await this.call('eth_blockNumber')).result;
    await until(() => Number(heads().at(-1)?.number) >= Number(toBlock));
    heads().slice(1).forEach((head, i) => assert.equal(head.parentHash, heads()[i].hash));
    const fromBlock = logs()[0].blockNumber;
    const wanted = (await this.call('eth_getLogs', { ...filter, fromBlock, toBlock })).result;
    await until(() => logs().length >= wanted.length);
    assert.deepEqual(logs().filter((log) => Number(log.blockNumber) <= Number(toBlock)), wanted);
  }
}
