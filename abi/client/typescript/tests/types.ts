// SPDX-License-Identifier: Apache-2.0
// This file is only compiled. It fails if a type is wrong, or so loose that a mistake passes.
import {
  Contract, keyedRequest, signTransaction,
  type Client, type Key, type LightClient, type MultisigAccount,
} from '@vtchain/client';
import type { TokenSigner } from '@vtchain/client/node';

const shop = {
  name: 'Shop',
  types: [
    { name: 'State', values: ['open', 'paid'] },
    { name: 'Order', fields: [{ name: 'sum', type: 'amount' }, { name: 'state', type: 'State' }] },
  ],
  methods: [
    { name: 'orders', params: [{ name: 'limit', type: 'int32?' }], returns: 'Order[]', view: true },
    { name: 'close' },
  ],
  events: [{ name: 'Closed', fields: [{ name: 'count', type: 'int' }] }],
} as const;

export async function contracts(client: Client, key: Key) {
  const contract = new Contract(client, key.address, shop);
  (await contract.view('orders', [null])) satisfies { sum: bigint; state: 'open' | 'paid' }[];
  const { events } = await contract.call(key, 'close', []);
  events satisfies { name: 'Closed'; fields: { count: bigint } }[];
  // @ts-expect-error The result is not a string.
  (await contract.view('orders', [1])) satisfies string;
  // @ts-expect-error There is no such method.
  await contract.view('order', [1]);
  // @ts-expect-error The argument is a number.
  await contract.view('orders', ['1']);
  const untyped = await Contract.at(client, key.address);
  (await untyped.call(key, 'anything', [1n, 'a'])).events satisfies { name: string }[];
}

export async function requests(client: Client, key: Key, board: MultisigAccount) {
  const action = await client.payment({ to: key.address, amount: '1' });
  await client.send(board.signer([key]), action, { requestId: 'order-1' });
  const common = { chainId: '', gasLimit: 0n, fee: 0n };
  await signTransaction(key, action, { ...common, requestId: keyedRequest('order-1', 0) });
  await signTransaction(key, action, common);
  // @ts-expect-error An account cannot sign without its members' keys.
  await client.send(board, action);
  for await (const { amount } of await client.statement(key.address)) amount satisfies string;
}

export function members(board: MultisigAccount, token: TokenSigner) {
  if ('scheme' in token) board.signer([token]);
  // @ts-expect-error A P-256 key cannot be a member.
  board.signer([token]);
}

export async function schemas(client: Client, light: LightClient, key: Key) {
  (await client.call('tx.get', { id: '' })).where satisfies 'unknown' | 'waiting' | 'final';
  (await light.lookup('notary.get', { hash: '' })).value?.height satisfies bigint | undefined;
  const pause = { act: 'pause', contract: '', as_governor: false } as const;
  await client.send(key, { kind: 'manage', payload: pause });
  // @ts-expect-error Retiring needs an asset.
  await client.send(key, { kind: 'manage', payload: { ...pause, act: 'retire' } });
  // @ts-expect-error The id is missing.
  await client.call('tx.get', {});
  // @ts-expect-error An amount is never a floating-point number.
  await client.transfer(key, { to: '', amount: 0.1 });
}
