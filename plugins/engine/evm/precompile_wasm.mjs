// SPDX-License-Identifier: Apache-2.0
//
// Reads a WebAssembly module and prints its functions as C, for
// precompile_mcl.mjs. It knows the integer instructions that mcl uses, and
// throws on any other. The C relies on the macros of precompile_wasm.h.

/** @typedef {"u32" | "u64"} Kind */
/** @typedef {{params: Kind[], result: Kind | undefined}} Signature */
/**
 * @typedef {object} Module
 * @property {Signature[]} types
 * @property {number[]} typeOf the type of each function
 * @property {Uint8Array[]} bodies
 * @property {Map<number, number>} table from slots to functions
 * @property {Map<string, number>} exports
 */
/** @typedef {{label: number, depth: number, result: Kind | undefined, op: number}} Block */

class Reader {
  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = bytes;
    this.at = 0;
  }

  byte() {
    return this.bytes[this.at++];
  }

  /** @param {boolean} isSigned */
  leb(isSigned) {
    let value = 0n;
    for (let bits = 0; ; ) {
      const byte = this.byte();
      value |= BigInt(byte & 0x7f) << BigInt(bits);
      bits += 7;
      if (byte < 0x80) return isSigned ? BigInt.asIntN(bits, value) : value;
    }
  }

  number() {
    return Number(this.leb(false));
  }

  sized() {
    const length = this.number();
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }

  /** @template T @param {() => T} read */
  list(read) {
    return Array.from({ length: this.number() }, read);
  }

  /** @returns {Kind} */
  kind() {
    const code = this.byte();
    if (code !== 0x7f && code !== 0x7e) throw new Error(`type ${code} is not an integer`);
    return code === 0x7f ? "u32" : "u64";
  }
}

/** @param {Uint8Array} bytes @returns {Module} */
export function readModule(bytes) {
  const file = new Reader(bytes.subarray(8));
  /** @type {Module} */
  const module = { types: [], typeOf: [], bodies: [], table: new Map(), exports: new Map() };
  while (file.at < file.bytes.length) {
    const id = file.byte();
    const r = new Reader(file.sized());
    if (id === 1) {
      module.types = r.list(() => {
        r.byte();
        return { params: r.list(() => r.kind()), result: r.list(() => r.kind())[0] };
      });
    } else if (id === 3) {
      module.typeOf = r.list(() => r.number());
    } else if (id === 7) {
      r.list(() => module.exports.set(Buffer.from(r.sized()).toString(), (r.byte(), r.number())));
    } else if (id === 9) {
      // One segment, which fills the table from slot 1.
      r.at = 5;
      r.list(() => module.table.set(module.table.size + 1, r.number()));
    } else if (id === 10) {
      module.bodies = r.list(() => r.sized());
    }
  }
  return module;
}

// In these templates, $a and $b are the operands, and $A and $B are the same as signed numbers.
const COMPARISONS = ["$a == 0", "$a == $b", "$a != $b", "$A < $B", "$a < $b", "$A > $B", "$a > $b",
  "$A <= $B", "$a <= $b", "$A >= $B", "$a >= $b"];
const ARITHMETIC = ["CLZ$n($a)", "CTZ$n($a)", "", "$a + $b", "$a - $b", "$a * $b", "", "$a / DIVISOR($b)",
  "", "$a % DIVISOR($b)", "$a & $b", "$a | $b", "$a ^ $b", "$a << $b % $n", "$A >> $b % $n", "$a >> $b % $n",
  "$a << $b % $n | $a >> -$b % $n"];

/** @type {Map<number, [Kind, string]>} */
const OPERATORS = new Map([[0xa7, ["u32", "$a"]], [0xac, ["u64", "$A"]], [0xad, ["u64", "$a"]],
  [0xc0, ["u32", "(int8_t)$a"]]]);
COMPARISONS.forEach((text, i) => OPERATORS.set(0x45 + i, ["u32", text]).set(0x50 + i, ["u32", text]));
ARITHMETIC.forEach((text, i) => text && OPERATORS.set(0x67 + i, ["u32", text]).set(0x79 + i, ["u64", text]));

/** @type {Map<number, [Kind, string]>} */
const LOADS = new Map([[0x28, ["u32", "load32"]], [0x29, ["u64", "load64"]], [0x2c, ["u32", "(int8_t)*"]],
  [0x2d, ["u32", "*"]], [0x34, ["u64", "(int32_t)load32"]], [0x35, ["u64", "load32"]]]);
