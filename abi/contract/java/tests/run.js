// SPDX-License-Identifier: Apache-2.0
//
// Runs the programs of compare.sh on V8 and prints their output.
// Usage: node run.js MODULE PROGRAM...
//    or: node run.js --scenario OUTPUT, which turns such output into a test file.
"use strict";
const crypto = require("crypto");
const fs = require("fs");

const [INPUT, RETURN, FAIL, HASH] = [0, 1, 2, 14];

class Ended {
    constructor(text) {
        this.text = text;
    }
}

function run(code, program) {
    let reply = Buffer.from(JSON.stringify(["run", program]));
    const memory = () => Buffer.from(exports.memory.buffer);
    const request = (operation, start, length) => {
        const text = memory().toString("utf8", start, start + length);
        if (operation === INPUT) {
            return reply.length;
        }
        if (operation === HASH) {
            const hash = crypto.createHash("sha256").update(JSON.parse(text)[1], "hex");
            reply = Buffer.from(JSON.stringify(hash.digest("hex")));
            return reply.length;
        }
        throw new Ended(operation === RETURN ? JSON.parse(text)[0]
            : `${operation === FAIL ? "failed" : "unexpected request"}: ${text}\n`);
    };
    const answer = (start) => reply.copy(memory(), start);
    const { exports } = new WebAssembly.Instance(code, { vt: { request, answer } });
    try {
        exports._initialize();
        exports.vt_call();
        return "no result\n";
    } catch (end) {
        return end instanceof Ended ? end.text : `${end.stack}\n`;
    }
}

function scenario(output) {
    const parts = output.split(/^== (\w+)\n/m);
    let text = "deploy programs\n";
    for (let i = 1; i < parts.length; i += 2) {
        text += `test ${parts[i]}\n`
            + `ask programs run ${parts[i]} => ${JSON.stringify(parts[i + 1])}\n`;
    }
    return text;
}

const [first, ...rest] = process.argv.slice(2);
if (first === "--scenario") {
    process.stdout.write(scenario(fs.readFileSync(rest[0], "utf8")));
} else {
    const code = new WebAssembly.Module(fs.readFileSync(first));
    for (const program of rest) {
        process.stdout.write(`== ${program}\n${run(code, program)}`);
    }
}
