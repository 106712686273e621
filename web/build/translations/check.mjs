// Checks the catalogs in locales/ against the source code. Errors are printed in MSBuild's format.
// With --release, every language must also have every public text.
import { join } from 'node:path';
import { checkCatalog, checkCompleteness, checkPlurals, readCatalogs } from './catalog.mjs';
import { extractAll } from './extract.mjs';
import { findPublicTexts } from './public-texts.mjs';

const root = join(import.meta.dirname, '../../..');
const { messages, problems } = extractAll(root);
problems.push(...checkPlurals(messages));
const catalogs = readCatalogs(root);
problems.push(...catalogs.flatMap((catalog) => checkCatalog(catalog, messages)));
if (process.argv.includes('--release')) {
  const publicTexts = findPublicTexts(root, messages);
  problems.push(...catalogs.flatMap((catalog) => checkCompleteness(catalog, publicTexts)));
}

for (const { file, line, text } of problems) {
  console.error(`${join(root, file)}${line ? `(${line})` : ''}: error I18N: ${text.replaceAll('\n', '\\n')}`);
}
process.exitCode = problems.length > 0 ? 1 : 0;
