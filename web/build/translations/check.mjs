// Checks the catalogs in locales/ against the source code. Errors are printed in MSBuild's format.
import { join } from 'node:path';
import { checkCatalog, checkPlurals, readCatalogs } from './catalog.mjs';
import { extractAll } from './extract.mjs';

const root = join(import.meta.dirname, '../../..');
const { messages, problems } = extractAll(root);
problems.push(...checkPlurals(messages));
problems.push(...readCatalogs(root).flatMap((catalog) => checkCatalog(catalog, messages)));

for (const { file, line, text } of problems) {
  console.error(`${join(root, file)}${line ? `(${line})` : ''}: error I18N: ${text.replaceAll('\n', '\\n')}`);
}
process.exitCode = problems.length > 0 ? 1 : 0;
