// SPDX-License-Identifier: Apache-2.0
//
// node wast.mjs OUT_FOLDER FILE.wast... converts each file to a script for
// run_script. WABT_FOLDER names the folder with the npm package wabt, if any.
//
// Beyond the official commands, the project's own files use (gas N), which
// sets the budget, (assert_gas N) for the last command, (snapshot) and (reset).
import fs from "node:fs";
import path from "node:path";

import { assembler, word } from "./assemble.mjs";

const assemble = await assembler(process.env.WABT_FOLDER);

const SPECTEST = `(module
  (global (export "global_i32") i32 (i32.const 666))
  (global (export "global_i64") i64 (i64.const 666))
  (global (export "global_f32") f32 (f32.const 666.6))
  (global (export "global_f64") f64 (f64.const 666.6))
  (table (export "table") 10 20 funcref)
  (memory (export "memory") 1 2))`;

function endOfComment(source, start) {
    const marks = /\(;|;\)/g;
    let depth = 0;
    marks.lastIndex = start;
    do {
        depth += marks.exec(source)[0] === "(;" ? 1 : -1;
    } while (depth > 0);
    return marks.lastIndex;
}

// Parses S-expressions into arrays of tokens. Each array has a `line`. The
// source is read as Latin-1, so that one character is one byte.
function parse(source) {
    const token = /[ \t\r\n]+|;;[^\r\n]*|\(;|[()]|"(?:[^"\\]|\\.)*"|[^ \t\r\n()";]+/y;
    const open = [[]];
    let line = 1;
    while (token.lastIndex < source.length) {
        const start = token.lastIndex;
        const text = token.exec(source)?.[0];
        if (text === undefined || (text === ")" && open.length === 1)) {
            throw new Error(`line ${line}: syntax error`);
        } else if (text === "(;") {
            token.lastIndex = endOfComment(source, start);
        } else if (text === "(") {
            const list = Object.assign([], { line });
            open.at(-1).push(list);
            open.push(list);
        } else if (text === ")") {
            open.pop();
        } else if (!/^([ \t\r\n]|;;)/.test(text)) {
            open.at(-1).push(text);
        }
        line += source.slice(start, token.lastIndex).split("\n").length - 1;
    }
    return open[0];
}

function unparse(node) {
    return Array.isArray(node) ? `(${node.map(unparse).join(" ")})` : node;
}

function stringBytes(literal) {
    const simple = { n: "\n", r: "\r", t: "\t" };
    const escape = /\\(?:u\{(\w+)\}|([0-9a-fA-F]{2})|(.))/g;
    const text = literal.slice(1, -1).replace(escape, (_, point, hex, other) => {
        if (point) {
            const character = String.fromCodePoint(parseInt(point, 16));
            return Buffer.from(character).toString("latin1");
        }
        return hex ? String.fromCharCode(parseInt(hex, 16)) : simple[other] ?? other;
    });
    return Buffer.from(text, "latin1");
}

// The bits of the float nearest to a finite, unsigned literal, ties to even.
function nearestFloat(literal, fractionBits, bias) {
    const hex = literal.startsWith("0x");
    const [digits, power = "0"] = literal.toLowerCase().split(hex ? "p" : "e");
    const [whole, fraction = ""] = digits.split(".");
    const exponent = BigInt(Number(power) - fraction.length * (hex ? 4 : 1));
    const base = hex ? 2n : 10n;
    const top = BigInt(whole + fraction) * base ** (exponent > 0n ? exponent : 0n);
    const bottom = base ** (exponent < 0n ? -exponent : 0n);

    // Count in units of the smallest subnormal, then drop the excess digits.
    const units = top << (bias - 1n + fractionBits);
    const excess = BigInt((units / bottom).toString(2).length) - fractionBits - 1n;
    const shift = excess > 0n ? excess : 0n;
    const divisor = bottom << shift;
    const significand = units / divisor;
    const up = 2n * (units % divisor) + (significand & 1n) > divisor;
    return (shift << fractionBits) + significand + (up ? 1n : 0n);
}

function floatBits(literal, width) {
    const [fractionBits, bias] = width === 32 ? [23n, 127n] : [52n, 1023n];
    const infinity = (2n * bias + 1n) << fractionBits;
    if (literal === "inf") {
        return infinity;
    }
    if (literal.startsWith("nan")) {
        return infinity | (BigInt(literal.slice(4)) || 1n << (fractionBits - 1n));
    }
    return nearestFloat(literal, fractionBits, bias);
}

