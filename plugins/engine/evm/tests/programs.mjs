// SPDX-License-Identifier: Apache-2.0
//
// Seeded random bytecode. A program keeps one word on its stack, mixes the
// result of each statement into it, and logs it with its memory in the end.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { digits } from './runner.mjs';

/** The table of opcodes.h, by name. The other EVM checks what it says. */
export const OPCODES = Object.fromEntries(
  [...readFileSync(new URL('../opcodes.h', import.meta.url), 'utf8').matchAll(/X\(0x(..), (\w+), \d+, (\d+), (\d+),/g)]
    .map(([, code, name, inputs, outputs]) => [name, { code, inputs: Number(inputs), outputs: Number(outputs) }]),
);

export const push = value => digits(0x5f + digits(value).length / 2) + digits(value);

/** An instruction after its operands, which are numbers or code. */
export const op = (name, ...operands) =>
  operands.map(operand => (typeof operand === 'string' ? operand : push(operand))).reverse().join('')
    + OPCODES[name].code;

export class Random {
  constructor(seed) {
    this.seed = seed;
    this.count = 0;
  }

  bits(count) {
    const hash = createHash('sha256').update(`${this.seed} ${this.count++}`).digest('hex');
    return BigInt.asUintN(count, BigInt(`0x${hash}`));
  }

  below(limit) {
    return Number(this.bits(48)) % limit;
  }

  oneIn(count) {
    return this.below(count) === 0;
  }

  pick(list) {
    return list[this.below(list.length)];
  }

  list(limit, make) {
    return Array.from({ length: this.below(limit) }, make);
  }

  /** Mostly a word at which carries, signs and estimates of quotients change. */
  word() {
    const limb = () => this.pick([0n, 1n, 2n ** 63n, 2n ** 63n - 1n, 2n ** 64n - 1n, this.bits(64)]);
    return BigInt.asUintN(256, this.pick([
      () => this.bits(2),
      () => this.bits(this.pick([5, 9])),
      () => -this.bits(3),
      () => 2n ** this.bits(8) - this.bits(1),
      () => this.bits(1 + this.below(256)),
      () => this.list(5, limb).reduce((word, low) => (word << 64n) | low, 0n),
    ])());
  }
}

const ARITHMETIC = Object.keys(OPCODES).filter(name => OPCODES[name].code > '00' && OPCODES[name].code < '20');
const CONSTANTS = Object.keys(OPCODES)
  .filter(name => OPCODES[name].inputs === 0 && OPCODES[name].outputs === 1 && !/^PUSH/.test(name));
const MIX = op('SWAP1') + op('MUL', 0x10001) + op('ADD');

export class Programs {
  /** `addresses` are those that programs call and look at. */
  constructor(random, addresses) {
    this.random = random;
    this.addresses = addresses;
  }

  offset() {
    return this.random.oneIn(150) ? this.random.word() : this.random.below(200);
  }

  range() {
    return this.random.oneIn(6) ? [this.random.word(), 0] : [this.offset(), this.offset()];
  }

  address() {
    const r = this.random;
    if (r.oneIn(8)) {
      return r.pick([op('CALLER'), op('ADDRESS'), op('ORIGIN'), op('COINBASE'), op('TLOAD', 9), 1 + r.below(19),
        0x100]);
    }
    return BigInt(r.pick(this.addresses)) | (r.oneIn(8) ? r.bits(96) << 160n : 0n);
  }

  value() {
    return this.random.pick([0, 0, 0, 1, this.random.below(2000)]);
  }

  call() {
    const r = this.random;
    const name = r.pick(['CALL', 'CALL', 'CALLCODE', 'DELEGATECALL', 'STATICCALL']);
    const gas = r.pick([r.below(5000), r.below(200000), r.below(200000), r.below(200000), r.word()]);
    const value = OPCODES[name].inputs === 7 ? [this.value()] : [];
    return op(name, gas, this.address(), ...value, ...this.range(), ...this.range());
  }

  /** Writes code to memory from offset 0. */
  static stored(code) {
    const words = code.match(/.{1,64}/g) ?? [];
    return words.map((word, i) => op('MSTORE', 32 * i, BigInt(`0x${word.padEnd(64, '0')}`))).join('');
  }

  /** The new address goes to transient slot 9, where `address` finds it. */
  create() {
    const r = this.random;
    const runtime =
      r.pick(['', 'ef00', op('SSTORE', 1, 1) + op('SELFDESTRUCT', this.address()), this.statement(false)]);
    const ending = r.oneIn(3) ? this.ending() : Programs.stored(runtime) + op('RETURN', 0, runtime.length / 2);
    const code = push(1) + this.body(4, false) + ending;
    const operands = [this.value(), 0, code.length / 2];
    const creation = r.oneIn(2) ? op('CREATE', ...operands) : op('CREATE2', ...operands, r.below(2));
    return Programs.stored(code) + creation + op('DUP1') + op('TSTORE', 9);
  }

  /** Statements that leave a result. */
  expressions(mayCreate) {
    const r = this.random;
    const calculate = () => {
      const name = r.pick(ARITHMETIC);
      return op(name, ...Array.from({ length: OPCODES[name].inputs }, () => r.word()));
    };
    return [
      calculate, calculate, calculate, calculate, calculate,
      () => op(r.pick(CONSTANTS)),
      () => op('GAS'),
      () => op('KECCAK256', ...this.range()),
      () => op(r.pick(['MLOAD', 'CALLDATALOAD', 'BLOBHASH']), this.offset()),
      () => op(r.pick(['SLOAD', 'TLOAD']), r.below(4)),
      () => op(r.pick(['BALANCE', 'EXTCODESIZE', 'EXTCODEHASH']), this.address()),
      () => this.call(),
      () => (mayCreate && r.oneIn(2) ? this.create() : this.call()),
    ];
  }

  /** Statements that leave the stack as it is. */
  commands() {
    const r = this.random;
    const copy = (name, ...first) => op(name, ...first, this.offset(), this.offset(), this.offset());
    const topics = r.list(5, () => r.word());
    return [
      () => op(r.pick(['MSTORE', 'MSTORE8']), this.offset(), r.word()),
      () => op('SSTORE', r.below(4), r.below(3)),
      () => op('SSTORE', r.below(4), r.below(3)),
      () => op('TSTORE', r.below(4), r.word()),
      () => copy(r.pick(['CALLDATACOPY', 'CODECOPY', 'MCOPY'])),
      () => copy('EXTCODECOPY', this.address()),
      () => op('RETURNDATACOPY', this.offset(), Number(r.oneIn(20)), op('RETURNDATASIZE')),
      () => op(`LOG${topics.length}`, ...this.range(), ...topics),
    ];
  }

  statement(mayCreate) {
    const r = this.random;
    if (r.oneIn(200)) {
      return digits(r.below(256), 1).replace(OPCODES.BLOCKHASH.code, '00'); // The two have other blocks.
    }
    return r.oneIn(3) ? r.pick(this.commands())() : r.pick(this.expressions(mayCreate))() + MIX;
  }

  /** It must begin at offset 2, since some statements are jumped over. */
  body(limit, mayCreate) {
    const r = this.random;
    return r.list(limit, () => this.statement(mayCreate)).reduce((code, statement) => {
      if (!r.oneIn(8)) {
        return code + statement;
      }
      const condition = r.oneIn(2) ? op('DUP1') + op('AND', 1) : '';
      const target = 2 + (code + condition + statement).length / 2 + 4 + Number(r.oneIn(30));
      return code + condition + op(condition ? 'JUMPI' : 'JUMP', op('PUSH2') + digits(target, 2)) + statement
        + op('JUMPDEST');
    }, '');
  }

  ending() {
    const returned = op('RETURN', ...this.range());
    return this.random.pick([returned, returned, returned, '', op('REVERT', ...this.range()),
      op('SELFDESTRUCT', this.address())]);
  }

  program() {
    const report = this.random.oneIn(4) ? op('MSTORE', 0) : op('LOG1', 0, op('MSIZE'));
    return push(1) + this.body(24, true) + report + this.ending();
  }
}
