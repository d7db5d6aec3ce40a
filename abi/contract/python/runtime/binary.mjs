// SPDX-License-Identifier: Apache-2.0
//
// Reads and writes as much of the WebAssembly binary format as link.mjs needs.
// The input is pinned by its hash, so nothing here validates it.

export const OP = {
  unreachable: 0x00, block: 0x02, loop: 0x03, if: 0x04, end: 0x0b, br: 0x0c, br_if: 0x0d,
  br_table: 0x0e, return: 0x0f, call: 0x10, call_indirect: 0x11, drop: 0x1a, select: 0x1b,
  'local.get': 0x20, 'local.set': 0x21, 'local.tee': 0x22, 'global.get': 0x23, 'global.set': 0x24,
  'i32.load': 0x28, 'i32.load8_s': 0x2c, 'i32.store': 0x36, 'i64.store': 0x37, 'i32.store8': 0x3a,
  'memory.size': 0x3f, 'memory.grow': 0x40, 'i32.const': 0x41, 'i32.eqz': 0x45, 'i32.ne': 0x47,
  'i32.lt_s': 0x48, 'i32.lt_u': 0x49, 'i32.gt_u': 0x4b, 'i32.add': 0x6a, 'i32.sub': 0x6b,
  'i32.and': 0x71, 'i32.shr_u': 0x76, 'f64.convert_i32_s': 0xb7, 'ref.null': 0xd0, 'ref.func': 0xd2,
  prefix: 0xfc,
};
// The letters of signatures are those of plugins/engine/wasm/runtime.h.
export const TYPE = { i: 0x7f, I: 0x7e, f: 0x7d, F: 0x7c, r: 0x70, e: 0x6f };
const LETTER = Object.fromEntries(Object.entries(TYPE).map(([letter, code]) => [code, letter]));

export function unsigned(value) {
  return value < 128 ? [value] : [value & 127 | 128, ...unsigned(value >>> 7)];
}

export function signed(value) {
  return value >= -64 && value < 64 ? [value & 127] : [value & 127 | 128, ...signed(value >> 7)];
}

export const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
export const sized = (bytes) => join(unsigned(bytes.length), bytes);
export const vector = (items) => Buffer.concat([unsigned(items.length), ...items].map((item) => Buffer.from(item)));
export const constant = (value) => [OP['i32.const'], ...signed(value)];

export function functionType(signature) {
  const lists = signature.split(':').map((letters) => vector([...letters].map((letter) => [TYPE[letter]])));
  return join([0x60], ...lists);
}

class Reader {
  constructor(bytes) {
    this.bytes = bytes;
    this.at = 0;
  }

  get isDone() { return this.at === this.bytes.length; }

  byte() { return this.bytes[this.at++]; }

  take(size) { return this.bytes.subarray(this.at, this.at += size); }

  // Only the low 32 bits are right, which is enough to skip a longer number.
  number(isSigned = false) {
    let value = 0, shift = 0, byte;
    do {
      byte = this.byte();
      value |= (byte & 127) << shift;
      shift += 7;
    } while (byte & 128);
    return isSigned && byte & 64 && shift < 32 ? value | -1 << shift : value;
  }

  sized() { return this.take(this.number()); }

  list(read) { return Array.from({ length: this.number() }, read); }

  letters() { return this.list(() => LETTER[this.byte()]).join(''); }

  // Returns the opcode, its first immediate if that is a number, and all bytes.
  instruction() {
    const start = this.at, op = this.byte();
    let value;
    if (op === OP.br_table) {
      this.list(() => this.number());
    }
    if (op === 0x1c) { // select with types
      this.letters();
    } else if (op === 0x43 || op === 0x44) { // f32.const, f64.const
      this.take(op === 0x43 ? 4 : 8);
    } else if (op === OP.prefix) {
      const code = this.number();
      for (let i = code < 8 ? 0 : [8, 10, 12, 14].includes(code) ? 2 : 1; i > 0; i--) this.number();
    } else if (op === OP.call_indirect || (op >= OP['i32.load'] && op < OP['memory.size'])) {
      this.number();
      this.number();
    } else if ([OP.block, OP.loop, OP.if, OP.br, OP.br_if, OP.br_table, OP.call, OP['ref.null'], OP['ref.func']]
      .includes(op) || (op >= OP['local.get'] && op <= 0x42)) {
      value = this.number(op === OP['i32.const']);
    }
    return { op, value, bytes: this.bytes.subarray(start, this.at) };
  }

  // A constant expression is one instruction and `end`.
  expression() { return [this.instruction(), this.byte()][0]; }
}

// Returns a function's declarations of locals, as bytes, and its instructions.
export function readBody(bytes) {
  const reader = new Reader(bytes), instructions = [];
  reader.list(() => [reader.number(), reader.byte()]);
  const locals = bytes.subarray(0, reader.at);
  while (!reader.isDone) instructions.push(reader.instruction());
  return { locals, instructions };
}

function readImport(reader) {
  const module = reader.sized().toString(), name = reader.sized().toString();
  const kind = ['function', 'table', 'memory', 'global'][reader.byte()];
  const type = kind === 'memory' ? undefined : reader.number();
  if (kind === 'global') {
    reader.byte();
  } else if (kind !== 'function') {
    for (let bounds = 1 + reader.byte(); bounds > 0; bounds--) reader.number();
  }
  return { module, name, kind, type };
}

// Reads an Emscripten main module, which has one segment of elements and one of data.
export function readModule(bytes) {
  const file = new Reader(bytes.subarray(8)), sections = [];
  while (!file.isDone) sections[file.byte()] = new Reader(file.sized());
  const list = (id, read) => sections[id].list(() => read(sections[id]));
  const segment = (id, read) => list(id, (r) => [r.number(), r.expression(), read(r)][2])[0];
  return {
    types: list(1, (r) => [r.byte(), `${r.letters()}:${r.letters()}`][1]),
    imports: list(2, readImport),
    functions: list(3, (r) => r.number()),
    tables: list(4, (r) => r.take(3)),
    globals: list(6, (r) => [r.take(2), r.expression().value][1]),
    exports: list(7, (r) => ({ name: r.sized().toString(), isFunction: r.byte() === 0, index: r.number() })),
    start: sections[8].number(),
    elements: segment(9, (r) => r.list(() => r.number())),
    bodies: list(10, (r) => r.sized()),
    data: segment(11, (r) => r.sized()),
  };
}

// `sections` maps each id to its entries, which are encoded already.
export function writeModule(sections) {
  const encoded = Object.entries(sections).map(([id, entries]) => join([Number(id)], sized(vector(entries))));
  return join([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0], ...encoded);
}
