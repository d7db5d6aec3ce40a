// SPDX-License-Identifier: Apache-2.0
//
// node worst.mjs FOLDER writes the contracts that take most time for their gas.
// The start of a file's name tells worst.c how to measure it.
import fs from "node:fs";
import path from "node:path";

import { assembler } from "./assemble.mjs";
import { Random } from "./generate.mjs";

const assemble = await assembler();
const random = new Random(1);
const MAX_PAGES = 512;
const many = (count, make) => Array.from({ length: count }, (_, i) => make(i)).join("\n");
const write = (name, text) =>
    fs.writeFileSync(path.join(process.argv[2], `${name}.wasm`), assemble(`(module ${text})`));
const entry = (body) => `(func (export "vt_call") (local $a i32) (local $b i32) ${body})`;
const forever = (body, copies = 64) => `(loop ${many(copies, () => body)} (br 0))`;
// Sets $a to the next number of a sequence that no processor predicts.
const NEXT = `(local.tee $a (i32.add (i32.mul (local.get $a) (i32.const 1664525))
    (i32.const 1013904223)))`;

// Operands are subnormal or long. A result that can be an operand becomes one.
function numeric(name, type, result, arity) {
    const value = { i32: "0x7ffffff1", i64: "0x7ffffffffffffff1", f32: "1e-40", f64: "1e-310" };
    const second = /div|rem|mul/.test(name) ? "1" : value[type];
    const operation = `${arity === 2 ? "local.get 1" : ""} ${name.replace("_", ".")}`;
    const chains = type === result && !/sqrt/.test(name);
    const body = chains
        ? `local.get 0 ${many(64, () => operation)} local.set 2`
        : many(64, () => `local.get 0 ${operation} local.set 2`);
    write(`opcode-${name}`, `(func (export "vt_call") (local ${type} ${type} ${result})
        (local.set 0 (${type}.const ${value[type]})) (local.set 1 (${type}.const ${second}))
        (loop ${body} (br 0)))`);
}

