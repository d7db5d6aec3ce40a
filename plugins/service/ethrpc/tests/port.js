// SPDX-License-Identifier: Apache-2.0
//
// port.js PLAIN SECURE TOKEN: the guards and limits of two ports of one node, whose anonymous clients may only read.
// The second has TLS, two connections, and the one origin https://shop.example. The token is called `shop`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { Socket, connect, done, until } from './common.js';

const [plain, secure, token] = process.argv.slice(2);
const request = (method, id = 1, params = []) => ({ jsonrpc: '2.0', id, method, params });
const codes = (answers) => answers.sort((a, b) => a.id - b.id).map((answer) => answer.error?.code ?? 'result');

function post(body, path = '', headers = {}) {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return fetch(`http://${plain}/${path}`, { method: 'POST', body: text, headers });
}

async function checkMessages(ask) {
  for (const [message, code] of [
    [request('node.status'), -32601],
    [request('rpc.discover'), -32601],
    [request('eth_nothing'), -32601],
    ['{"jsonrpc": "2.0", "id": 1, "method": "node\\u002estatus"}', -32601],
    ['{"jsonrpc": "2.0", "id": 1, "method": "eth_chainId", "method": "node.status"}', -32700],
    [request('node.status', 1, ['main']), -32601],
    ['{"jsonrpc":"2.0","id":1,"params":["main"],"method":"eth_chainId","method":"node_status"}', -32700],
    ['{"jsonrpc":"2.0","method":"eth_chainId","params":["main"],"method":"eth_chainId"}', -32700],
    [`${JSON.stringify(request('web3_sha3', 1, ['0x']))}]`, -32700],
    ['{', -32700],
    ['', -32700],
    ['[]', -32600],
    [Array(1001).fill(request('eth_chainId')), -32600],
    [{ ...request('eth_chainId'), params: Array(70_000).fill(0) }, -32600],
  ]) {
    assert.equal((await ask(message)).error.code, code, JSON.stringify(message));
  }
  const mixed = [request('eth_chainId', 1), request('node.status', 2), request('net_version', 3)];
  assert.deepEqual(codes(await ask(mixed)), ['result', -32601, 'result']);
  const long = Array.from({ length: 150 }, (_, id) => request('eth_chainId', id));
  assert.deepEqual(codes(await ask(long)), Array(150).fill('result'));
  for (const length of [1, 64, 65]) {
    const plainCalls = Array.from({ length }, (_, id) => request('web3_sha3', id, ['0xAb']));
    assert.deepEqual(codes(await ask(plainCalls)), Array(length).fill('result'));
  }
  assert.deepEqual(codes(await ask([[request('node.status')]])), [-32600]);
}

async function checkWebSocket() {
  const socket = await Socket.open(`ws://${plain}`);
  const ask = (message) => {
    socket.ws.send(typeof message === 'string' ? message : JSON.stringify(message));
    return until(() => socket.answers.pop());
  };
  await checkMessages(ask);
  for (const params of [[], ['syncing'], ['logs', 5], ['logs', { address: 'nobody' }]]) {
    assert.equal((await ask(request('eth_subscribe', 1, params))).error.code, -32602);
  }
  const many = Array.from({ length: 33 }, (_, id) => request('eth_subscribe', id, ['newHeads']));
  assert.deepEqual(codes(await ask([...many, request('eth_chainId', 33)])).slice(31), ['result', -32602, 'result']);

  // More than the connection holds at a time is answered in full and in order.
  const ids = Array.from({ length: 60 }, (_, id) => id);
  ids.forEach((id) => socket.ws.send(JSON.stringify(request('eth_chainId', id)).padEnd(50_000)));
  await until(() => socket.answers.length === ids.length);
  assert.deepEqual(socket.answers.map((answer) => answer.id), ids);
  socket.ws.send(' '.repeat(2 ** 20 + 1));
  assert.equal((await until(() => socket.closed)).code, 1009);
}

// The node's API lets a local caller submit. These callers are local too.
async function checkRights() {
  const payment = { to: `0x${'77'.repeat(20)}`, value: 1n };
  for (const scheme of ['http', 'ws']) {
    const anonymous = await connect(`${scheme}://${plain}`, 6);
    await assert.rejects(anonymous.sendTransaction(payment), /submit/);
    const holder = await connect(`${scheme}://${plain}/${token}`, 6);
    await done(holder, holder.sendTransaction(payment));
  }
  const bearer = { Authorization: `Bearer ${token}` };
  const submit = request('eth_sendRawTransaction', 1, ['0x00']);
  assert.match((await (await post(submit)).json()).error.message, /submit/);
  assert.doesNotMatch((await (await post(submit, '', bearer)).json()).error.message, /submit/);
  assert.equal((await post(submit, 'wrong')).status, 401);
  assert.equal((await post(submit, token, bearer)).status, 400);
  assert.equal((await post(submit, 'a%0d%0ab')).status, 400);
  const stranger = await Socket.open(`ws://${plain}/wrong`);
  assert.equal((await stranger.call('eth_subscribe', 'newHeads')).error.code, -32005);
  assert.equal((await stranger.call('eth_chainId')).error.code, -32005);
}

async function checkSecurePort() {
  await assert.rejects(Socket.open(`wss://${secure}`, { origin: 'https://other.example' }), /403/);
  const open = () => Socket.open(`wss://${secure}/${token}`, { origin: 'https://shop.example' }).catch(() => null);
  const socket = await until(open);
  await until(open);
  await assert.rejects(Socket.open(`wss://${secure}`), /503/);
  await socket.subscribe('newHeads');
  execFileSync('vtchain', ['access', 'revoke', 'shop', '--config', 'net/node1/node.ini']);
  assert.equal((await until(() => socket.closed)).code, 1011);
}

await checkMessages(async (message) => (await post(message)).json());
assert.match((await (await post(request('eth_subscribe', 1, ['newHeads']))).json()).error.message, /WebSocket/);
assert.equal((await post({ jsonrpc: '2.0', method: 'node.status' })).status, 204);
await checkWebSocket();
await checkRights();
await checkSecurePort();
process.exit(0);
