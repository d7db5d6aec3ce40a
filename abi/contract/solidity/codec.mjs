// SPDX-License-Identifier: Apache-2.0
//
// Converts between the JSON of interface.mjs and Solidity's ABI. The explorer uses this file too.
// Bytes are hexadecimal text without 0x.
import { asLogged, ERC20, itemsOf, namesOf, scalarOf, signatureOf, typeOf } from './interface.mjs';

/**
 * @typedef {import('./interface.mjs').Abi} Abi
 * @typedef {import('./interface.mjs').Item} Item
 * @typedef {import('./interface.mjs').Parameter} Parameter
 * @typedef {`0x${string}`} Hex
 * @typedef {{ name: string, fields: Record<string, unknown> }} Decoded
 *
 * @typedef {object} Tools
 * @property {(parameters: readonly Parameter[], values: unknown[]) => Hex} encode of ox's AbiParameters
 * @property {(parameters: readonly Parameter[], data: Hex) => unknown} decode of the same
 * @property {(text: string) => string} keccak
 * @property {(address: string) => string} readAddress gives Ethereum's form
 * @property {(address: string) => string} showAddress takes Ethereum's form
 * @property {string} bytesPrefix of decoded bytes
 */

/** @type {Abi} */
const BUILT_IN_ERRORS = [
  { type: 'error', name: 'Error', inputs: [{ type: 'string' }] },
  { type: 'error', name: 'Panic', inputs: [{ type: 'uint256' }] },
];

const PANICS = new Map([
  [0x01, 'an assertion failed'],
  [0x11, 'arithmetic overflow'],
  [0x12, 'division by zero'],
  [0x21, 'a value is not of its enum'],
  [0x22, 'a stored byte array is damaged'],
  [0x31, 'pop of an empty array'],
  [0x32, 'an index is out of range'],
  [0x41, 'too much memory'],
  [0x51, 'a function variable is not set'],
]);

const REVERT_SHOWN = 200;

export class ArgumentError extends Error {}

/**
 * The parameter of an array's items, and its length if that is fixed.
 * @type {(parameter: Parameter) => { item: Parameter, length: string } | undefined}
 */
function arrayOf(parameter) {
  const [, type, length = ''] = /^(.*)\[(\d*)\]$/.exec(parameter.type) ?? [];
  return type ? { item: { ...parameter, type }, length } : undefined;
}

/** @type {(type: string, value: unknown, place: string) => bigint} */
function readInteger(type, value, place) {
  const bits = BigInt(type.replace(/\D/g, ''));
  const [min, max] = type[0] === 'u' ? [0n, 2n ** bits - 1n] : [-(2n ** (bits - 1n)), 2n ** (bits - 1n) - 1n];
  const number = /^-?\d+$/.test(String(value)) ? BigInt(String(value)) : undefined;
  if (number !== undefined && number >= min && number <= max) return number;
  throw new ArgumentError(`${place}: ${value} is not of the type ${type}, which is from ${min} to ${max}`);
}

export class Codec {
  /** @param {Tools} tools */
  constructor(tools) {
    this.tools = tools;
  }

  /** @type {(item: Item) => string} */
  selectorOf(item) {
    return this.tools.keccak(signatureOf(item)).slice(0, 8);
  }

