// SPDX-License-Identifier: Apache-2.0
//
// Turns Pyodide's position-independent module into one that stands alone. Its
// imports become the functions of glue.mjs, its addresses become constants, and
// functions that nothing reaches are left out.
import {
  OP, TYPE, constant, functionType, join, readBody, readModule, signed, sized, unsigned, vector, writeModule,
} from './binary.mjs';
import { CONSTANT_RESULTS, FUNCTIONS, IMPORTS, IN_TABLE } from './glue.mjs';

const PAGE = 65536;
// The stack comes first, so that an overflow traps instead of damaging data.
const STACK_TOP = 2 << 20;
export const LAYOUT = {
  STACK_TOP,
  BOOT: STACK_TOP, // the module vt_runtime.py, once it has run
  SCRATCH: STACK_TOP + 8,
  TEXTS: STACK_TOP + 64,
  ARITIES: STACK_TOP + 1024, // a byte for each place in the table
  DATA: STACK_TOP + 8192,
};
const TABLE_BASE = 1;
// A shorter run of zeros costs less than a new data segment.
const GAP = 64;

function stub(name, signature) {
  const value = CONSTANT_RESULTS.find(([pattern]) => pattern.test(name))?.[1];
  const results = {
    '': '', i: `i32.const ${value}`, F: `i32.const ${value} f64.convert_i32_s`, e: `ref.null ${TYPE.e}`,
  };
  return [signature, value === undefined ? 'unreachable' : results[signature.split(':')[1]]];
}

function segments(memory) {
  const found = [];
  for (let start = 0; start < memory.length; start++) {
    if (memory[start] === 0) continue;
    let end = start + 1;
    for (let at = end; at < memory.length && at < end + GAP; at++) {
      if (memory[at] !== 0) end = at + 1;
    }
    found.push(join([0], constant(start), [OP.end], sized(memory.subarray(start, end))));
    start = end;
  }
  return found;
}

export class Linker {
  constructor(bytes) {
    this.module = readModule(bytes);
    this.constants = { ...LAYOUT, HEAP: (LAYOUT.DATA + this.module.data.length + 15) & -16 };
    this.texts = '';
    this.defineFunctions();
    this.defineGlobals();
    for (const each of this.functions) {
      if (each.text !== undefined) each.body = this.assemble(each.text);
    }
  }

  defineFunctions() {
    const { types, imports, functions, bodies, exports, elements } = this.module;
    const host = IMPORTS.map(([module, name, signature]) => ({ module, name, signature }));
    const glue = (name, [signature, text]) => ({ name, signature, text });
    const own = [...host, ...Object.entries(FUNCTIONS).map((entry) => glue(...entry))];
    this.functions = [
      ...imports.filter((each) => each.kind === 'function').map(({ name, type }) =>
        own.find((each) => each.name === name) ?? glue(name, stub(name, types[type]))),
      ...functions.map((type, i) => ({ signature: types[type], body: bodies[i] })),
      ...own,
    ];
    this.host = host;
    this.indices = new Map(exports.filter((each) => each.isFunction).map(({ name, index }) => [name, index]));
    for (const each of own) {
      if (this.indices.has(each.name)) this.functions[this.indices.get(each.name)] = each;
      else this.indices.set(each.name, this.functions.indexOf(each));
    }
    this.table = elements.map((index) => this.functions[index]);
    for (const name of IN_TABLE) {
      this.constants[`SLOT_${name}`] = TABLE_BASE + this.table.push(this.named(name)) - 1;
    }
  }

  named(name) { return this.functions[this.indices.get(name)]; }

  // The start function only adds the bases to globals, so it is evaluated here.
  defineGlobals() {
    const given = {
      __memory_base: LAYOUT.DATA, __table_base: TABLE_BASE, __heap_base: this.constants.HEAP,
      __stack_pointer: STACK_TOP, __stack_high: STACK_TOP,
    };
    const imported = this.module.imports.filter((each) => each.kind === 'global');
    const start = this.functions[this.module.start], stack = [];
    this.globals = [...imported.map(({ name }) => given[name] ?? 0), ...this.module.globals];
    for (const { op, value } of readBody(start.body).instructions) {
      if (op === OP['global.get']) stack.push(this.globals[value]);
      if (op === OP['i32.const']) stack.push(value);
      if (op === OP['i32.add']) stack.push(stack.pop() + stack.pop());
      if (op === OP['global.set']) this.globals[value] = stack.pop();
    }
    const variables = new Set();
    for (const each of this.functions.filter((f) => f.body && f !== start)) {
      for (const { op, value } of readBody(each.body).instructions) {
        if (op === OP['global.set']) variables.add(value);
      }
    }
    this.variables = [...variables];
  }

