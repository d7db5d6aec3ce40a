// SPDX-License-Identifier: Apache-2.0
import js from '@eslint/js';
import globals from 'globals';
import typescript from 'typescript-eslint';

const MARKUP = '/^(dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML)$/';

export default [
  js.configs.recommended,
  ...typescript.configs.recommended,
  { rules: { eqeqeq: 'error', 'max-len': ['error', 100] } },
  { files: ['**/*.js'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
  {
    ignores: ['tests/**'],
    rules: {
      'no-restricted-syntax': ['error', {
        selector: `:matches(Identifier, JSXIdentifier)[name=${MARKUP}]`,
        message: 'Render text as text.',
      }],
    },
  },
];
