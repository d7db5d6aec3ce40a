// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { reservePorts } from './network.js';
import { CONNECTION_ERRORS, type Session } from './session.js';

/**
 * Runs `vtchain ide` on a folder, and returns its address. It finds the tests' network by itself.
 * It outlives the pages, because an application's preview throws if its request is cut off.
 */
export async function startIde(session: Session, dir: string): Promise<string> {
  const port = `--port=${reservePorts()}`;
  const server = spawn('vtchain', ['ide', dir, '--json', port], { stdio: ['ignore', 'pipe', 2] });
  const ended = once(server, 'exit');
  session.allowErrors(CONNECTION_ERRORS);
  session.defer(async () => {
    server.kill();
    assert.deepEqual(await ended, [0, null]);
  });
  const [line] = await once(createInterface(server.stdout!), 'line');
  const { url, node } = JSON.parse(line) as { url: string; node: string };
  assert.equal(node, 'dev', line);
  return url;
}
