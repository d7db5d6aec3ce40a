#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
//
// npm's Solidity compiler with the command line that forge expects.
const solc = require('solc');

console.log(process.argv.includes('--version')
  ? `solc, the solidity compiler commandline interface\nVersion: ${solc.version()}`
  : solc.compile(require('node:fs').readFileSync(0, 'utf8')));