  typeIndex(signature) {
    const { types } = this.module;
    return types.includes(signature) ? types.indexOf(signature) : types.push(signature) - 1;
  }

  valueOf(word) {
    if (!word.startsWith('"')) return this.constants[word] ?? Number(word);
    const address = LAYOUT.TEXTS + this.texts.length;
    this.texts += `${word.slice(1, -1)}\0`;
    return address;
  }

  assemble(text) {
    const words = text.split(/\s+/).filter(Boolean), bytes = [1, 4, TYPE.i];
    while (words.length > 0) {
      const word = words.shift(), op = OP[word];
      if (word === 'memory.fill') bytes.push(OP.prefix, 11, 0);
      else if (op >= OP.block && op <= OP.if) bytes.push(op, 0x40);
      else if (op === OP.call) bytes.push(op, ...unsigned(this.indices.get(words.shift())));
      else if (op === OP.call_indirect) bytes.push(op, ...unsigned(this.typeIndex(words.shift())), 0);
      else if (op === OP['i32.const']) bytes.push(op, ...signed(this.valueOf(words.shift())));
      else if (/load|store/.test(word)) bytes.push(op, 0, Number(words.shift()));
      else if (/^(br|local|memory|ref)/.test(word)) bytes.push(op, Number(words.shift()));
      else bytes.push(op);
    }
    return Buffer.from([...bytes, OP.end]);
  }

  // `indexOf` numbers the functions that the body calls.
  relocate(body, indexOf) {
    const { locals, instructions } = readBody(body), out = [...locals];
    let pending = []; // constants that a following addition may fold
    for (const { op, value, bytes } of instructions) {
      const isGlobal = op === OP['global.get'] || op === OP['global.set'];
      if (op === OP['i32.const'] || (isGlobal && !this.variables.includes(value))) {
        pending.push(isGlobal ? this.globals[value] : value);
      } else if (op === OP['i32.add'] && pending.length > 1) {
        pending.push((pending.pop() + pending.pop()) | 0);
      } else {
        for (const each of pending) out.push(...constant(each));
        pending = [];
        if (isGlobal) out.push(op, this.variables.indexOf(value));
        else if (op === OP.call) out.push(op, ...unsigned(indexOf(this.functions[value])));
        else out.push(...bytes);
      }
    }
    return sized(out);
  }

  // The memory before any code has run.
  initialMemory() {
    const memory = Buffer.alloc(Math.ceil(this.constants.HEAP / PAGE) * PAGE);
    memory.write(this.texts, LAYOUT.TEXTS);
    this.table.forEach(({ signature }, i) => {
      memory[LAYOUT.ARITIES + TABLE_BASE + i] = /^i{0,3}:i$/.test(signature) ? signature.length - 2 : 255;
    });
    this.module.data.copy(memory, LAYOUT.DATA);
    return memory;
  }

  // Returns a module that starts with this memory, and exports it and the functions.
  write(exports, memory) {
    const order = new Map(this.host.map((each, index) => [each, index]));
    const indexOf = (each) => order.get(each) ?? order.set(each, order.size).size - 1;
    const table = this.table.map((each) => unsigned(indexOf(each)));
    const exported = exports.map((name) => join(sized(name), [0], unsigned(indexOf(this.named(name)))));
    const types = [], bodies = [];
    for (const each of order.keys()) { // which grows meanwhile
      if (!each.body) continue;
      types.push(unsigned(this.typeIndex(each.signature)));
      bodies.push(this.relocate(each.body, indexOf));
    }
    const imports = this.host.map(({ module, name, signature }) =>
      join(sized(module), sized(name), [0], unsigned(this.typeIndex(signature))));
    return writeModule({
      1: this.module.types.map(functionType),
      2: imports,
      3: types,
      4: [[TYPE.r, 0, ...unsigned(TABLE_BASE + table.length)], ...this.module.tables],
      5: [[0, ...unsigned(memory.length / PAGE)]],
      6: this.variables.map((index) => [TYPE.i, 1, ...constant(this.globals[index]), OP.end]),
      7: [...exported, join(sized('memory'), [2, 0])],
      9: [join([0], constant(TABLE_BASE), [OP.end], vector(table))],
      10: bodies,
      11: segments(memory),
    });
  }
}
