// SPDX-License-Identifier: Apache-2.0
//
// decoder.mjs RUNNER: seeded properties of plugins/common/ethereum, against the
// independent encoder of runner.mjs.
import assert from 'node:assert/strict';
import { Random } from './programs.mjs';
import { Runner, digits, hex, rlp } from './runner.mjs';

const runner = new Runner(process.argv[2]);
runner.ask('reset', 1, 0);
runner.ask('block', 1, 0, 0, 0, 0, 0, 0, 0);
// The address of the secret key 1.
const SENDER = '0x7e5f4552091a69125d5dfcb7b8c2659029395bdf';

for (let seed = 1; seed <= 300; seed++) {
  const r = new Random(seed);
  const bytes = () => r.list(r.pick([3, 60, 300]), () => digits(r.below(256), 1)).join('');
  const item = depth => (depth > 0 && r.oneIn(2) ? r.list(4, () => item(depth - 1)) : bytes());
  const address = () => digits(r.bits(160), 20);
  const encoded = rlp(item(3));
  assert.equal((await runner.ask('rlp', encoded)).encoded, hex(encoded), `seed ${seed}: RLP`);

  const raw = await runner.transaction(1, {
    chain: 1, nonce: r.bits(r.below(64)), price: r.bits(r.below(200)), gas: 1000000, to: address(), value: r.word(),
      data: bytes(),
    accessList: r.list(3, () => [address(), r.list(3, () => digits(r.word(), 32))]),
    authorizations: r.oneIn(2) ? [[r.word(), address(), r.bits(64), r.below(256), r.word(), r.word()]] : undefined,
  });
  assert.equal((await runner.ask('check', raw)).sender, SENDER, `seed ${seed}: the sender`);
  const at = 2 + 2 * r.below(raw.length / 2 - 1);
  const flipped = digits(parseInt(raw.slice(at, at + 2), 16) ^ (1 << r.below(8)), 1);
  assert.notEqual((await runner.ask('check', raw.slice(0, at) + flipped + raw.slice(at + 2))).sender, SENDER,
    `seed ${seed}: a changed bit`);
  for (const damaged of [raw.slice(0, at), `${raw}00`]) {
    assert.ok((await runner.ask('check', damaged)).invalid, `seed ${seed}: a wrong length`);
  }
}
runner.close();
