// SPDX-License-Identifier: Apache-2.0
//
// Subscribes with the eventsource package while connections break and the node
// refuses subscribers. It fails if an event is missed or a source closes.
//
//   node api_event_source.js HOST:PORT PAYMENT_COMMAND...
//
// The node must have a rate limit and room for exactly four subscribers.
'use strict';

const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const { once } = require('node:events');
const http = require('node:http');
const net = require('node:net');
const EventSource = require('eventsource');

const [address, program, ...paymentArguments] = process.argv.slice(2);

// Besides its events, the source emits the bytes that it receives as 'raw'.
function subscribe(query) {
  const source = new EventSource(`http://${address}/events?chain=main${query}`, {
    createConnection(options) {
      const socket = net.connect(options.port, options.hostname);
      socket.on('data', (bytes) => source.emit('raw', String(bytes), socket));
      return socket;
    },
  });
  source.onerror = (error) => assert.equal(error.status, undefined);
  return source;
}

function receives(source, pattern) {
  return new Promise((resolve) => {
    source.on('raw', (text, socket) => pattern.test(text) && resolve(socket));
  });
}

async function firstBlock(source) {
  const event = await new Promise((resolve) => source.addEventListener('final', resolve));
  source.close();
  return JSON.parse(event.data);
}

async function blocksUpTo(source, height) {
  const blocks = [];
  await new Promise((resolve) => source.addEventListener('final', (event) => {
    blocks.push(JSON.parse(event.data));
    if (blocks.at(-1).height >= height) resolve();
  }));
  source.close();
  return blocks;
}

async function get(path) {
  const [response] = await once(http.get(`http://${address}${path}`, { agent: false }), 'response');
  response.resume();
  return response;
}

async function earlyReconnect() {
  const source = subscribe('');
  const socket = await receives(source, /^id: \d+$/m);
  await new Promise(setImmediate);
  socket.destroy();
  // This blocks, so the payment is final before the source reconnects.
  const payment = JSON.parse(execFileSync(program, paymentArguments));
  // Empty blocks may come before it.
  const blocks = await blocksUpTo(source, payment.height);
  assert.deepEqual(blocks.flatMap((block) => block.txs), [payment.id]);
}

async function tooManySubscribers() {
  const others = [];
  while (others.length < 4) {
    const response = await get('/events?chain=main');
    if (response.statusCode === 200) others.push(response);
  }
  assert.equal((await get('/events?chain=main')).statusCode, 503);
  const source = subscribe('&from=1');
  await receives(source, /^: 503 too many subscribers$/m);
  others.forEach((response) => response.destroy());
  assert.equal((await firstBlock(source)).height, 1);
}

async function rateLimit() {
  for (;;) {
    while ((await get('/health')).statusCode !== 429);
    const source = subscribe('&from=1');
    const block = firstBlock(source);
    const refusal = receives(source, /^: 429 /m).then(() => true);
    // The limit's window may have ended just before the source connected.
    const wasRefused = await Promise.race([refusal, block.then(() => false)]);
    assert.equal((await block).height, 1);
    if (wasRefused) return;
  }
}

earlyReconnect().then(tooManySubscribers).then(rateLimit).then(() => console.log('done'));
