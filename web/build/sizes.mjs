import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';

const outDir = '../api/wwwroot';

/**
 * The initial download budget of each page, in gzipped bytes. It covers the HTML, the linked assets, their static
 * imports and the page's texts in its largest language, but not other dynamic imports.
 */
const budgets = new Map([
  ['index.html', 13_100],
  ['meeting.html', 16_900],
  ['news.html', 19_800],
  ['notifications.html', 25_800],
  ['permit.html', 17_300],
  ['print.html', 52_000],
  ['reader.html', 110_000],
  ['scanner-check.html', 34_000],
  ['terminal.html', 44_500],
  ['sw.js', 24_600],
]);
/** The budget of a page that is not listed above. */
const otherPage = 25_000;

const kilobytes = (/** @type {number} */ bytes) => `${(bytes / 1000).toFixed(1)} kB`;
const read = (/** @type {string} */ file) => readFileSync(join(outDir, file));

const pages = readdirSync(outDir).filter((file) => file.endsWith('.html'));
// The budget of a deleted page must be deleted too.
const stale = [...budgets.keys()].filter((file) => file !== 'sw.js' && !pages.includes(file));
const tooLarge = [...pages, 'sw.js'].filter((page) => !fits(page));
for (const file of stale) {
  console.error(
    `${file} has a budget in web/build/sizes.mjs, but the page does not exist. Delete its entry.`,
  );
}
if (tooLarge.length > 0) {
  console.error(
    `\n${tooLarge.join(', ')}: over the size budget in web/build/sizes.mjs.\n` +
      'Check the file sizes above. Load code that is not needed at startup with import(), or drop the dependency.\n' +
      'If the growth is justified, raise the budget to the new size plus 15% and explain why in the commit.',
  );
}
if (tooLarge.length + stale.length > 0) process.exitCode = 1;

/**
 * Prints the size of a page and returns whether it is within budget. If not, also prints its files by size.
 * @param {string} page
 */
function fits(page) {
  const parts = [...firstLoad(page)].map((file) => ({ file, size: gzipSync(read(file)).length }));
  const size = parts.reduce((sum, part) => sum + part.size, 0);
  const budget = budgets.get(page) ?? otherPage;
  console.log(
    `${page.padEnd(44)} ${kilobytes(size).padStart(10)}  of ${kilobytes(budget)}, gzipped initial load`,
  );
  if (size <= budget) return true;
  for (const part of parts.sort((a, b) => b.size - a.size)) {
    console.log(`  ${part.file.padEnd(42)} ${kilobytes(part.size).padStart(10)}`);
  }
  return false;
}

/**
 * Returns a page and all files that load with it.
 * @param {string} page
 */
function firstLoad(page) {
  const found = new Set([page]);
  for (const file of found) {
    if (!/\.(html|js)$/.test(file)) continue;
    const text = read(file).toString();
    const named = file.endsWith('.html')
      ? text.matchAll(/(?:src|href)="\/(assets\/[^"]+)"/g)
      : text.matchAll(/(?:from|import)\s*["'`](\.\/[^"'`]+)["'`]/g);
    for (const [, name = ''] of named) {
      found.add(name.startsWith('./') ? `assets/${basename(name)}` : name);
    }
    const [largestCatalog] = [...text.matchAll(/import\(["'`]\.\/(\w+\.[\w-]+-[\w-]{8}\.js)/g)]
      .map(([, name]) => `assets/${name}`)
      .sort((a, b) => gzipSync(read(b)).length - gzipSync(read(a)).length);
    if (largestCatalog) found.add(largestCatalog);
  }
  return found;
}
