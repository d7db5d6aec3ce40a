// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import test from 'node:test';
import { Client } from '@vtchain/client/node';

const read = (path) => readFileSync(path, 'utf8');

test('a page pays and proves it', { timeout: 120_000 }, async (t) => {
  // This node allows pages of other origins.
  const nodes = [process.env.VT_NODES.split(' ')[2]];
  const status = await new Client({ nodes, chain: 'trade' }).call('chain.status', {});
  const task = {
    nodes,
    chainId: status.chain_id,
    genesis: read('net/chains/trade.ini'),
    keyFile: read('net/keys/alice.key'),
  };
  const files = {
    '/': ['text/html', '<script type="module" src="bundle.js"></script>'],
    '/bundle.js': ['text/javascript', read('bundle.js')],
    '/task': ['application/json', JSON.stringify(task)],
  };
  const server = createServer(async (request, response) => {
    if (request.url === '/result') server.emit('result', await json(request));
    const [type, body] = files[request.url] ?? ['text/plain', ''];
    response.writeHead(200, { 'Content-Type': type, Connection: 'close' }).end(body);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const browser = spawn('chromium', [
    '--headless', '--no-sandbox', '--disable-gpu', '--disable-background-networking',
    '--disable-component-update', '--no-first-run', '--no-proxy-server',
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1', '--user-data-dir=profile',
    `http://127.0.0.1:${server.address().port}/`,
  ], { stdio: 'ignore', detached: true });
  t.after(() => {
    process.kill(-browser.pid, 'SIGKILL');
    server.close();
    server.closeAllConnections();
  });
  const [result] = await once(server, 'result');
  assert.deepEqual(result, {
    isHeard: true, isResumed: true, namesBlock: [true, true], code: 'done', units: '25000',
  });
});
