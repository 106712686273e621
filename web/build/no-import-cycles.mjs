import { readFileSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import ts from 'typescript';

const compilerOptions = { moduleResolution: ts.ModuleResolutionKind.Bundler };

/**
 * Returns the local modules that a file imports or re-exports, including type-only and dynamic imports.
 * @param {string} file
 * @param {string} text
 */
export function findImports(file, text) {
  return ts.preProcessFile(text).importedFiles.flatMap(({ fileName, pos }) => {
    if (!fileName.startsWith('.')) return [];
    const { resolvedModule } = ts.resolveModuleName(fileName, file, compilerOptions, ts.sys);
    return resolvedModule ? [{ target: resolve(resolvedModule.resolvedFileName), position: pos }] : [];
  });
}

/** @type {Map<string, { modified: number, imports: ReturnType<typeof findImports> }>} */
const savedFiles = new Map();

/**
 * Returns the imports of a saved file. They are cached, because every search visits many files.
 * @param {string} file
 */
function readImports(file) {
  const modified = statSync(file).mtimeMs;
  const cached = savedFiles.get(file);
  if (cached?.modified === modified) return cached.imports;
  const imports = findImports(file, readFileSync(file, 'utf8'));
  savedFiles.set(file, { modified, imports });
  return imports;
}

/**
 * Returns a chain of imports that leads from one file to another, or null if there is none.
 * @param {string} from
 * @param {string} to
 * @param {Set<string>} visited
 * @returns {string[] | null}
 */
function findChain(from, to, visited) {
  if (from === to) return [to];
  if (visited.has(from)) return null;
  visited.add(from);
  for (const { target } of readImports(from)) {
    const chain = findChain(target, to, visited);
    if (chain) return [from, ...chain];
  }
  return null;
}

/**
 * An ESLint rule that forbids import cycles. Unlike `import/no-cycle`, it also counts type-only imports.
 * @type {import('eslint').Rule.RuleModule}
 */
export const noImportCycles = {
  meta: {
    type: 'problem',
    messages: { cycle: 'Import cycle: {{chain}}. Move the shared code to a separate module.' },
  },
  create: (context) => ({
    Program() {
      const { filename, sourceCode, cwd } = context;
      /** @type {Set<string>} */
      const visited = new Set();
      for (const { target, position } of findImports(filename, sourceCode.text)) {
        const files = findChain(target, filename, visited);
        if (!files) continue;
        const chain = [filename, ...files].map((file) => relative(cwd, file)).join(' -> ');
        context.report({ loc: sourceCode.getLocFromIndex(position), messageId: 'cycle', data: { chain } });
      }
    },
  }),
};
