import js from '@eslint/js';
import globals from 'globals';

const webConsole = ['**/src/main/resources/**/*.js'];

export default [
  js.configs.recommended,
  {files: webConsole, languageOptions: {globals: globals.browser}},
  {ignores: webConsole, languageOptions: {globals: globals.node}},
];
