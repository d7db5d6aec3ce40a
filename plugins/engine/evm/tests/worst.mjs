// SPDX-License-Identifier: Apache-2.0
//
// The programs that take the most time for their gas.
import { Random, op, push } from './programs.mjs';
import { digits } from './runner.mjs';

/** Code that repeats a statement until its gas is spent. */
export function loop(statement, setup = '') {
  const start = op('PUSH2') + digits(setup.length / 2, 2);
  return setup + op('JUMPDEST') + statement.repeat(Math.ceil(400 / statement.length)) + op('JUMP', start);
}

/** Each result is the first operand of the next round, or is dropped. */
const chained = (name, first, second) => loop(op('DUP2') + op('SWAP1') + op(name), push(second) + push(first));
const dropped = (name, ...operands) => loop(op(`DUP${operands.length}`).repeat(operands.length) + op(name) + op('POP'),
  operands.map(push).reverse().join(''));

/** `helper` is the address of a contract that stops at once. */
export function worstPrograms(helper) {
  const random = new Random('worst');
  const large = bits => random.bits(bits) | (1n << BigInt(bits - 1));
  const negative = number => 2n ** 256n - number;
  const fresh = op('GAS');
  const unpredictable = Array.from({ length: 12000 }, () =>
    op(random.pick(['PC', 'GAS', 'MSIZE', 'PUSH0', 'CALLER'])) + op('POP')).join('');
  const initcode = op('MSTORE', 49120, 0);
  return {
    'JUMPDEST': loop(op('JUMPDEST')),
    'unpredictable cheap opcodes': loop(unpredictable),
    'MUL': chained('MUL', large(256) | 1n, large(256) | 1n),
    'SAR': dropped('SAR', 77, large(256)),
    'DIV by 60 bits': dropped('DIV', large(256), large(60)),
    'DIV by 100 bits': dropped('DIV', large(256), large(100)),
    'SDIV by 100 bits': dropped('SDIV', negative(large(255)), negative(large(100))),
    'SMOD by 100 bits': dropped('SMOD', negative(large(255)), negative(large(100))),
    'ADDMOD by 100 bits': dropped('ADDMOD', large(256), large(256), large(100)),
    'MULMOD by 100 bits': dropped('MULMOD', large(256), large(256), large(100)),
    'MULMOD by 160 bits': dropped('MULMOD', large(256), large(256), large(160)),
    'MULMOD by 250 bits': dropped('MULMOD', large(256), large(256), large(250)),
    'EXP': dropped('EXP', large(256) | 1n, negative(1n)),
    'KECCAK256 of nothing': dropped('KECCAK256', 0, 0),
    'KECCAK256 of 8 KiB': dropped('KECCAK256', 0, 8192),
    'MCOPY of 1 MiB': loop(op('MCOPY', 1, 0, 2 ** 20)),
    'TSTORE of new slots': loop(op('TSTORE', fresh, 1)),
    'SLOAD of new slots': loop(op('SLOAD', fresh) + op('POP')),
    'SLOAD of one slot': dropped('SLOAD', 0),
    'SSTORE of one slot': loop(op('SSTORE', 0, fresh)),
    'SELFBALANCE': loop(op('SELFBALANCE') + op('POP')),
    'BALANCE of a warm account': dropped('BALANCE', BigInt(helper)),
    'BALANCE of new accounts': loop(op('BALANCE', fresh) + op('POP')),
    'EXTCODESIZE of a warm account': dropped('EXTCODESIZE', BigInt(helper)),
    'BLOCKHASH': loop(op('DUP1') + op('BLOCKHASH') + op('POP'), op('SUB', op('NUMBER'), 1)),
    'LOG0': loop(op('LOG0', 0, 0)),
    'CALL of a contract': loop(op('CALL', fresh, BigInt(helper), 0, 0, 0, 0, 0) + op('POP')),
    'CALL of itself': loop(op('CALL', fresh, op('ADDRESS'), 0, 0, 0, 0, 0) + op('POP')),
    'CREATE with 48 KiB': loop(op('CREATE', 0, 0, 49152) + op('POP'), initcode),
    'CREATE2 with 48 KiB': loop(op('CREATE2', 0, 0, 49152, fresh) + op('POP'), initcode),
  };
}
