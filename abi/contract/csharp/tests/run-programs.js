// SPDX-License-Identifier: Apache-2.0
// usage: node run-programs.js OUT
// Runs each program of a module from "build --programs" and prints its output.
'use strict';
const fs = require('fs');

const [INPUT, RETURN] = [0, 1];
const folder = process.argv[2];
const compiled = new WebAssembly.Module(fs.readFileSync(`${folder}/code`));

function run(name) {
  const input = Buffer.from(JSON.stringify([name]));
  const ended = Symbol('ended');
  let output;
  const memory = () => Buffer.from(instance.exports.memory.buffer);
  const vt = {
    request(operation, start, length) {
      if (operation === INPUT) return input.length;
      const request = JSON.parse(memory().toString('utf8', start, start + length));
      output = operation === RETURN ? request[0] : `failed: ${request.join(': ')}\n`;
      throw ended;
    },
    answer: (start) => input.copy(memory(), start),
  };
  const instance = new WebAssembly.Instance(compiled, { vt });
  try {
    instance.exports._initialize();
    instance.exports.vt_call();
  } catch (error) {
    if (error !== ended) output = `trapped: ${error.stack}\n`;
  }
  return output;
}

for (const { name } of JSON.parse(fs.readFileSync(`${folder}/interface.json`)).methods) {
  process.stdout.write(`== ${name}\n${run(name)}`);
}
