// SPDX-License-Identifier: Apache-2.0
import js from '@eslint/js';
import globals from 'globals';
import typescript from 'typescript-eslint';

export default [
  { ignores: ['dist', 'src/generated'] },
  js.configs.recommended,
  ...typescript.configs.recommended,
  { rules: { eqeqeq: 'error', 'max-len': ['error', 100] } },
  {
    // Only these two may use what browsers lack.
    files: ['src/**/*.ts'],
    ignores: ['src/node.ts', 'src/pkcs11.ts'],
    rules: {
      'no-restricted-imports': ['error', { patterns: ['node:*'] }],
      'no-restricted-globals': ['error', 'Buffer', 'process'],
    },
  },
  {
    files: ['tests/types.ts'],
    rules: { '@typescript-eslint/no-unused-expressions': 'off' },
  },
  { files: ['tests/*.js'], languageOptions: { globals: globals.node } },
];
