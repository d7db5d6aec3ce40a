// SPDX-License-Identifier: Apache-2.0
// The tests run in order, on one chain that passes through every consensus protocol.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import * as vt from '@vtchain/client/node';

const nodes = process.env.VT_NODES.split(' ').slice(0, 2);
const client = new vt.Client({ nodes, chain: 'scratch' });
const alice = await vt.loadKey('net/keys/alice.key');
const payee = vt.Key.generate().address;
const status = () => client.call('chain.status', {});
const genesis =
  vt.parseGenesis(readFileSync('net/chains/scratch.ini', 'utf8'), (await status()).chain_id);
const light = new vt.LightClient({ nodes, checkpoint: genesis });
const executed = { wait: 'executed', timeoutMs: 60_000 };
const utf8 = (text) => new TextEncoder().encode(text);
const u32 = (number) => vt.toHex(new Uint8Array(Uint32Array.of(number).buffer));
const sized = (hex) => u32(hex.length / 2) + hex;
const flip = (hex, at) =>
  hex.slice(0, at) + (parseInt(hex[at], 16) ^ 1).toString(16) + hex.slice(at + 1);
const validators = (...weights) => weights.map((weight, i) => {
  const { name, publicKey } = genesis.epochs[0].validators[i];
  return { name, pk: vt.fromHex(publicKey), weight };
});
const payments = [];

const bft = 'timeout = 100ms\nretransmit = 30ms\n';
const epochs = [
  ['pbft'],
  ['raft', 'window = 2\n', validators(1n, 1n, 1n)],
  ['dpos', `slot = 50ms\nrun = 2\n${bft}`, validators(5n, 2n, 2n, 1n)],
  ['pos', 'slot = 30ms\nactive_permille = 600\npointer_timeout = 200ms\nretransmit = 50ms\n'],
  // With a second miner, so short a depth could finalize a fork.
  ['pow', 'interval = 20ms\nhalflife = 1s\ndepth = 3\nfirst = 512\nlimit = 64\n', validators(1n)],
  ['pow', 'halflife = 2s\n'],
  ['universal', bft, validators(1n, 1n, 1n, 1n)],
  ['rules', `[chain]\nrules = ${(await status()).rules}\n[economy]\nburn_max = 1\n`],
];

/** A switch for which the validators are not ready in time is cancelled, and proposed again. */
async function switchTo(epoch, engine, options, members = []) {
  const deadline = AbortSignal.timeout(90_000);
  for (let now = await status(), lead = 40; now.epoch < epoch; now = await status()) {
    deadline.throwIfAborted();
    assert.equal(now.epoch, epoch - 1, 'an earlier switch has failed');
    if (now.switch) {
      await sleep(20);
      continue;
    }
    const at = BigInt(now.head_height + lead);
    const payload = { at, engine, options: utf8(options), members };
    await client.send(alice, { kind: 'switch', payload }).catch((error) => {
      if (error.code !== 'switch_height') throw error;
    });
    lead *= 2;
  }
}

/** Returns a fetch that edits the results of one method from the first node. */
function editing(method, edit) {
  return async (url, init) => {
    const response = await fetch(url, init);
    if (!url.startsWith(nodes[0]) || !init.body.includes(`"${method}"`)) return response;
    return new Response(JSON.stringify({ result: edit((await response.json()).result) }));
  };
}

