// SPDX-License-Identifier: Apache-2.0
// The payment links of outside wallets: BIP 21 for coins, and EIP-681 for Ethereum.
import { InputError } from '@vtchain/client/errors';
import type { Language } from './language.js';

/** The URI schemes of the bitcoin adapter's networks, by the start of their genesis blocks' ids. */
const COINS: Record<string, string[]> = {
  bitcoin: [
    '000000000019d668', '000000000933ea01', '00000000da84f2ba', '00000008819873e9',
    '0f9188f13cb7b2c7',
  ],
  litecoin: ['12a765e31ffd4059', '4966625a4b2851d9', '530827f38f93b43e'],
};

const LINK = /^(bitcoin|litecoin|ethereum):(?:\/\/)?([^?]*)\??(.*)$/i;
const ETHEREUM_PATH = /^(?:pay-)?([^@/]+)(?:@(\d+|0x[\da-f]+))?(?:\/(\w*))?$/i;

/** The scheme of a network's links, if it has one. `identity` is the network's CAIP-2 id. */
export function schemeOf(identity: string): string | undefined {
  if (identity.startsWith('eip155:')) return 'ethereum';
  return Object.keys(COINS).find(
    (name) => COINS[name]!.some((genesis) => identity.startsWith(`bip122:${genesis}`)),
  );
}

const REFUSALS = {
  otherNetwork: {
    en: 'This link is for another network. Enter an address on the network that is named here.',
    zh: '该链接属于其他网络，请填写此处所示网络上的地址。',
  },
  noPayment: {
    en: 'This link is not a plain payment to one address. Enter the address itself.',
    zh: '该链接不是向单个地址的普通付款，请直接填写地址。',
  },
};

/** A link without a chain id is for whichever chain its reader uses. */
function readEthereumLink(path: string, query: string) {
  const [, target, chainId, method] = ETHEREUM_PATH.exec(path) ?? [];
  const [first, second] = new URLSearchParams(query).getAll('address');
  const transferred = method === 'transfer' && second === undefined ? first : undefined;
  return {
    network: chainId && `eip155:${BigInt(chainId)}`,
    recipient: method ? transferred : target,
  };
}

/**
 * Takes the recipient out of a payment link, which many wallets copy in place of an address, and
 * returns any other text as it is. Throws InputError unless the link is a payment on this network.
 */
export function recipientIn(text: string, identity: string, language: Language): string {
  const [, given, path = '', query = ''] = LINK.exec(text) ?? [];
  if (!given) return text;
  const scheme = given.toLowerCase();
  const { network = identity, recipient } =
    scheme === 'ethereum' ? readEthereumLink(path, query) : { recipient: path };
  if (scheme !== schemeOf(identity) || network !== identity) {
    throw new InputError(REFUSALS.otherNetwork[language]);
  }
  if (!recipient) throw new InputError(REFUSALS.noPayment[language]);
  return recipient;
}