  /** @type {(parameter: Parameter, value: any, place: string) => unknown} */
  #read(parameter, value, place) {
    const { type, components = [] } = parameter;
    const array = arrayOf(parameter);
    if (array) {
      if (!Array.isArray(value) || (array.length && value.length !== Number(array.length))) {
        throw new ArgumentError(`${place}: the type ${type} needs a list of ${array.length || 'its'} items`);
      }
      return value.map((item, i) => this.#read(array.item, item, `${place}[${i}]`));
    }
    if (type === 'tuple') {
      const names = namesOf(components);
      return components.map((field, i) => this.#read(field, value?.[names[i] ?? ''], `${place}.${names[i]}`));
    }
    if (/^u?int\d/.test(type)) return readInteger(type, value, place);
    if (type === 'address') return this.tools.readAddress(value);
    if (scalarOf(type) !== 'bytes') return value;
    const [digits, size] = [String(value).replace(/^0x/, ''), type.slice('bytes'.length)];
    if (size && digits.length !== 2 * Number(size)) {
      throw new ArgumentError(`${place}: the type ${type} has ${size} bytes, not ${digits.length / 2}`);
    }
    return `0x${digits}`;
  }

  /** @type {(item: Item, args: readonly unknown[]) => string} */
  encodeArguments({ inputs = [] }, args) {
    const names = namesOf(inputs);
    const values = inputs.map((input, i) => this.#read(input, args[i], `argument ${names[i]}`));
    return inputs.length > 0 ? this.tools.encode(inputs, values).slice(2) : '';
  }

  /**
   * Gives canonical JSON, but for the forms of addresses and bytes.
   * @type {(parameter: Parameter, value: any) => unknown}
   */
  #show(parameter, value) {
    const { type, components = [] } = parameter;
    const array = arrayOf(parameter);
    if (array) return /** @type {unknown[]} */ (value).map((item) => this.#show(array.item, item));
    if (type === 'tuple') return this.#fields(components, value);
    if (type === 'address') return this.tools.showAddress(value);
    if (scalarOf(type) === 'bytes') return this.tools.bytesPrefix + value.slice(2);
    if (!/^u?int/.test(type)) return value;
    return scalarOf(type) !== 'bigint' && Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  }

  /** @type {(list: readonly Parameter[], values: unknown[]) => Record<string, unknown>} */
  #fields(list, values) {
    const names = namesOf(list);
    return Object.fromEntries(list.map((field, i) => [names[i], this.#show(field, values[i])]));
  }

  /**
   * Returns undefined unless the bytes begin with exactly the encoding of such values, so an ABI
   * that does not fit shows no wrong ones. Without names, the library gives tuples as lists.
   * @type {(list: readonly Parameter[], data: string) => unknown[] | undefined}
   */
  #decode(list, data) {
    /** @type {(parameter: Parameter) => Parameter} */
    const bare = ({ type, components }) => ({ type, ...components && { components: components.map(bare) } });
    if (list.length === 0) return [];
    // Solidity has no types without a size, of which any number would fit into the data.
    if (/\[0+\]|\(\)/.test(list.map(typeOf).join())) return undefined;
    try {
      const values = /** @type {unknown[]} */ (this.tools.decode(list.map(bare), `0x${data}`));
      return data.startsWith(this.tools.encode(list.map(bare), values).slice(2).toLowerCase()) ? values : undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * One result is that value, several are a record, and none is null.
   * @type {(item: Item, data: string) => unknown}
   */
  decodeResult({ outputs = [] }, data) {
    const values = this.#decode(outputs, data);
    if (!values) return undefined;
    const fields = this.#fields(outputs, values);
    return outputs.length > 1 ? fields : Object.values(fields)[0] ?? null;
  }

  /** @type {(abis: readonly Abi[], type: string, data: string) => (Decoded & { item: Item }) | undefined} */
  #bySelector(abis, type, data) {
    for (const [name, item] of abis.flatMap((abi) => [...itemsOf(abi, type)])) {
      const values = data.startsWith(this.selectorOf(item)) && this.#decode(item.inputs ?? [], data.slice(8));
      if (values) return { name, item, fields: this.#fields(item.inputs ?? [], values) };
    }
    return undefined;
  }

  /** @type {(abi: Abi, data: string) => (Decoded & { item: Item }) | undefined} */
  decodeCall(abi, data) {
    return this.#bySelector([abi], 'function', data);
  }

  /**
   * An error may come from a contract that was called, so this takes several ABIs.
   * @type {(abis: readonly Abi[], data: string) => { name: string, message: string }}
   */
  decodeError(abis, data) {
    const found = this.#bySelector([BUILT_IN_ERRORS, ...abis, ERC20], 'error', data);
    if (!found) {
      const shown = data.length > REVERT_SHOWN ? `${data.slice(0, REVERT_SHOWN)}...` : data;
      return { name: 'Reverted', message: data ? `0x${shown}` : 'the contract gave no reason' };
    }
    const { name, item, fields } = found;
    if (item === BUILT_IN_ERRORS[0]) return { name, message: String(fields._0) };
    if (item === BUILT_IN_ERRORS[1]) return { name, message: PANICS.get(Number(fields._0)) ?? `code ${fields._0}` };
    return { name, message: item.inputs?.length ? JSON.stringify(fields) : '' };
  }

  /**
   * Tries the emitter's ABI, and then ERC-20.
   * @type {(abi: Abi, topics: readonly string[], data: string) => Decoded | undefined}
   */
  decodeLog(abi, topics, data) {
    for (const [name, event] of [...itemsOf(abi, 'event'), ...itemsOf(ERC20, 'event')]) {
      if (!event.anonymous && topics[0] !== this.tools.keccak(signatureOf(event))) continue;
      const inputs = (event.inputs ?? []).map(asLogged);
      const words = topics.slice(event.anonymous ? 0 : 1);
      const inTopics = inputs.filter(({ indexed }) => indexed);
      const first = inTopics.length === words.length && this.#decode(inTopics, words.join(''));
      const rest = this.#decode(inputs.filter(({ indexed }) => !indexed), data);
      if (first && rest) {
        return { name, fields: this.#fields(inputs, inputs.map(({ indexed }) => (indexed ? first : rest).shift())) };
      }
    }
    return undefined;
  }
}
