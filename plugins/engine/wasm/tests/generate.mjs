// SPDX-License-Identifier: Apache-2.0
//
// Generates random, valid and terminating modules in the text format. They aim
// at the translator: locals that change while copies are on the stack, branches
// that carry values, and operands that look like addresses or immediates.
const TYPES = ["i32", "i64", "f32", "f64"];
const LOCALS_PER_TYPE = 3;
const EDGES = [0n, 1n, 2n, -1n, 7n, 31n, 32n, 63n, 64n, 0x80n, 0xffffn, 0x7fffffffn,
    0x80000000n, -0x80000000n, -0x80000001n, 0xffffffffn, 1n << 32n, 1n << 63n];
const FLOATS = ["0", "-0", "1", "-1", "0.5", "-1.5", "2.5", "1e-40", "3e38", "inf", "-inf",
    "nan", "0x1p31", "-0x1p31", "0x1p32", "0x1p63", "-0x1p63", "0x1p64", "-2147483648.9"];
const words = (text) => text.split(" ");
const isFloat = (type) => type[0] === "f";

// A small generator with 32 bits of state, so that a seed names a module.
export class Random {
    constructor(seed) {
        this.state = Math.imul(seed, 0x9e3779b1) | 1;
    }

    below(bound) {
        this.state ^= this.state << 13;
        this.state ^= this.state >>> 17;
        this.state ^= this.state << 5;
        return (this.state >>> 0) % bound;
    }

    pick(list) {
        return list[this.below(list.length)];
    }

    list(most, make) {
        return Array.from({ length: this.below(most + 1) }, make);
    }

    integer(width) {
        const any = (BigInt(this.below(2 ** 32)) << 32n) | BigInt(this.below(2 ** 32));
        return BigInt.asIntN(width, this.pick([any, any & 0xffn, this.pick(EDGES)]));
    }
}

// V8 may produce any NaN, so a float is canonicalised before its bits show.
const HELPERS = ["f32", "f64"].map((t) => `(func $canonical_${t} (param ${t}) (result ${t})
    (select (local.get 0) (${t}.const nan) (${t}.eq (local.get 0) (local.get 0))))`).join("\n");
const canonical = (type) => (isFloat(type) ? `call $canonical_${type}` : "");

function bitsOf(type) {
    const bits = isFloat(type) ? `${canonical(type)} i${type.slice(1)}.reinterpret_${type}` : "";
    return `${bits} ${type.endsWith("32") ? "i64.extend_i32_u" : ""}`;
}

class Body {
    constructor(random, callees, results) {
        this.r = random;
        this.callees = callees;
        this.labels = [results]; // what a branch carries; null for a loop
        this.budget = 90;
    }

    local(type) {
        return `$${type}_${this.r.below(LOCALS_PER_TYPE)}`;
    }

    constant(type) {
        const r = this.r;
        const value = isFloat(type) ? r.pick([r.pick(FLOATS), r.below(2000) / 8 - 100])
            : r.integer(Number(type.slice(1)));
        return `${type}.const ${value}`;
    }

    values(types) {
        return types.map((type) => this.value(type)).join(" ");
    }

    // Rarely, an operand is left unguarded, so that it may trap.
    guard(text) {
        return this.r.below(40) === 0 ? "" : text;
    }

    address() {
        const small = () => `${this.value("i32")} ${this.guard("i32.const 0x7ff i32.and")}`;
        return this.r.pick([
            small,
            () => `${small()} ${small()} i32.add`,
            () => `${small()} i32.const ${this.r.below(64)} i32.add`,
            () => `${small()} local.tee ${this.local("i32")} i32.const 9 i32.add`,
            () => `${small()} i32.const -8 i32.add i32.const 8 i32.add`,
            () => `i32.const ${this.r.pick([0, 1021, 2047, 60000])}`,
        ])();
    }

    access(type, verb) {
        const widths = { i32: ["", 8, 16], i64: ["", 8, 16, 32] }[type] ?? [""];
        const width = this.r.pick(widths);
        const sign = width && verb === "load" ? this.r.pick(["_s", "_u"]) : "";
        return `${type}.${verb}${width}${sign} offset=${this.r.pick([0, 0, 3, 1000])}`;
    }