const STORES = new Map([[0x36, 32], [0x37, 64], [0x3a, 8], [0x3b, 16], [0x3e, 32]]);

const [BLOCK, LOOP, IF, ELSE, END, CONSTANT] = [0x02, 0x03, 0x04, 0x05, 0x0b, 0x41];

/** @param {string} name @param {Signature} type */
export function prototype(name, type) {
  const params = type.params.map((kind, i) => `, ${kind} v${i}`).join("");
  return `${type.result ?? "void"} ${name}(struct mcl *m${params})`;
}

/** One function as C. Each place of the operand stack becomes a variable. */
export class Translation {
  /** @param {Module} module @param {number} index */
  constructor(module, index) {
    const type = module.types[module.typeOf[index]];
    const r = new Reader(module.bodies[index]);
    this.module = module;
    this.r = r;
    this.locals = type.params.concat(...r.list(() => Array(r.number()).fill(r.kind())));
    /** The functions that it calls by number. @type {Set<number>} */
    this.callees = new Set();
    /** The types of its calls through the table. @type {Set<number>} */
    this.indirectTypes = new Set();
    /** Its constants that may be slots of the table. @type {Set<number>} */
    this.constants = new Set();
    /** @type {Set<string>} */
    this.places = new Set();
    /** @type {string[]} */
    this.stack = [];
    /** @type {string[]} */
    this.lines = [];
    /** @type {Block[]} */
    this.blocks = [{ label: 0, depth: 0, result: type.result, op: BLOCK }];
    this.isReachable = true;
    while (this.blocks.length > 0) this.instruction(r.byte());
    this.text = [
      `FUNCTION ${prototype(`f${index}`, type)}\n{`,
      ...this.locals.map((kind, i) => `${kind} v${i} = 0;`).slice(type.params.length),
      ...[...this.places].map((name) => `${name.slice(0, 3)} ${name};`),
      ...this.lines,
      `return ${this.stack[0] ?? ""};\n}`,
    ].join("\n");
  }

  /** @param {string} line */
  emit(line) {
    this.lines.push(`${line};`);
  }

  /** @param {Kind} kind @param {number} depth */
  place(kind, depth) {
    this.places.add(`${kind}_${depth}`);
    return `${kind}_${depth}`;
  }

  /** @param {Kind} kind @param {string} value */
  push(kind, value) {
    const name = this.place(kind, this.stack.length);
    this.stack.push(name);
    this.emit(`${name} = ${value}`);
  }

  pop() {
    const name = this.stack.pop();
    if (name === undefined) throw new Error("the operand stack is empty");
    return name;
  }

  /** @param {string} line a statement that control does not pass */
  leave(line) {
    this.emit(line);
    this.isReachable = false;
  }

  /** @param {number} outward */
  branch(outward) {
    const { label, depth, result, op } = this.blocks[this.blocks.length - 1 - outward];
    const move = result && op !== LOOP ? `${this.place(result, depth)} = ${this.stack.at(-1)}; ` : "";
    return `{ ${move}goto b${label}; }`;
  }

  /** @param {number} op */
  open(op) {
    const label = this.r.at;
    const result = this.r.bytes[label] === 0x40 ? void this.r.byte() : this.r.kind();
    if (op === IF) this.emit(`if (!${this.pop()}) goto e${label}`);
    if (op === LOOP) this.emit(`b${label}:`);
    this.blocks.push({ label, depth: this.stack.length, result, op });
  }

  /** @param {number} op */
  close(op) {
    const block = this.blocks[this.blocks.length - 1];
    if (op === ELSE) this.emit(`goto b${block.label}`);
    if (block.op === IF) this.emit(`e${block.label}:`);
    this.stack.length = block.depth;
    this.isReachable = true;
    if (op === ELSE) {
      block.op = BLOCK;
      return;
    }
    if (block.op !== LOOP) this.emit(`b${block.label}:`);
    if (block.result) this.stack.push(this.place(block.result, block.depth));
    this.blocks.pop();
  }

  /** @param {string} name @param {number} typeIndex @param {string[]} last */
  call(name, typeIndex, last) {
    const { params, result } = this.module.types[typeIndex];
    const text = `${name}(${["m", ...this.stack.splice(this.stack.length - params.length), ...last].join(", ")})`;
    if (result) this.push(result, text);
    else this.emit(text);
  }

