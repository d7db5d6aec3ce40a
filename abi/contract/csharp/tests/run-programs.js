// SPDX-License-Identifier: Apache-2.0
// usage: node run-programs.js OUT
// Runs each program of a module from "build --programs" and prints its output.
'use strict';
const crypto = require('crypto');
const fs = require('fs');

const [INPUT, RETURN, CONTEXT, HASH] = [0, 1, 7, 14];
const folder = process.argv[2];
const compiled = new WebAssembly.Module(fs.readFileSync(`${folder}/code`));

function run(name) {
  let answer = Buffer.from(JSON.stringify([name]));
  const ended = Symbol('ended');
  let output;
  const memory = () => Buffer.from(instance.exports.memory.buffer);
  const vt = {
    request(operation, start, length) {
      if (operation === INPUT) return answer.length;
      const request = JSON.parse(memory().toString('utf8', start, start + length));
      if (operation === CONTEXT || operation === HASH) {
        answer = Buffer.from(JSON.stringify(operation === CONTEXT
          ? ['self', null, 1, 1800000000000, 'test', 'token', '0']
          : crypto.createHash(request[0]).update(request[1], 'hex').digest('hex')));
        return answer.length;
      }
      output = operation === RETURN ? request[0] : `failed: ${request.join(': ')}\n`;
      throw ended;
    },
    answer: (start) => answer.copy(memory(), start),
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
