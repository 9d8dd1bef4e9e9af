// Rules of `make lint`.
import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  { files: ['**/*.js'], languageOptions: { sourceType: 'script', globals: globals.browser } },
  // Node scripts hand functions to a browser.
  { files: ['**/*.mjs'], languageOptions: { globals: { ...globals.nodeBuiltin, ...globals.browser } } },
  // tools/two-parts.mjs joins these files, so they use each other's names. TypeScript checks those.
  { files: ['page/split/*.js'], rules: { 'no-undef': 'off', 'no-unused-vars': ['error', { vars: 'local' }] } },
];
