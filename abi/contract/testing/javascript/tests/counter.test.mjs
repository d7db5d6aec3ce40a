// SPDX-License-Identifier: Apache-2.0
//
// Run it with: node --test
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TestChain } from './chain.mjs';

test('anyone can add a number', async (t) => {
  const chain = new TestChain();
  t.after(() => chain.close());
  const counter = await chain.deploy();

  assert.equal(await chain.call(counter, 'add', 5), 5);
  await chain.with({ as: 'bob' }).call(counter, 'add', -2);
  await assert.rejects(chain.call(counter, 'add', 'many'), { name: 'TypeError' });
  await chain.wait('1h');
  assert.equal(await chain.query(counter, 'get'), 3);
  assert.deepEqual(await chain.events(), []);
});