for (const [epoch, [engine, options, members]] of epochs.entries()) {
  test(`it follows the chain to ${engine}`, async () => {
    await switchTo(epoch, engine, options, members);
    const { id, height } = await client.transfer(alice, { to: payee, amount: '1' }, executed);
    const proven = await light.transaction(id);
    assert.deepEqual([proven.block.epoch, proven.receipt.code], [epoch, 'done']);
    assert.equal(proven.action.payload.amount, 10n ** 8n);
    assert.equal((await light.balance(payee)).value, BigInt(payments.push(id)) * 10n ** 8n);

    const { header, seal, proof } = await client.call('block.get', { height });
    const verifier = new vt.Verifier(light.checkpoint);
    for (const form of new Set([seal, proof])) {
      assert.equal(verifier.header(header, form).height, height);
      assert.throws(() => verifier.header(flip(header, 400), form), vt.ProofError);
      assert.throws(() => verifier.header(header, `${form}00`), vt.ProofError);
      for (let at = 1; at < form.length; at += 46) {
        assert.throws(() => verifier.header(header, flip(form, at)), vt.ProofError, `digit ${at}`);
      }
    }
  });
}

test('the chain id alone leads to the first validators', async () => {
  const { checkpoint, parameters } = await vt.fetchGenesis(client, genesis.chainId);
  assert.deepEqual(checkpoint.epochs[0].validators, genesis.epochs[0].validators);
  assert.equal(parameters.get('chain.name'), 'scratch');
  const proven = await new vt.LightClient({ nodes, checkpoint }).transaction(payments.at(-1));
  assert.equal(proven.block.epoch, epochs.length - 1);

  await assert.rejects(vt.fetchGenesis(client, flip(genesis.chainId, 0)), vt.ProofError);
  const [key, other] = genesis.epochs[0].validators.map((v) => vt.toHex(utf8(v.publicKey)));
  const fetch = editing('chain.genesis', (r) => ({ parameters: r.parameters.replace(key, other) }));
  const liar = new vt.Client({ nodes: nodes.slice(0, 1), chain: 'scratch', fetch });
  await assert.rejects(vt.fetchGenesis(liar, genesis.chainId), vt.ProofError);
});

test('valid signatures of too little weight are refused', async () => {
  for (const id of payments) {
    const proof = await client.call('tx.proof', { id });
    const checkpoint = structuredClone(light.checkpoint);
    const epoch = checkpoint.epochs[proof.epoch];
    const absent = { name: 'absent', publicKey: '00'.repeat(32), weight: '9' };
    epoch.validators.push(absent, absent, absent);
    epoch.options.depth = '4';
    assert.throws(() => new vt.Verifier(checkpoint).transaction(proof), /quorum|depth of 4/);
  }
});

test('a new client verifies the whole history, and resumes from its checkpoint', async () => {
  const fresh = new vt.LightClient({ nodes, checkpoint: genesis });
  const newest = await fresh.header();
  assert.deepEqual(fresh.checkpoint.epochs, light.checkpoint.epochs);
  assert.equal(fresh.checkpoint.epochs.at(-1).rules, (await status()).rules);
  const { startHeight } = fresh.checkpoint.epochs[4];
  let parent = await fresh.header(startHeight - 2);
  for await (const header of fresh.headers(startHeight - 1)) {
    assert.equal(header.parent, parent.id);
    if ((parent = header).epoch === 5) break;
  }
  const checkpoint = JSON.parse(JSON.stringify(fresh.checkpoint));
  const fetch = editing('chain.borders', () => assert.fail('it needs no borders'));
  const resumed = new vt.LightClient({ nodes: [nodes[0]], checkpoint, fetch, timeoutMs: 0 });
  assert.equal((await resumed.header(newest.height)).id, newest.id);
  assert.equal((await resumed.header(0)).id, genesis.chainId);
});

test('it verifies a proof file of the CLI without a node', () => {
  const args = ['tx', 'show', payments[5], '--proof', '--chain', 'scratch', '--node', nodes[0]];
  const file = JSON.parse(execFileSync('vtchain', args));
  assert.equal(new vt.Verifier(genesis).transaction(file).id, payments[5]);
  const other = { ...genesis, chainId: '11'.repeat(32) };
  assert.throws(() => new vt.Verifier(other).transaction(file), /another chain/);
  file.borders.splice(2, 1);
  assert.throws(() => new vt.Verifier(genesis).transaction(file), vt.ProofError);
});