    unary(type) {
        const r = this.r;
        const [other, float] = [r.pick(["i32", "i64"]), r.pick(["f32", "f64"])];
        const sign = r.pick(["s", "u"]);
        const twin = (isFloat(type) ? "i" : "f") + type.slice(1);
        const [from, op] = r.pick([
            [twin, `${canonical(twin)} ${type}.reinterpret_${twin}`],
            { i32: ["i64", "i32.wrap_i64"], i64: ["i32", `i64.extend_i32_${sign}`],
              f32: ["f64", "f32.demote_f64"], f64: ["f32", "f64.promote_f32"] }[type],
            ...(isFloat(type) ? [
                [type, `${type}.${r.pick(words("abs neg ceil floor trunc nearest sqrt"))}`],
                [other, `${type}.convert_${other}_${sign}`],
            ] : [
                [type, `${type}.${r.pick(words("clz ctz popcnt extend8_s extend16_s"))}`],
                [float, `${type}.trunc${r.below(8) ? "_sat" : ""}_${float}_${sign}`],
            ]),
        ]);
        return `${this.value(from)} ${op}`;
    }

    binary(type) {
        const op = this.r.pick(words(isFloat(type) ? "add sub mul div min max copysign"
            : "add add add sub mul and or xor xor shl shr_s shr_u rotl rotr div_s div_u rem_s rem_u"));
        const divisor = /^(div|rem)_/.test(op) ? this.guard(`${type}.const 1 ${type}.or`) : "";
        const sign = op === "copysign" ? canonical(type) : "";
        const right = this.r.below(3) ? this.value(type) : this.constant(type);
        return `${this.value(type)} ${right} ${divisor} ${sign} ${type}.${op}`;
    }

    condition() {
        const type = this.r.pick(["i32", "i32", "i64", ...TYPES]);
        const op = this.r.pick(words(isFloat(type) ? "eq ne lt gt le ge"
            : "eqz eq ne lt_s lt_u gt_s gt_u le_s le_u ge_s ge_u"));
        const compare = `${this.values(op === "eqz" ? [type] : [type, type])} ${type}.${op}`;
        return this.r.pick([compare, compare, `${compare} i32.eqz`, this.value("i32")]);
    }

    value(type) {
        const r = this.r;
        if (this.budget-- <= 0 || r.below(3) === 0) {
            return r.below(4) ? `local.get ${this.local(type)}` : this.constant(type);
        }
        return r.pick([
            () => this.binary(type),
            () => this.binary(type),
            () => this.binary(type),
            () => this.unary(type),
            () => (type === "i32" ? this.condition() : `global.get $${type}`),
            () => `${this.value(type)} local.tee ${this.local(type)}`,
            () => `${this.value(type)} ${this.statement()}`,
            () => `${this.address()} ${this.access(type, "load")}`,
            () => `${this.values([type, type])} ${this.condition()} select`,
            () => this.block([type]),
            () => this.tall(type),
        ])();
    }

    // Piles up more operands than the translator keeps away from their slots.
    tall(type) {
        const pile = this.r.list(12, () => `local.get ${this.local(type)}`);
        const fold = `${type}.${isFloat(type) ? "add" : "sub"} `.repeat(pile.length);
        return `${pile.join(" ")} ${this.statement()} ${this.value(type)} ${fold}`;
    }

    consume(types) {
        const sink = (type) => this.r.pick([`local.set ${this.local(type)}`,
            `${bitsOf(type)} call $mix`, `global.set $${type}`, "drop"]);
        return [...types].reverse().map(sink).join(" ");
    }

    statements() {
        return this.r.list(3, () => this.statement()).join("\n");
    }

    block(results) {
        const kind = this.r.pick(["block", "block", "if", "if", "loop"]);
        const params = this.r.below(4) ? [] : this.r.list(2, () => this.r.pick(TYPES));
        const head = `${this.values(params)} ${kind === "if" ? this.condition() : ""}
            ${kind} (param ${params.join(" ")}) (result ${results.join(" ")})`;
        const again = () => `${this.values(params)} call $fuel br_if 0 ${this.consume(params)}`;
        const arm = () => `${this.consume(params)} ${this.statements()}
            ${kind === "loop" ? again() : ""} ${this.values(results)}
            ${this.r.below(5) ? "" : this.jump()}`;
        this.labels.unshift(kind === "loop" ? null : results);
        const needsElse = kind === "if" && params.length + results.length + this.r.below(2) > 0;
        const text = `${head} ${arm()} ${needsElse ? `else ${arm()}` : ""} end`;
        this.labels.shift();
        return text;
    }

    // The depths of the labels that lead forwards.
    exits() {
        return this.labels.map((_, depth) => depth).filter((depth) => this.labels[depth]);
    }

    jump() {
        const depth = this.r.pick(this.exits());
        const types = this.labels[depth];
        const alike = this.exits().filter((other) => `${this.labels[other]}` === `${types}`);
        const table = this.r.list(4, () => this.r.pick(alike)).join(" ");
        return this.r.pick([
            () => `${this.values(types)} br ${depth}`,
            () => `${this.values(types)} ${this.value("i32")} br_table ${table} ${depth}`,
            () => `${this.values(this.labels.at(-1))} return`,
        ])();
    }

