// SPDX-License-Identifier: Apache-2.0
//
// node precompile_mcl.mjs mcl_c.js: prints the pairing library mcl as C.
//
// Its npm package holds only WebAssembly. This program initializes that for
// Ethereum's curve, and prints the resulting memory and the functions that
// precompile_mcl.h declares, with all that they can call. The numbers below
// belong to the version that fetch-precompiles pins.
import { readFileSync } from "node:fs";

import { prototype, readModule, Translation } from "./precompile_wasm.mjs";

const BN_SNARK1 = 4;
const COMPILED_TIME_VAR = 46;
const STATIC_END = 32000;
const STACK_END = 1080560;

/** Returns the static memory after initialization. @param {Uint8Array} wasm */
function initialize(wasm) {
  const memory = new WebAssembly.Memory({ initial: 17, maximum: 17 });
  const instance = new WebAssembly.Instance(new WebAssembly.Module(wasm), { env: { memory } });
  const mcl = /** @type {Record<string, Function>} */ (instance.exports);
  mcl.__wasm_call_ctors();
  if (mcl.mclBn_init(BN_SNARK1, COMPILED_TIME_VAR) !== 0) throw new Error("mclBn_init failed");
  // Every point of the curve is in G1, but not every point of the twist is in G2.
  mcl.mclBn_verifyOrderG1(0);
  mcl.mclBn_verifyOrderG2(1);
  if (new Uint8Array(memory.buffer, STACK_END).some(Boolean)) throw new Error("mcl has used its heap");
  return new Uint8Array(memory.buffer, 0, STATIC_END);
}

/**
 * Translates the roots and what they can call. A slot of the table counts as
 * used if its number is a word of the memory or a constant of such a function.
 * @param {import("./precompile_wasm.mjs").Module} module
 * @param {number[]} roots
 * @param {Uint8Array} image
 */
function translate(module, roots, image) {
  const slots = new Set(new Uint32Array(image.buffer, 0, image.length / 4));
  const wanted = new Set(roots);
  /** @type {Set<number>} */
  const types = new Set();
  const functions = [];
  for (const index of wanted) {
    const translation = new Translation(module, index);
    // precompile_field.h replaces a function by defining its name.
    functions.push(`#ifndef f${index}\n${translation.text}\n#endif`);
    translation.callees.forEach((callee) => wanted.add(callee));
    translation.indirectTypes.forEach((type) => types.add(type));
    translation.constants.forEach((value) => slots.add(value));
    for (const [slot, callee] of module.table) {
      if (slots.has(slot) && types.has(module.typeOf[callee])) wanted.add(callee);
    }
  }
  return { wanted, types, functions };
}

const source = readFileSync(process.argv[2], "utf8");
const wasm = Buffer.from(source.split("wasmBase64 = '")[1].split("'")[0], "base64");
const module = readModule(wasm);
const image = initialize(wasm);
const header = readFileSync(new URL("precompile_mcl.h", import.meta.url), "utf8");
const roots = [...module.exports].filter(([name]) => header.includes(` evm_${name}(`));
const { wanted, types, functions } = translate(module, roots.map(([, index]) => index), image);

/** @param {number} index */
const typeOf = (index) => module.types[module.typeOf[index]];

/** A statement that passes the parameters on. @param {number} index */
function forward(index) {
  const call = `f${index}(${["m", ...typeOf(index).params.map((_, i) => `v${i}`)].join(", ")});`;
  return typeOf(index).result ? `return ${call}` : `${call} return;`;
}

/** The function behind calls through the table. The slot is its last parameter. @param {number} type */
function dispatcher(type) {
  const { params, result } = module.types[type];
  const cases = [...module.table]
    .filter(([, index]) => wanted.has(index) && module.typeOf[index] === type)
    .map(([slot, index]) => `case ${slot}: ${forward(index)}\n`);
  return `FUNCTION ${prototype(`call${type}`, { params: [...params, "u32"], result })}\n` +
    `{\nswitch (v${params.length}) {\n${cases.join("")}}\nmcl_trap(m);\n}`;
}

console.log([
  "/* Made by precompile_mcl.mjs from mcl-wasm. evm.LICENSE has its license. */",
  '#include "precompile_field.h"',
  `const uint8_t evm_mcl_image[${image.length}] = {${image.join(",").replace(/(\d+,){32}/g, "$&\n")}};`,
  ...[...wanted].map((index) => `static ${prototype(`f${index}`, typeOf(index))};`),
  ...[...types].map(dispatcher),
  ...functions,
  ...roots.map(([name, index]) => `${prototype(`evm_${name}`, typeOf(index))}\n{\n${forward(index)}\n}`),
].join("\n"));
