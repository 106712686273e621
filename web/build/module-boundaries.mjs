import { join, relative, sep } from 'node:path';
import { findImports } from './no-import-cycles.mjs';

const sourceRoot = join(import.meta.dirname, '../src');

/** Every folder of `src` may import from these. */
const commonFolders = ['shared', 'migrations'];

/**
 * The other folders from which a folder of `src` may import. A module lists only modules that it also depends on in
 * the C# projects.
 * @type {Record<string, string[]>}
 */
const dependencies = {
  printing: ['notifications'],
  site: ['notifications', 'tallying'],
};

const getFolder = (/** @type {string} */ file) => relative(sourceRoot, file).split(sep)[0] ?? '';

/**
 * An ESLint rule that keeps the modules apart. Unlike `no-restricted-imports`, it also checks dynamic imports.
 * @type {import('eslint').Rule.RuleModule}
 */
export const moduleBoundaries = {
  meta: {
    type: 'problem',
    messages: { boundary: 'src/{{from}} may not import from src/{{to}}. Move what both need to src/shared.' },
  },
  create: (context) => ({
    Program() {
      const { filename, sourceCode } = context;
      const from = getFolder(filename);
      const allowed = [from, ...commonFolders, ...(dependencies[from] ?? [])];
      for (const { target, position } of findImports(filename, sourceCode.text)) {
        const to = getFolder(target);
        if (allowed.includes(to)) continue;
        context.report({
          loc: sourceCode.getLocFromIndex(position),
          messageId: 'boundary',
          data: { from, to },
        });
      }
    },
  }),
};
