// SPDX-License-Identifier: Apache-2.0
//
// Describes a Solidity ABI as an interface of docs/contract-abi.md. The explorer uses this file too.

/**
 * @typedef {{ name?: string, type: string, internalType?: string, indexed?: boolean,
 *   components?: readonly Parameter[] }} Parameter
 * @typedef {{ type: string, name?: string, inputs?: readonly Parameter[], outputs?: readonly Parameter[],
 *   stateMutability?: string, anonymous?: boolean }} Item
 * @typedef {readonly Item[]} Abi
 */

const NAME_MAX = 48;

/** @type {(text: string) => Parameter[]} */
const parameters = (text) => text.split(', ').filter(Boolean).map((words) => {
  const [type = '', name, indexed] = words.split(' ');
  return { type, name, indexed: indexed !== undefined };
});

/** @type {(name: string, inputs: string, outputs: string, stateMutability?: string) => Item} */
const method = (name, inputs, outputs, stateMutability = 'view') =>
  ({ type: 'function', name, inputs: parameters(inputs), outputs: parameters(outputs), stateMutability });

/** @type {(name: string, inputs: string) => Item} */
const error = (name, inputs) => ({ type: 'error', name, inputs: parameters(inputs) });

/**
 * With the commonest errors of ERC-6093.
 * @type {Abi}
 */
export const ERC20 = [
  method('name', '', 'string'),
  method('symbol', '', 'string'),
  method('decimals', '', 'uint8'),
  method('totalSupply', '', 'uint256'),
  method('balanceOf', 'address owner', 'uint256'),
  method('allowance', 'address owner, address spender', 'uint256'),
  method('transfer', 'address to, uint256 value', 'bool', 'nonpayable'),
  method('approve', 'address spender, uint256 value', 'bool', 'nonpayable'),
  method('transferFrom', 'address from, address to, uint256 value', 'bool', 'nonpayable'),
  { type: 'event', name: 'Transfer', inputs: parameters('address from i, address to i, uint256 value') },
  { type: 'event', name: 'Approval', inputs: parameters('address owner i, address spender i, uint256 value') },
  error('ERC20InsufficientBalance', 'address sender, uint256 balance, uint256 needed'),
  error('ERC20InsufficientAllowance', 'address spender, uint256 allowance, uint256 needed'),
  error('ERC20InvalidReceiver', 'address receiver'),
];

/** @type {(parameter: Parameter) => string} */
export const typeOf = ({ type, components = [] }) =>
  type.replace(/^tuple/, () => `(${components.map(typeOf).join(',')})`);

/** @type {(item: Item) => string} */
export const signatureOf = ({ name, inputs = [] }) => `${name}(${inputs.map(typeOf).join(',')})`;

/**
 * Returns a name that the interface allows and `taken` does not have yet, and adds it there.
 * @type {(wish: string, taken: Set<string>) => string}
 */
function claim(wish, taken) {
  const base = wish.replace(/\W/g, '_').replace(/^(?=\d|$)/, '_');
  let name = base.slice(0, NAME_MAX);
  for (let number = 2; taken.has(name); number++) {
    name = `${base.slice(0, NAME_MAX - 4)}_${number}`;
  }
  taken.add(name);
  return name;
}

/** @type {(list: readonly Parameter[]) => string[]} */
export function namesOf(list) {
  const taken = new Set();
  return list.map(({ name }, i) => claim(name || `_${i}`, taken));
}

/**
 * The functions, events or errors by their names in the interface. Of overloads, the one with the
 * fewest parameters keeps its name, and the others get _2, _3 and so on.
 * @type {(abi: Abi, type: string) => Map<string, Item>}
 */
export function itemsOf(abi, type) {
  const taken = new Set(type === 'function' ? ['init', 'migrate'] : []);
  const key = (/** @type {Item} */ item) =>
    `${item.name} ${String(item.inputs?.length ?? 0).padStart(3)} ${signatureOf(item)}`;
  const items = abi.filter((item) => item.type === type).sort((a, b) => (key(a) < key(b) ? -1 : 1));
  return new Map(items.map((item) => [claim(item.name ?? '', taken), item]));
}

/** @type {(abi: Abi) => Item} */
export const constructorOf = (abi) => abi.find(({ type }) => type === 'constructor') ?? { type: 'constructor' };

/**
 * A topic holds only the hash of an indexed value that is not of one word.
 * @type {(parameter: Parameter) => Parameter}
 */
export const asLogged = (parameter) => (parameter.indexed && /^(string|bytes|tuple)$|\]$/.test(parameter.type)
  ? { ...parameter, type: 'bytes32' } : parameter);

/** @type {(type: string) => string} */
export function scalarOf(type) {
  const [, unsigned, bits] = /^(u?)int(\d+)$/.exec(type) ?? [];
  if (!bits) return /^(bool|string|address)$/.test(type) ? type : 'bytes';
  const width = Number(bits) + (unsigned ? 1 : 0);
  return width <= 32 ? 'int32' : width <= 64 ? 'int' : 'bigint';
}

/** @type {(name: string, abi: Abi) => object} */
export function interfaceOf(name, abi) {
  /** @type {Map<string, { name: string, fields: object[] }>} */
  const records = new Map();
  const taken = new Set(['bool', 'int32', 'int', 'amount', 'bigint', 'decimal', 'string', 'bytes', 'address', 'asset']);

  /** @type {(wish: string, components: readonly Parameter[]) => string} */
  function record(wish, components) {
    const fields = members(components);
    const key = JSON.stringify([wish, fields]);
    const found = records.get(key) ?? { name: claim(wish, taken), fields };
    records.set(key, found);
    return found.name;
  }
  /** @type {(parameter: Parameter) => string} */
  function mapped({ type, internalType, components = [] }) {
    const [base = '', ...lists] = type.split('[');
    const item = base !== 'tuple' ? scalarOf(base)
      : record(/(\w+)(\[|$)/.exec(internalType ?? '')?.[1] ?? 'Tuple', components);
    return item + '[]'.repeat(lists.length);
  }
  /** @type {(list?: readonly Parameter[]) => object[]} */
  function members(list = []) {
    const names = namesOf(list);
    return list.map((parameter, i) => ({ name: names[i], type: mapped(parameter) }));
  }
  /** @type {(entry: [string, Item]) => object} */
  function describe([own, item]) {
    const { inputs, outputs = [], stateMutability } = item;
    const [first] = outputs;
    return {
      name: own,
      ...item.name && { help: signatureOf(item) },
      params: members(inputs),
      ...first && { returns: outputs.length > 1 ? record(`${own}Result`, outputs) : mapped(first) },
      ...(stateMutability === 'view' || stateMutability === 'pure') && { view: true },
      ...stateMutability === 'payable' && { payable: true },
    };
  }

  const methods = [describe(['init', constructorOf(abi)]), ...[...itemsOf(abi, 'function')].map(describe)];
  const events = [...itemsOf(abi, 'event')]
    .map(([own, { inputs }]) => ({ name: own, fields: members(inputs?.map(asLogged)) }));
  const errors = [...itemsOf(abi, 'error').keys()].map((own) => ({ name: own }));
  return { name: claim(name, new Set()), language: 'solidity', types: [...records.values()], methods, events, errors };
}
