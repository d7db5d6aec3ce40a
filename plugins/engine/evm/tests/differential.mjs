// SPDX-License-Identifier: Apache-2.0
//
// differential.mjs RUNNER FIRST_SEED SEEDS: gives the same transactions to the
// plugin and to anvil under Osaka. They must agree on validity, success, gas and
// logs, and on every account that the plugin has touched.
import assert from 'node:assert/strict';
import { CHAIN, startAnvil } from './anvil.mjs';
import { Programs, Random, op } from './programs.mjs';
import { Runner, digits, hex, rlp } from './runner.mjs';

const GAS_CAP = 2 ** 24;
const RICH = 10n ** 18n;

const runner = new Runner(process.argv[2]);
const [firstSeed, seeds] = process.argv.slice(3).map(Number);
const anvil = await startAnvil();
const seen = { succeeded: 0, failed: 0, invalid: 0, delegations: 0 };

const addressOf = number => `0x${digits(number, 20)}`;

async function setAccount(address, { nonce = 0, balance = 0, code = '', storage = {} }) {
  runner.setAccount(address, { nonce, balance, code, storage });
  await anvil.ask(
    ['anvil_setNonce', address, hex(nonce)], ['anvil_setBalance', address, hex(balance)],
      ['anvil_setCode', address, hex(code)],
    ...Object.entries(storage)
      .map(([key, value]) => ['anvil_setStorageAt', address, hex(key), `0x${digits(value, 32)}`]),
  );
}

async function newKey(random, account) {
  const secret = random.bits(255);
  const { sender } = await runner.ask('check', await runner.transaction(secret, { chain: CHAIN, gas: 60000 }));
  await setAccount(sender, account);
  return { secret, address: sender };
}

async function compareAccounts() {
  const checks = Object.entries(await runner.ask('changed')).flatMap(([address, { nonce, balance, code, storage }]) => [
    [['eth_getTransactionCount', address, 'latest'], hex(nonce)],
    [['eth_getBalance', address, 'latest'], hex(BigInt(balance))],
    [['eth_getCode', address, 'latest'], code],
    ...Object.entries(storage).map(([key, value]) => [['eth_getStorageAt', address, key, 'latest'], value]),
  ]);
  const answers = await anvil.ask(...checks.map(([call]) => call));
  checks.forEach(([call, ours], i) => assert.equal(ours, answers[i], `${runner.subject}: ${call.join(' ')}`));
  seen.delegations += checks.filter(([, ours]) => ours.startsWith('0xef0100') && ours.length === 48).length;
}

/** Returns the plugin's result, once anvil has confirmed it. */
async function send(key, fields) {
  const [nonce] = await anvil.ask(['eth_getTransactionCount', key.address, 'latest']);
  const raw = await runner.transaction(key.secret, { chain: CHAIN, nonce: Number(nonce), price: 7, ...fields });
  const [{ result: hash }] = await anvil.attempt(['eth_sendRawTransaction', raw]);
  await anvil.ask(['evm_mine']);
  const [block, receipts] = await anvil.ask(['eth_getBlockByNumber', 'latest', false],
    ['eth_getBlockReceipts', 'latest'], ['anvil_dropAllTransactions']);
  const receipt = receipts.find(({ transactionHash }) => transactionHash === hash);
  runner.ask('block', CHAIN, block.number, block.timestamp, block.gasLimit, block.miner, block.mixHash,
    block.baseFeePerGas, 1);
  const ours = await runner.ask('run', raw);
  assert.equal(!ours.invalid, Boolean(receipt), `${runner.subject}: validity (${ours.invalid})`);
  seen[ours.invalid ? 'invalid' : ours.outcome === 0 ? 'succeeded' : 'failed']++;
  if (receipt) {
    const logs =
      await runner.ask('keccak', rlp(receipt.logs.map(({ address, topics, data }) => [address, topics, data])));
    assert.deepEqual(
      { subject: runner.subject, succeeded: ours.outcome === 0, gas: ours.gas, logs: ours.logs },
      { subject: runner.subject, succeeded: receipt.status === '0x1', gas: Number(receipt.gasUsed), logs: logs.hash },
    );
    await compareAccounts();
  }
  return ours;
}

const authorize = (key, delegate, nonce, chain = CHAIN) => runner.signed(key.secret, '05', [chain, delegate, nonce]);

/** The EIP gives no refund for an account that does not exist. For anvil, all accounts exist. */
async function checkNewAuthority(random, key, delegate) {
  const [nonce] = await anvil.ask(['eth_getTransactionCount', key.address, 'latest']);
  const authorizations = [await authorize({ secret: random.bits(255) }, delegate, 0)];
  const raw = await runner.transaction(key.secret,
    { chain: CHAIN, nonce: Number(nonce), price: 7, gas: 50000, to: key.address, authorizations });
  assert.equal((await runner.ask('measure', raw, 1)).gas, 46000);
}

