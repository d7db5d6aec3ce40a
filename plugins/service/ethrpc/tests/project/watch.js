// SPDX-License-Identifier: Apache-2.0
//
// watch.js URL: follows all heads and logs from when it creates the file `watching`. Once the file `watched` exists,
// it compares them with the chain.
import { existsSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Socket } from './common.js';

const socket = await Socket.open(process.argv[2]);
const heads = await socket.subscribe('newHeads');
const logs = await socket.subscribe('logs');
writeFileSync('watching', '');
while (!existsSync('watched')) await sleep(200);
await socket.compare(heads, logs);
console.log(`${heads().length} heads and ${logs().length} logs, without a gap`);
process.exit(0);