function opcodes() {
    const header = fs.readFileSync(new URL("../opcodes.h", import.meta.url), "utf8");
    const lists = { COMPARE: 2, INTEGER: 2, DIVIDE: 2, FLOAT: 2, UNARY: 1, TRUNCATE: 1 };
    for (const [list, arity] of Object.entries(lists)) {
        const rows = header.split(`#define WASM_${list}_OPS`)[1].split("\n\n")[0];
        for (const [, name, type, third] of rows.matchAll(/X\(\w+, (\w+), \d+, (\w+), (\w+)/g)) {
            const types = { COMPARE: "i32", INTEGER: type, DIVIDE: type };
            const [from, to] = [type, types[list] ?? third].map((t) => t.replace("b", "f"));
            numeric(name, from, to, arity);
        }
    }
}

function control() {
    const top = (bits) => `(i32.shr_u ${NEXT} (i32.const ${32 - bits}))`;
    write("run-random-br_if", entry(forever(`(block (br_if 0 ${top(1)}) (local.set $b (local.get $a)))`)));
    write("run-random-br_table", entry(forever(
        `${"block ".repeat(16)} ${top(4)} br_table ${many(16, (i) => i)} ${"end br 0 ".repeat(15)} end`, 8)));
    write("run-random-call_indirect", `(table funcref (elem ${many(64, (i) => i)}))
        ${many(64, () => "(func)")} ${entry(forever(`(call_indirect ${top(6)})`))}`);
    write("run-deep-calls", `(func $f (param i32) (if (local.get 0)
        (then (call $f (i32.sub (local.get 0) (i32.const 1))))))
        ${entry(forever("(call $f (i32.const 8000))", 1))}`);
    write("run-many-locals", `(func $f (local ${"i64 ".repeat(16000)})) ${entry(forever("call $f", 1))}`);
}

// Cheap instructions in an order that is too long to predict. The short loops
// are about as much as a module gets without the surcharge for steps.
function unpredictable() {
    const unary = ["i32.extend8_s", "i32.extend16_s", "i32.eqz", "i32.clz", "i32.ctz",
        "i64.extend_i32_s i32.wrap_i64", "f32.reinterpret_i32 f32.neg i32.reinterpret_f32"];
    const binary = ["add", "sub", "mul", "and", "or", "xor", "shl", "shr_s", "shr_u", "rotl", "eq", "lt_u"];
    const operators = binary.flatMap((name) => [`local.get $b i32.${name}`, `i32.const 3 i32.${name}`]);
    const moves = ["local.tee $a", "local.tee $b", "i32.const 1 local.set $b", "drop i32.const 1",
        "drop local.get $b", "block end", "global.set 0 global.get 0", ...unary];
    const loop = (name, count, choices) => write(`interpreted-random-${name}-${count}`,
        `(global (mut i32) (i32.const 0))
        ${entry(`(loop local.get $a ${many(count, () => random.pick(choices))} local.set $a br 0)`)}`);
    for (const count of [400, 750, 1500, 200000]) {
        loop("unary", count, unary);
        loop("binary", count, operators);
        loop("moves", count, moves);
    }
}

// Every `stride` bytes hold the address of another such place, in one cycle.
function chase(name, bytes, stride) {
    const place = (number) => `(i32.add
        (i32.mul (i32.and ${number} (i32.const ${bytes / stride - 1})) (i32.const ${stride}))
        (i32.and (i32.mul ${number} (i32.const 64)) (i32.const ${stride - 1})))`;
    write(`run-chase-${name}`, `(memory ${Math.ceil(bytes / 65536)})
        (func (export "_initialize") (local $a i32) (local $b i32) (loop
            (i32.store ${place("(local.get $a)")} (block (result i32) (drop ${NEXT}) ${place("(local.get $a)")}))
            (br_if 0 (i32.lt_u (local.tee $b (i32.add (local.get $b) (i32.const 1)))
                (i32.const ${bytes / stride})))))
        ${entry(`(loop local.get $a ${"i32.load ".repeat(64)} local.set $a br 0)`)}`);
}

function memory() {
    for (const kib of [16, 256, 512, 1024, 4096, MAX_PAGES * 64]) {
        chase(`${kib}KiB`, kib * 1024, 64);
    }
    const pages = `(memory ${MAX_PAGES})`;
    const filled = `${pages} (func (export "_initialize")
        (memory.fill (i32.const 0) (i32.const 1) (i32.const ${MAX_PAGES * 65536})))`;
    const anywhere = `(i32.shr_u ${NEXT} (i32.const 7))`;
    const sweep = (access) => entry(`(loop ${access}
        (br_if 0 (i32.lt_u (local.tee $a (i32.add (local.get $a) (i32.const 4096)))
            (i32.const ${MAX_PAGES * 65536}))))`);
    write("run-random-stores", filled + entry(forever(`(i32.store8 ${anywhere} (i32.const 1))`)));
    write("run-random-fills", filled + entry(forever(`(memory.fill ${anywhere} (i32.const 1) (i32.const 1))`)));
    write("run-long-copies",
        filled + entry(forever("(memory.copy (i32.const 1) (i32.const 0) (i32.const 0x1000000))", 1)));
    write("cold-grow", `(memory 0) ${entry(`(memory.grow (i32.const ${MAX_PAGES})) drop
        (memory.fill (i32.const 0) (i32.const 1) (i32.const ${MAX_PAGES * 65536}))`)}`);
    write("cold-read-each-block", pages + sweep("(drop (i32.load (local.get $a)))"));
    write("cold-write-each-block", pages + sweep("(i32.store (local.get $a) (i32.const 1))"));
    // Each access spans two blocks, and reads them before it writes.
    write("cold-straddle-each-block", `(memory 0) ${entry(`(drop (memory.grow (i32.const ${MAX_PAGES})))
        (loop (i32.store offset=4094 (local.get $a) (i32.load offset=4094 (local.get $a)))
            (br_if 0 (i32.lt_u (local.tee $a (i32.add (local.get $a) (i32.const 8192)))
                (i32.const ${MAX_PAGES * 65536}))))`)}`);
    write("cold-full-snapshot", filled + entry(""));
    write("run-empty-call", entry(""));
    write("run-reset-memory", pages + entry(""));
    write("run-reset-globals", many(4096, () => "(global (mut i64) (i64.const 0))") + entry(""));
    write("run-reset-table", `(table 65536 funcref) ${entry("(table.set 0 (i32.const 0) (ref.null func))")}`);
    write("run-reset-segments", many(100000, () => '(data "")') + "(memory 0)" + entry("(data.drop 0)"));
}

function imports() {
    const wasi = (name, ...values) => `(import "wasi_snapshot_preview1" "${name}"
        (func (param ${"i32 ".repeat(values.length)}) (result i32))) (memory 2)
        (data (i32.const 8) "\\00\\01\\00\\00\\00\\00\\01\\00")
        ${entry(forever(`${values.map((value) => `i32.const ${value}`).join(" ")} call 0 drop`))}`;
    write("run-sched_yield", wasi("sched_yield"));
    write("run-random_get", wasi("random_get", 0, 65536));
    write("run-fd_write-blanks", wasi("fd_write", 1, 8, 1, 16));
    write("run-fd_write-vectors", wasi("fd_write", 1, 256, 4096, 16));
}

function loading() {
    const load = (name, text) => write(`load-${name}`, text + entry(""));
    load("empty", "");
    load("functions", many(65000, () => "(func)"));
    load("exports", many(4000, () => `(export "${random.below(2 ** 32)}" (func 0))`));
    load("imports", many(1024, () => '(import "wasi_snapshot_preview1" "sched_yield" (func (result i32)))'));
    load("locals", many(4, () => `(func (local ${"i32 ".repeat(16000)}))`));
    load("br_table", many(8, () => `(func (br_table ${"0 ".repeat(65000)} (i32.const 0)))`));
    load("nesting", many(16, () => `(func ${"block ".repeat(1000)} ${"end ".repeat(1000)})`));
    load("instructions", `(func (param i32) local.get 0
        ${many(500000, () => random.pick(["i32.clz", "i32.eqz", "i32.ctz", "nop"]))} drop)`);
    load("segments", `(memory 1) ${many(100000, () => '(data (i32.const 0) "a")')}`);
    load("tables", many(8, () => "(table 65536 funcref)"));
    load("sparse-data", `(memory ${MAX_PAGES}) ${many(8192, (i) => `(data (i32.const ${i * 4096}) "a")`)}`);
}

function images() {
    const bytes = 1024 * 65536;
    const runtime = (name, evaluation, call, rest = "") => write(name, `(memory 1024) ${rest}
        (func (export "malloc") (param i32) (result i32) (i32.const 8))
        (func (export "vt_cpython_evaluate") (param i32) (local $a i32) (local $b i32) ${evaluation})
        (func (export "vt_cpython_call") (local $a i32) ${call})`);
    const each = (name, step, end, body) => `(loop ${body} (br_if 0 (i32.lt_u
        (local.tee ${name} (i32.add (local.get ${name}) (i32.const ${step}))) (i32.const ${end}))))`;
    const fill = `(memory.fill (i32.const 0) (i32.const 1) (i32.const ${bytes}))`;
    const anywhere = `(i32.and (i32.mul ${NEXT} (i32.const 4099)) (i32.const ${bytes - 1}))`;
    runtime("cold-large-read-each-block", fill, each("$a", 4096, bytes, "(drop (i32.load (local.get $a)))"));
    runtime("cold-large-write-each-block", fill,
        each("$a", 4096, bytes, "(i32.store (local.get $a) (i32.const 1))"));
    runtime("cold-large-fill", fill, fill);
    runtime("run-large-random-stores", fill, forever(`(i32.store8 ${anywhere} (i32.const 1))`));
    runtime("load-large-image-runs", fill, "");
    // Words from a large vocabulary become short and far matches.
    runtime("load-large-image-far-matches", each("$b", 8, 4 << 20, `(i64.store (local.get $b) (i64.mul
        (i64.extend_i32_u (i32.shr_u ${NEXT} (i32.const 16))) (i64.const 0x9e3779b97f4a7c15)))`), "");
    runtime("load-large-data", "", "", `(data (i32.const 0) "${"a".repeat(8 << 20)}")`);
    runtime("load-large-segments", "", "", many(100000, () => '(data (i32.const 0) "a")'));
}

opcodes();
control();
unpredictable();
memory();
imports();
loading();
images();