function value([kind, literal]) {
    if (kind === "ref.null") {
        return "0";
    }
    if (kind === "ref.func" || literal === undefined) {
        return "ref";
    }
    if (kind === "ref.extern") {
        return (BigInt(literal) + 1n).toString(16);
    }
    if (literal === "nan:canonical" || literal === "nan:arithmetic") {
        return literal;
    }
    const [, type, digits] = /^([if])(32|64)\.const$/.exec(kind);
    const width = Number(digits);
    const negative = literal.startsWith("-");
    const magnitude = literal.replace(/^[-+]|_/g, "");
    if (type === "i") {
        const number = negative ? -BigInt(magnitude) : BigInt(magnitude);
        return BigInt.asUintN(width, number).toString(16);
    }
    const sign = negative ? 1n << BigInt(width - 1) : 0n;
    return (sign | floatBits(magnitude, width)).toString(16);
}

class Script {
    lines = [];
    names = new Map();
    count = 0;
    current = 0;
    textOnly = 0;

    emit(node, ...words) {
        this.lines.push([node.line, ...words].join(" ") + "\n");
    }

    // Removes an optional module name from the front of the words.
    instance(words) {
        return words[0]?.[0] === "$" ? this.names.get(words.shift()) : this.current;
    }

    module(node, outcome) {
        const words = node.slice(1);
        const name = words[0]?.[0] === "$" ? words.shift() : undefined;
        const strings = () => Buffer.concat(words.slice(1).map(stringBytes));
        let bytes;
        if (words[0] === "binary") {
            bytes = strings();
        } else {
            const fields = words[0] === "quote" ? parse(strings().toString("latin1")) : words;
            const whole = fields[0]?.[0] === "module" ? fields[0] : ["module", ...fields];
            bytes = assemble(Buffer.from(unparse(whole), "latin1"));
        }
        this.emit(node, "module", word(bytes), outcome);
        if (outcome === "=") {
            this.current = this.count;
            this.names.set(name, this.count);
        }
        this.count++;
    }

    action(node, outcome) {
        const [kind, ...words] = node;
        if (kind === "module") {
            return this.module(node, outcome);
        }
        const instance = this.instance(words);
        const name = word(stringBytes(words.shift()));
        this.emit(node, kind, instance, name, ...words.map(value), outcome);
    }

    command(node) {
        const [kind, first, ...rest] = node;
        switch (kind) {
            case "module":
                return this.module(node, "=");
            case "register":
                return this.emit(node, kind, this.instance(rest), word(stringBytes(first)));
            case "invoke":
            case "get":
                return this.action(node, "! success");
            case "assert_return":
                return this.action(first, ["=", ...rest.map(value)].join(" "));
            case "assert_trap":
            case "assert_exhaustion":
            case "assert_unlinkable":
                return this.action(first, `! ${stringBytes(rest[0])}`);
            case "assert_malformed":
                // Malformed text tests an assembler; the engine reads binaries.
                if (first.includes("quote")) {
                    return this.textOnly++;
                }
                return this.module(first, "! invalid module");
            case "assert_invalid":
                return this.module(first, "! invalid module");
            case "gas":
                return this.emit(node, kind, first);
            case "assert_gas":
                return this.emit(node, "used", first);
            case "snapshot":
            case "reset":
                return this.emit(node, kind, this.current);
            default:
                throw new Error(`unknown command ${kind}`);
        }
    }
}

function convert(file) {
    const fields = /^(type|import|func|table|memory|global|export|start|elem|data)$/;
    const script = new Script();
    let nodes = parse(fs.readFileSync(file, "latin1"));
    if (fields.test(nodes[0]?.[0])) {
        nodes = [Object.assign(["module", ...nodes], { line: 1 })];
    }
    for (const node of [...parse(`${SPECTEST} (register "spectest")`), ...nodes]) {
        try {
            script.command(node);
        } catch (error) {
            script.emit(node, "unconverted");
            console.error(`${file}:${node.line}: ${error.message}`);
        }
    }
    return script;
}

const [folder, ...files] = process.argv.slice(2);
let textOnly = 0;
for (const file of files) {
    const script = convert(file);
    const name = path.basename(file, ".wast") + ".script";
    fs.writeFileSync(path.join(folder, name), script.lines.join(""));
    textOnly += script.textOnly;
}
if (textOnly > 0) {
    console.log(`${textOnly} assertions about malformed text do not apply to a binary decoder`);
}
