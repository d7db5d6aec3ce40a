// SPDX-License-Identifier: Apache-2.0
//
// Runs the programs of compare.sh on V8 and prints their output.
// Usage: node run.js MODULE PROGRAM...
"use strict";
const fs = require("fs");

const [INPUT, RETURN, FAIL] = [0, 1, 2];
const code = new WebAssembly.Module(fs.readFileSync(process.argv[2]));

class Ended {
    constructor(text) {
        this.text = text;
    }
}

function run(program) {
    const input = Buffer.from(JSON.stringify(["run", program]));
    const memory = () => Buffer.from(exports.memory.buffer);
    const request = (operation, start, length) => {
        const text = memory().toString("utf8", start, start + length);
        if (operation === INPUT) {
            return input.length;
        }
        throw new Ended(operation === RETURN ? JSON.parse(text)[0]
            : `${operation === FAIL ? "failed" : "unexpected request"}: ${text}\n`);
    };
    const answer = (start) => input.copy(memory(), start);
    const { exports } = new WebAssembly.Instance(code, { vt: { request, answer } });
    try {
        exports._initialize();
        exports.vt_call();
        return "no result\n";
    } catch (end) {
        return end instanceof Ended ? end.text : `${end.stack}\n`;
    }
}

for (const program of process.argv.slice(3)) {
    process.stdout.write(`== ${program}\n${run(program)}`);
}
