// SPDX-License-Identifier: Apache-2.0
// Puts markup into every field of the main chain that a user can fill.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { Contract, ContractError, Key, toHex } from '@vtchain/client';
import { loadKey } from '@vtchain/client/node';
import type { Network } from '../support/index.js';

/** Its element would ask for a file that does not exist, which fails a test by itself. */
export function markup(field: string): string {
  return `"><img src=x id=evil><b>${field}`;
}

const CONTRACT = `import { cell, chain, ContractError, event, map } from 'vtchain';

// ${markup('source')}
export default class Notes {
  static types = { Mood: ['calm', 'busy'],
    Query: { limit: 'int', mood: 'Mood', tags: 'bigint[]' } };
  static methods = {
    put: '(key: string, text: string) -> string',
    read: 'view (key: string) -> string?',
    echo: 'view (query: Query, to: address?) -> Query',
    refuse: '(why: string)',
  };

  notes = map('string', 'string');
  Noted = event({ text: 'string' });

  put(key, text) {
    chain.log(text);
    this.notes.set(key, text);
    this.Noted.emit({ text });
    return text;
  }

  read(key) { return this.notes.get(key); }
  echo(query) { return query; }
  refuse(why) { throw new ContractError(why); }
}
`;

const MANIFEST = `[application]
name = marked
version = 1.0
title = ${markup('title').slice(1)}
source = notes

[contract.notes]
path = notes
`;

async function publish(network: Network): Promise<string> {
  mkdirSync('marked/notes', { recursive: true });
  writeFileSync('marked/notes/contract.ini', '[contract]\nname = notes\nlanguage = javascript\n');
  writeFileSync('marked/notes/contract.js', CONTRACT);
  writeFileSync('marked/notes/<img src=x id=evil>.txt', markup('file'));
  writeFileSync('marked/app.ini', MANIFEST);
  await network.cli('app', 'prepare');
  const { contracts } = await network.cli<{ contracts: { notes: { address: string } } }>(
    'app', 'publish', 'marked', '--key', 'alice');
  return contracts.notes.address;
}

export async function fill(network: Network) {
  const client = network.client();
  const key = await loadKey(network.keyFile('dave'));
  const payee = Key.generate().address;
  const contract = await Contract.at(client, await publish(network));
  const payload = { symbol: 'MARK', name: markup('asset'), decimals: 8, supply_max: 0n };
  await client.send(key, { kind: 'asset_register', payload });
  const { id: asset } = await network.cli<{ id: string }>('asset', 'show', `${key.address}/MARK`);
  const issue = { asset, to: payee, amount: 1_234_500_000_000n };
  const document = toHex(crypto.getRandomValues(new Uint8Array(32)));
  const payment = await client.payment({ to: payee, amount: '3', memo: markup('memo') });
  const [call, failure, paid, compound] = await Promise.all([
    contract.call(key, 'put', [markup('key'), markup('value')]),
    contract.call(key, 'refuse', [markup('error')], { gasLimit: 50_000_000 })
      .then(() => assert.fail('the call succeeded'), (error: ContractError) => error),
    client.send(key, payment),
    client.send(key, [
      { kind: 'asset_issue', payload: issue },
      { kind: 'notarize', payload: { hash: document, note: markup('note') } },
      await client.payment({ to: payee, amount: '1', memo: 'left\u202eright' }),
    ], { wait: 'executed' }),
  ]);
  assert.ok(failure instanceof ContractError);
  await network.indexed();
  const ids = { call: call.id, failure: failure.receipt!.tx, paid: paid.id, compound: compound.id };
  return { ...ids, height: paid.height, asset, payee, document, contract: contract.address };
}