test('it proves assets, look-ups and absence', async () => {
  const hash = 'ab'.repeat(32);
  assert.equal((await light.lookup('notary.get', { hash })).value, null);
  const gold = { symbol: 'GOLD', name: 'Gold', decimals: 2, supply_max: 0n };
  await client.send(alice, { kind: 'asset_register', payload: gold });
  const listed = execFileSync('vtchain', [
    'asset', 'show', `${alice.address}/GOLD`, '--chain', 'scratch', '--node', nodes[0], '--json',
  ]);
  const asset = JSON.parse(listed).id;
  await client.send(alice, { kind: 'asset_issue', payload: { asset, to: payee, amount: 5n } });
  await client.send(alice, { kind: 'notarize', payload: { hash, note: 'lease' } }, executed);
  assert.equal((await light.lookup('notary.get', { hash })).value.note, 'lease');
  assert.equal((await light.asset(asset)).value.supply, 5n);
  assert.equal((await light.balance(payee, asset)).value, 5n);
  assert.equal((await light.balance(alice.address, asset)).value, 0n);
});

test('a node that lies is passed over', async () => {
  const richer = await client.call('account.get', { address: alice.address, proof: true });
  const first = await client.call('tx.proof', { id: payments[0] });
  const editBorder = (index, at) => (borders) => borders.map((border) =>
    border.epoch === index ? { ...border, handoff: flip(border.handoff, at(border)) } : border);
  const afterSwitch = ({ handoff }) => 8 + 2 * Buffer.from(handoff, 'hex').readUInt32LE();
  const lies = [
    ['account.get', () => richer],
    ['account.get', () => ({})],
    ['tx.proof', () => first],
    ['chain.borders', () => []],
    // Another key for a validator, and other randomness for the newest epoch.
    ['chain.borders', editBorder(1, (border) => afterSwitch(border) - 20)],
    ['chain.borders', editBorder(6, afterSwitch)],
  ];
  for (const [method, lie] of lies) {
    const options = { checkpoint: genesis, fetch: editing(method, lie) };
    const ask = async (reader) =>
      [(await reader.balance(payee)).value, (await reader.transaction(payments[1])).id];
    const alone = new vt.LightClient({ ...options, nodes: [nodes[0]] });
    await assert.rejects(ask(alone), vt.ProofError, method);
    const expected = [BigInt(payments.length) * 10n ** 8n, payments[1]];
    assert.deepEqual(await ask(new vt.LightClient({ ...options, nodes })), expected);
  }
});

test('a valid proof of an older state is refused', async () => {
  const old = await client.call('account.get', { address: payee, proof: true });
  const { height } = await client.transfer(alice, { to: payee, amount: '1' }, executed);
  const options = { checkpoint: genesis, fetch: editing('account.get', () => old), timeoutMs: 0 };
  const reader = new vt.LightClient({ ...options, nodes: [nodes[0]] });
  await reader.header(height + 1);
  await assert.rejects(reader.balance(payee), /is at block \d+, but block \d+ is final/);
});

test('a recovery needs consent', async () => {
  const members = validators(1n, 1n);
  const change = { at: 1n, engine: '', options: utf8(''), members };
  const raw = vt.toHex(vt.encodeRecord('tx_switch', change));
  const token = readFileSync('net/node1/data/admin.token', 'utf8');
  const admin = new vt.Client({ nodes: [nodes[0]], chain: 'scratch', token });
  const { block } = await admin.call('chain.draft_recovery', { raw });
  const last = block.slice(8);
  const { id, payload, epoch } = vt.decodeHeader(last);
  const handoff = sized(vt.toHex(payload)) + '00'.repeat(32) + sized('');
  const borders = [{ epoch: epoch + 1, last, handoff }];
  assert.throws(() => new vt.Verifier(light.checkpoint).follow(borders), /recovery/);
  assert.equal(new vt.Verifier(light.checkpoint, [id]).follow(borders).at(-1).validators.length, 2);
});
