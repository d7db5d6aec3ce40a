// SPDX-License-Identifier: Apache-2.0
//
// node differential.mjs run|validate FIRST_SEED COUNT prints a script for
// run_script whose expected outcomes come from V8. Its line numbers are seeds.
//
// "run" calls the functions of random modules. "validate" damages random
// modules and asks whether they are still valid.
import { assembler, word } from "./assemble.mjs";
import { Random, generate } from "./generate.mjs";

const FUNCTIONS = 8;
const CALLS = 4;
const assemble = await assembler();

// V8's messages for traps. It does not tell all causes apart.
const TRAPS = [
    [/memory access out of bounds/, "! out of bounds memory access"],
    [/(divide|remainder) by zero/, "! integer divide by zero"],
    [/divide result unrepresentable/, "! integer overflow"],
    [/table index is out of bounds/, "! undefined element"],
    [/float unrepresentable|null function|signature mismatch/, "!"],
];

const hex = (value) => BigInt.asUintN(64, value).toString(16);

function outcome(call) {
    try {
        return `= ${hex(call())}`;
    } catch (error) {
        const trap = TRAPS.find(([pattern]) => pattern.test(error.message));
        if (!trap) {
            throw error;
        }
        return trap[1];
    }
}

function run(seed, number, emit) {
    const random = new Random(seed);
    const bytes = assemble(generate(random, FUNCTIONS));
    const instantiate = () => new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports;
    const invoke = (exports, name, ...values) => emit("invoke", number, word(name),
        ...values.map(hex), outcome(() => exports[name](...values)));
    const exports = instantiate();
    emit("gas", 2 ** 32);
    emit("module", word(bytes), "=");
    emit("snapshot", number);
    for (let i = 0; i < FUNCTIONS * CALLS; i++) {
        invoke(exports, `f${i % FUNCTIONS}`, random.integer(64));
    }
    invoke(exports, "state");

    // V8 has no gas, but both modes must run out of it at the same point.
    for (let i = 0; i < FUNCTIONS * CALLS; i++) {
        emit("gas", random.below(1500));
        emit("invoke", number, word(`f${i % FUNCTIONS}`), hex(random.integer(64)), "?");
    }
    emit("gas", 2 ** 32);
    emit("reset", number);
    invoke(instantiate(), "state");
}

// Swaps or removes whole instructions, which tests typing more than decoding.
function validate(seed, _, emit) {
    const random = new Random(seed);
    const tokens = generate(random, 2).split(/\s+/);
    const plain = /^([if](32|64)\.(?!const|load|store)\w+|drop|select|return|nop)$/;
    const places = tokens.map((_, i) => i).filter((i) => plain.test(tokens[i]));
    const extras = ["", "unreachable", "unreachable select", "drop", "return", "br 0",
        "ref.null func", "ref.is_null", "i32.const 0 br_table 0 1"];
    const mutant = [...tokens];
    mutant[random.pick(places)] = random.pick([...extras, tokens[random.pick(places)]]);
    const bytes = assemble(mutant.join(" "));
    emit("module", word(bytes), WebAssembly.validate(bytes) ? "=" : "! invalid module");
}

const [mode, first, count] = process.argv.slice(2);
for (let i = 0; i < Number(count); i++) {
    const seed = Number(first) + i;
    ({ run, validate })[mode](seed, i, (...words) => console.log([seed, ...words].join(" ")));
}
