// SPDX-License-Identifier: Apache-2.0
//
// The configuration for javascript.sh. It is CommonJS because only `require` follows NODE_PATH.
const js = require('@eslint/js');
const globals = require('globals');
const typescript = require('typescript-eslint');

const pages = ['abi/contract/applications/{kit,pages}/*', 'docs/site/*.js'];
const contracts = [
  '**/contract.js', 'abi/contract/applications/contracts/*', 'abi/contract/javascript/vtchain.js',
  'abi/contract/javascript/parts/*',
];

module.exports = [
  js.configs.recommended,
  ...typescript.configs.recommended.map((config) => ({ ...config, files: ['**/*.ts'] })),
  {
    rules: {
      eqeqeq: ['error', 'smart'],
      // The signature of a contract's method is one string.
      'max-len': ['error', { code: 120, ignorePattern: "^ *\\w+: '\\(.*',$" }],
      'prefer-const': ['error', { destructuring: 'all' }],
    },
  },
  { ignores: [...pages, ...contracts], languageOptions: { globals: globals.node } },
  { files: pages, languageOptions: { globals: { ...globals.browser, vtchain: 'readonly' } } },
  { files: contracts, languageOptions: { globals: { console: 'readonly', structuredClone: 'readonly' } } },
  // Only `var` declares a property of globalThis.
  { files: ['**/*.d.ts'], rules: { 'no-var': 'off' } },
  // It shows that a contract cannot catch the end of its gas.
  { files: ['abi/contract/javascript/tests/everything/*'], rules: { 'no-unreachable': 'off' } },
];
