// Checks the catalogs in locales/ against the source code. Errors are printed in MSBuild's format.
// With --release, every language must also have every public text, and those of the console areas that it lists.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkCatalog, checkCompleteness, checkPlurals, readCatalogs } from './catalog.mjs';
import { findConsoleTexts } from './console-areas.mjs';
import { extractAll } from './extract.mjs';
import { checkStaffEmails, findPublicTexts } from './public-texts.mjs';

const root = join(import.meta.dirname, '../../..');
const { messages, problems } = extractAll(root);
problems.push(...checkPlurals(messages));
const catalogs = readCatalogs(root);
problems.push(...catalogs.flatMap((catalog) => checkCatalog(catalog, messages)));
const publicTexts = findPublicTexts(root, messages);
problems.push(...checkStaffEmails(messages, publicTexts, (file) => readFileSync(join(root, file), 'utf8')));
if (process.argv.includes('--release')) {
  for (const catalog of catalogs) {
    const consoleTexts = findConsoleTexts(root, messages, catalog.consoleAreas);
    problems.push(...checkCompleteness(catalog, [...publicTexts, ...consoleTexts]));
  }
}

for (const { file, line, text } of problems) {
  console.error(`${join(root, file)}${line ? `(${line})` : ''}: error I18N: ${text.replaceAll('\n', '\\n')}`);
}
process.exitCode = problems.length > 0 ? 1 : 0;