    call() {
        if (this.callees.length === 0) {
            return "nop";
        }
        const index = this.r.below(this.callees.length);
        const { params, results } = this.callees[index];
        const slot = this.guard(`i32.const ${index}`) || `i32.const ${this.r.below(20)}`;
        const how = this.r.below(2) ? `call $f${index}` : `${slot} call_indirect (type $t${index})`;
        return `${this.values(params)} ${how} ${this.consume(results)}`;
    }

    statement() {
        const r = this.r;
        const type = r.pick(["i32", ...TYPES]);
        const results = r.list(3, () => r.pick(TYPES));
        const depth = r.pick(this.exits());
        if (this.budget-- <= 0) {
            return `${this.constant(type)} local.set ${this.local(type)}`;
        }
        return r.pick([
            () => `${this.value(type)} local.set ${this.local(type)}`,
            () => `${this.value(type)} ${this.consume([type])}`,
            () => `${this.address()} ${this.value(type)} ${canonical(type)}
                ${this.access(type, "store")}`,
            () => `${this.block(results)} ${this.consume(results)}`,
            () => `${this.values(this.labels[depth])} ${this.condition()} br_if ${depth}
                ${this.consume(this.labels[depth])}`,
            () => this.call(),
            () => `${this.address()} ${this.address()} i32.const ${r.below(1500)}
                memory.${r.pick(["copy", "fill"])}`,
        ])();
    }
}

function func(random, signatures, index) {
    const { params, results } = signatures[index];
    const body = new Body(random, signatures.slice(0, index), results);
    const locals = TYPES.flatMap((type) =>
        Array.from({ length: LOCALS_PER_TYPE }, (_, i) => [`$${type}_${i}`, type]));
    const from = (type) => params.indexOf(type);
    const fill = ([name, type], i) => (i % LOCALS_PER_TYPE === 0 ? ""
        : `${from(type) >= 0 && i % 2 ? `local.get ${from(type)}` : body.constant(type)} local.set ${name}`);
    return `(func $f${index} (param ${params.join(" ")}) (result ${results.join(" ")})
        ${locals.map(([name, type]) => `(local ${name} ${type})`).join(" ")}
        ${locals.map(fill).join(" ")}
        ${body.statement()} ${body.statements()} ${body.statements()}
        ${locals.map(([name, type]) => `local.get ${name} ${bitsOf(type)} call $mix`).join("\n")}
        ${body.values(results)})
    (func (export "f${index}") (param i64) (result i64)
        (global.set $fuel (i32.const 40))
        ${params.map((type) => `local.get 0 ${FROM_I64[type]}`).join(" ")} call $f${index}
        ${[...results].reverse().map((type) => `${bitsOf(type)} call $mix`).join(" ")}
        global.get $hash)`;
}

const FROM_I64 = { i32: "i32.wrap_i64", i64: "", f32: "f32.convert_i64_s", f64: "f64.reinterpret_i64" };

// The exports f0, f1, ... take an i64 and return a hash of what they computed.
// The export "state" returns a hash of the globals and the memory in use.
export function generate(random, functionCount) {
    const types = (most) => random.list(most, () => random.pick(TYPES));
    const signatures = Array.from({ length: functionCount }, () => ({ params: types(5), results: types(3) }));
    return `(module (memory 1 1) (table 24 funcref)
    (elem (i32.const 0) ${signatures.map((_, i) => `$f${i}`).join(" ")})
    ${signatures.map(({ params, results }, i) =>
        `(type $t${i} (func (param ${params.join(" ")}) (result ${results.join(" ")})))`).join("\n")}
    ${TYPES.map((type) => `(global $${type} (mut ${type}) (${type}.const 3))`).join("\n")}
    (global $fuel (mut i32) (i32.const 0)) (global $hash (mut i64) (i64.const 0))
    ${HELPERS}
    (func $fuel (result i32)
        (global.set $fuel (i32.sub (global.get $fuel) (i32.const 1)))
        (i32.and (i32.gt_s (global.get $fuel) (i32.const 0))
                 (i32.ne (i32.and (global.get $fuel) (i32.const 3)) (i32.const 0))))
    (func $mix (param i64)
        (global.set $hash (i64.mul (i64.const 0x9e3779b97f4a7c15)
            (i64.add (local.get 0) (i64.rotl (global.get $hash) (i64.const 23))))))
    (func (export "state") (result i64) (local i32)
        (loop (call $mix (i64.load (local.get 0)))
            (br_if 0 (i32.lt_u (local.tee 0 (i32.add (local.get 0) (i32.const 8))) (i32.const 65536))))
        ${TYPES.map((type) => `global.get $${type} ${bitsOf(type)} call $mix`).join(" ")}
        global.get $hash)
    ${signatures.map((_, i) => func(random, signatures, i)).join("\n")})`;
}
