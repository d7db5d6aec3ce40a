// SPDX-License-Identifier: Apache-2.0
module.exports = {
  extends: 'solhint:recommended',
  rules: {
    'func-visibility': ['error', { ignoreConstructors: true }],
    'max-line-length': ['error', 100],
    // A vault's address commits to its code, so the code cannot change to save gas.
    'gas-custom-errors': 'off',
    'gas-increment-by-one': 'off',
    'gas-indexed-events': 'off',
    'gas-small-strings': 'off',
    'gas-strict-inequalities': 'off',
    // contract/compile takes one file, and finds its imports outside the source tree.
    'import-path-check': 'off',
    'one-contract-per-file': 'off',
    // Comments are sentences, without a tag for the author and for each parameter.
    'use-natspec': 'off',
  },
};