  address() {
    this.r.number();
    return `(AT(${this.pop()}, ${this.r.number()}))`;
  }

  /** Handles loads, stores and operators. @param {number} op */
  compute(op) {
    const load = LOADS.get(op);
    const operator = OPERATORS.get(op);
    if (load) {
      this.push(load[0], load[1] + this.address());
    } else if (STORES.has(op)) {
      const value = this.pop();
      this.emit(`store${STORES.get(op)}(${this.address()}, ${value})`);
    } else if (operator) {
      const b = /\$b/i.test(operator[1]) ? this.pop() : "";
      const a = this.pop();
      const n = a.slice(1, 3);
      /** @type {Record<string, string>} */
      const parts = { $a: a, $b: b, $A: `(int${n}_t)${a}`, $B: `(int${n}_t)${b}`, $n: n };
      this.push(operator[0], operator[1].replace(/\$./g, (key) => parts[key]));
    } else {
      throw new Error(`the opcode ${op} is unknown`);
    }
  }

  /** Handles memory.copy and memory.fill. */
  bulk() {
    const op = this.r.number();
    if (op !== 10 && op !== 11) throw new Error(`the bulk opcode ${op} is unknown`);
    this.r.at += op === 10 ? 2 : 1;
    this.emit(`${op === 10 ? "COPY" : "FILL"}(${this.stack.splice(-3).join(", ")})`);
  }

  /** Handles constants and variables. The only global is the stack pointer. @param {number} op */
  variable(op) {
    const { r } = this;
    if (op >= CONSTANT) {
      const value = BigInt.asUintN(op === CONSTANT ? 32 : 64, r.leb(true));
      // A constant that an operator consumes at once is a number, not a function.
      if (op === CONSTANT && !OPERATORS.has(r.bytes[r.at])) this.constants.add(Number(value));
      return this.push(op === CONSTANT ? "u32" : "u64", `${value}u`);
    }
    const i = r.number();
    if (op === 0x20) return this.push(this.locals[i], `v${i}`);
    if (op <= 0x22) return this.emit(`v${i} = ${op === 0x21 ? this.pop() : this.stack.at(-1)}`);
    if (i !== 0) throw new Error(`the global ${i} is used`);
    return op === 0x23 ? this.push("u32", "m->stack") : this.emit(`SET_STACK(${this.pop()})`);
  }

  /** @param {number} op */
  instruction(op) {
    const { r } = this;
    if (op === ELSE || op === END) return this.close(op);
    if (!this.isReachable && op !== 0x00) throw new Error("there is dead code");
    switch (op) {
      case 0x00: return this.leave("mcl_trap(m)");
      case BLOCK: case LOOP: case IF: return this.open(op);
      case 0x0c: return this.leave(this.branch(r.number()));
      case 0x0d: return this.emit(`if (${this.pop()}) ${this.branch(r.number())}`);
      case 0x0e: {
        const value = this.pop();
        const cases = r.list(() => r.number()).map((outward, i) => `case ${i}: ${this.branch(outward)}`);
        return this.leave(`switch (${value}) { ${cases.join(" ")} default: ${this.branch(r.number())} }`);
      }
      case 0x0f: return this.leave(this.branch(this.blocks.length - 1));
      case 0x10: {
        const index = r.number();
        this.callees.add(index);
        return this.call(`f${index}`, this.module.typeOf[index], []);
      }
      case 0x11: {
        const type = r.number();
        r.number();
        this.indirectTypes.add(type);
        return this.call(`call${type}`, type, [this.pop()]);
      }
      case 0x1a: return void this.pop();
      case 0x1b: {
        const [condition, other] = [this.pop(), this.pop()];
        return this.emit(`${this.stack.at(-1)} = ${condition} ? ${this.stack.at(-1)} : ${other}`);
      }
      case 0x20: case 0x21: case 0x22: case 0x23: case 0x24: case CONSTANT: case 0x42: return this.variable(op);
      case 0x3f: case 0x40:
        // Only sums of many points use the heap, so memory.size and memory.grow trap.
        r.number();
        if (op === 0x40) this.pop();
        return this.push("u32", "(mcl_trap(m), 0)");
      case 0xfc: return this.bulk();
      default: return this.compute(op);
    }
  }
}
