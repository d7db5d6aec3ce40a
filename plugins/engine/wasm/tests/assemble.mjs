// SPDX-License-Identifier: Apache-2.0
//
// Turns the text format into binary modules, without validating them.
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import path from "node:path";

// Debian's wat2wasm reads the project's own tests. It is too old for some of
// the official ones, so those use the npm package in the folder `wabtFolder`.
export async function assembler(wabtFolder) {
    if (!wabtFolder) {
        return (text) =>
            execFileSync("wat2wasm", ["--no-check", "-", "--output=-"], {
                input: text,
                maxBuffer: 1 << 26,
            });
    }
    const require = createRequire(path.resolve(wabtFolder, "package.json"));
    const wabt = await require("wabt")();
    const features = {
        mutable_globals: true,
        sat_float_to_int: true,
        sign_extension: true,
        multi_value: true,
        bulk_memory: true,
        reference_types: true,
    };
    return (text) => {
        // The parser reads the whole underlying buffer, so it gets a copy.
        const module = wabt.parseWat("module", new Uint8Array(text), features);
        const bytes = Buffer.from(
            module.toBinary({ canonicalize_lebs: true }).buffer,
        );
        module.destroy();
        return bytes;
    };
}

// Bytes or a name as a word of a script for run_script.
export function word(bytes) {
    return "x" + Buffer.from(bytes).toString("hex");
}