/** The edges of the EIPs that the published Cancun tests cannot have. */
async function checkEdges() {
  const random = new Random('edges');
  const key = await newKey(random, { balance: RICH });
  const to = addressOf(random.bits(160));
  const refused = async (fields, reason) => assert.match((await send(key, { to, ...fields })).invalid, reason);
  const gasOf = async fields => (await send(key, { to, gas: 200000, ...fields })).gas;

  runner.subject = 'EIP-7825';
  assert.equal(await gasOf({ gas: GAS_CAP }), 21000);
  await refused({ gas: GAS_CAP + 1 }, /^transaction gas limit too high/);

  runner.subject = 'EIP-7623';
  assert.equal(await gasOf({ gas: 21500, data: '00ff'.repeat(10) }), 21500);
  await refused({ gas: 21499, data: '00ff'.repeat(10) }, /floor data gas/);
  await refused({ gas: 21199, data: '00ff'.repeat(10) }, /^intrinsic gas too low/);

  runner.subject = 'EIP-7939';
  const counts = Array.from({ length: 257 }, (_, bits) => op('MSTORE', 32 * bits, op('CLZ', 2n ** BigInt(bits) - 1n)));
  await setAccount(to, { code: counts.join('') + op('LOG0', 0, op('MSIZE')) + op('SSTORE', 0, op('ADDRESS')) });
  await gasOf({});

  runner.subject = 'EIP-7702';
  const other = await newKey(random, { balance: 1 });
  const plain = { to: key.address };
  await checkNewAuthority(random, key, to);
  assert.equal(await gasOf({ ...plain, authorizations: [await authorize(other, to, 0)] }), 46000 - 46000 / 5);
  assert.equal(await gasOf({ ...plain, authorizations: [await authorize(other, to, 1, 0)] }), 46000 - 46000 / 5);
  assert.equal(await gasOf({ ...plain, authorizations: [await authorize(other, to, 2, CHAIN + 1)] }), 46000);
  assert.ok((await gasOf({ to: other.address })) > 100000);
  await gasOf({ to: other.address, authorizations: [await authorize(other, addressOf(2), 2)] });
  await gasOf({ to: other.address, authorizations: [await authorize(other, other.address, 3)] });
  await gasOf({ to: other.address, authorizations: [await authorize(other, addressOf(0), 4)] });
  await refused({ gas: 45999, authorizations: [await authorize(other, to, 5)] }, /^intrinsic gas too low/);
  await refused({ gas: 200000, authorizations: [] }, /empty auth list/);
}

/** Some are invalid by their chain, their nonce or their signature. */
async function randomAuthorization(random, keys, addresses) {
  const order = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;
  const delegate = random.oneIn(6) ? addressOf(random.below(3)) : random.pick(addresses);
  const [chain, address, nonce, parity, r, s] = await authorize(
    random.pick(keys), delegate, random.pick([0, 0, 1, 1, 2, 2n ** 64n - 1n]), random.pick([CHAIN, CHAIN, 0, 1]),
  );
  const signature = random.oneIn(8)
    ? random.pick([[1 - parity, r, order - s], [2, r, s], [parity, 0, s]]) : [parity, r, s];
  return [chain, address, nonce, ...signature];
}

async function checkSeed(seed) {
  runner.subject = `seed ${seed}`;
  const random = new Random(seed);
  const keys = [await newKey(random, { balance: RICH }), await newKey(random, { balance: 1000 }),
    await newKey(random, { balance: 1 })];
  const contracts = [0, 1, 2].map(() => addressOf(random.bits(160)));
  const addresses = [...contracts, ...contracts, ...keys.map(({ address }) => address), addressOf(random.bits(160))];
  const programs = new Programs(random, addresses);
  for (const address of contracts) {
    await setAccount(address,
      { nonce: 1, balance: random.below(3000), code: programs.program(), storage: { 1: 1, 2: 2 } });
  }
  for (let i = 0; i < 3; i++) {
    const authorizations = await Promise.all(random.list(4, () => randomAuthorization(random, keys, addresses)));
    const creates = authorizations.length === 0 && random.oneIn(2);
    await send(keys[0], {
      gas: random.oneIn(4) ? 21000 + random.below(150000) : 1000000,
      to: creates ? '' : random.pick(addresses),
      value: programs.value(),
      data: creates ? programs.program() : random.list(random.oneIn(6) ? 80 : 4, () => digits(random.word(), 32))
        .join(''),
      accessList: random.list(3, () => [random.pick(addresses), random.list(3, () => digits(random.below(4), 32))]),
      authorizations: authorizations.length > 0 ? authorizations : undefined,
    });
  }
}

runner.ask('reset', 1, 0);
runner.ask('block', CHAIN, 0, 0, 0, 0, 0, 0, 0);
await checkEdges();
for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
  await checkSeed(seed);
}
console.log(`${seeds} seeds agree with anvil: ${JSON.stringify(seen)}`);
process.exit(0);
