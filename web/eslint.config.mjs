import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import tseslint from 'typescript-eslint';
import { moduleBoundaries } from './build/module-boundaries.mjs';
import { noImportCycles } from './build/no-import-cycles.mjs';

export default defineConfig(
  { ignores: ['node_modules/', 'dist/'] },
  {
    files: ['build/**/*.mjs', 'tests/**'],
    languageOptions: {
      globals: { Buffer: 'readonly', console: 'readonly', process: 'readonly', URL: 'readonly' },
    },
  },
  js.configs.recommended,
  ...tseslint.configs.recommendedTypeChecked,
  {
    languageOptions: {
      parserOptions: {
        project: ['tsconfig.page.json', 'tsconfig.sw.json', 'tsconfig.node.json'],
        tsconfigRootDir: import.meta.dirname,
      },
    },
    rules: {
      'prefer-const': 'error',
      eqeqeq: 'error',
      '@typescript-eslint/no-floating-promises': 'error',
      '@typescript-eslint/no-explicit-any': 'error',
    },
  },
  // Both throw if site data is blocked. Use src/shared/browser/site-data.ts instead.
  { files: ['src/**'], rules: { 'no-restricted-globals': ['error', 'localStorage', 'sessionStorage'] } },
  {
    files: ['src/**/*.ts'],
    plugins: {
      local: { rules: { 'no-import-cycles': noImportCycles, 'module-boundaries': moduleBoundaries } },
    },
    rules: { 'local/no-import-cycles': 'error', 'local/module-boundaries': 'error' },
  },
  {
    files: ['src/**'],
    ignores: ['src/shared/i18n/**', 'src/tallying/admission/days.ts'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector:
            '[callee.property.name=/^toLocale(Date|Time)?String$/], ' +
            '[callee.property.name=DateTimeFormat][arguments.length>0], ' +
            'ImportSpecifier[imported.name=getDateFormatIn]',
          message: 'Use getDateFormat from src/shared/i18n, which applies the language and the region.',
        },
      ],
    },
  },
  // A change to the product must not change what a released step does.
  {
    files: ['src/migrations/steps/**'],
    rules: { 'no-restricted-imports': ['error', { patterns: ['../*'] }] },
  },
  { files: ['**/*.mjs'], ...tseslint.configs.disableTypeChecked },
);
