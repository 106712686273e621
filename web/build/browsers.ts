import { join } from 'node:path';
import type { Plugin } from 'vite';
import { readCatalogs } from './translations/catalog.mjs';

/**
 * The oldest supported browsers. The rule for `.old-browser` in src/shared/styles/base.css must detect the same ones.
 */
const oldest = { safari: '16.4', chrome: '109', firefox: '121' };

export const buildTarget = [
  `safari${oldest.safari}`,
  `ios${oldest.safari}`,
  `chrome${oldest.chrome}`,
  `firefox${oldest.firefox}`,
];

const repositoryRoot = join(import.meta.dirname, '../..');
const scannerPages = ['/reader.html', '/scanner-check.html'];

/**
 * Adds a message for older browsers to the scanner's pages. It is static, in all of the scanner's languages,
 * and hidden by CSS, because such a browser may be unable to run any of the page's scripts.
 */
export const oldBrowserMessage = (): Plugin => ({
  name: 'actors-old-browser-message',
  transformIndexHtml(html, { path }) {
    if (!scannerPages.includes(path)) return html;
    const english = { language: 'en', translations: new Map<string, string[]>() };
    const catalogs = readCatalogs(repositoryRoot);
    const paragraphs = [english, ...catalogs].map(
      ({ language, translations }) => `<p lang="${language}">${escapeHtml(getMessage(translations))}</p>`,
    );
    const message = `<div id="old-browser" class="old-browser">${paragraphs.join('')}</div>`;
    return html.replace(/<body[^>]*>/, (body) => body + message);
  },
});

function getMessage(translations: ReadonlyMap<string, readonly string[]>): string {
  // The function has this name so that the extractor finds its text.
  const L = (english: string, values: Record<string, string>) =>
    (translations.get(english)?.[0] ?? english).replace(/\{(\w+)\}/g, (_, name: string) => values[name]!);
  return L(
    'This browser is too old for the scanner. Update to iOS {safari}, Chrome {chrome}, Firefox {firefox} or newer.',
    oldest,
  );
}

const escapeHtml = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
