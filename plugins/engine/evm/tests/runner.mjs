// SPDX-License-Identifier: Apache-2.0
//
// The program of runner.c as an object, and the encodings that scripts need.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

export const UNCAPPED = 16;

/** A number, or hexadecimal text, as hexadecimal text with 0x. */
export const hex = value =>
  typeof value === 'string' ? value.replace(/^(0x)?/, '0x') : `0x${BigInt(value).toString(16)}`;

/** The digits of a number in `bytes` bytes, or in as few as it needs. */
export function digits(number, bytes = 0) {
  const text = BigInt(number) === 0n ? '' : BigInt(number).toString(16);
  return text.padStart(2 * Math.max(bytes, Math.ceil(text.length / 2)), '0');
}

/** RLP without 0x, of nested arrays, numbers, and bytes as hexadecimal text. */
export function rlp(item) {
  const isList = Array.isArray(item);
  const body = isList ? item.map(rlp).join('') : typeof item === 'string' ? hex(item).slice(2) : digits(item);
  const kind = isList ? 0xc0 : 0x80;
  const length = digits(body.length / 2);
  if (!isList && body.length === 2 && body < '80') {
    return body;
  }
  return (body.length <= 110 ? digits(kind + body.length / 2) : digits(kind + 55 + length.length / 2) + length) + body;
}

export class Runner {
  #child;
  #waiting = [];

  constructor(program) {
    this.#child = spawn(program, { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#child.stdin.on('error', () => {}); // The handler of 'close' reports it.
    this.#child.on('close', (status, signal) => {
      if (status !== 0) {
        throw new Error(`${program} ended with ${signal ?? status} in ${this.subject}`);
      }
    });
    createInterface(this.#child.stdout).on('line', line => this.#waiting.shift()(JSON.parse(line)));
  }

  /** Commands run in order, so a caller only awaits the answers that it needs. */
  ask(command, ...args) {
    this.#child.stdin.write(`${[command, ...args.map(hex)].join(' ')}\n`);
    return new Promise(resolve => this.#waiting.push(resolve));
  }

  setAccount(address, { nonce = 0, balance = 0, code = '', storage = {} }) {
    return this.ask('account', address, nonce, balance, code, ...Object.entries(storage).flat());
  }

  /** The fields with their signature. `type` is a byte in hexadecimal. */
  async signed(secret, type, fields) {
    const { parity, r, s } = await this.ask('sign', secret, type + rlp(fields));
    return [...fields, parity, BigInt(r), BigInt(s)];
  }

  /** A signed transaction of type 2, or of type 4 if it has authorizations. */
  async transaction(secret, tx) {
    const { chain, nonce = 0, price = 0, gas, to = '', value = 0, data = '', accessList = [], authorizations } = tx;
    const type = authorizations ? '04' : '02';
    const fields = [chain, nonce, price, price, gas, to, value, data, accessList];
    return `0x${type}${rlp(await this.signed(secret, type, authorizations ? [...fields, authorizations] : fields))}`;
  }

  close() {
    this.#child.stdin.end();
  }
}
