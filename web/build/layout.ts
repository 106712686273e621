import type { Plugin } from 'vite';

const head = `
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="theme-color" content="#0b3f46" />
    <meta name="referrer" content="no-referrer" />
    <link rel="icon" href="/icons/icon.svg" type="image/svg+xml" />
    <link rel="apple-touch-icon" href="/icons/apple-touch-icon.png" />`;

const logo = '<img class="top-logo" src="./icons/icon.svg" alt="" width="44" height="44" />';
const languageSelector = '<div id="language" class="top-languages"></div>';

/**
 * Injects the markup that all pages share: the start of the head, and the logo and language selector around
 * the title in `<header class="top">`. It also marks the page as untranslated (see src/i18n/page.ts).
 */
export const layout = (): Plugin => ({
  name: 'actors-layout',
  transformIndexHtml: {
    order: 'pre',
    handler: (html) =>
      html
        .replace('<head>', `$&${html.includes('"viewport"') ? head.replace(/.*"viewport".*\n/, '') : head}`)
        .replace('<html', '$& data-untranslated')
        .replace(/(<header class="top">)([^]*?)(?=<\/header>)/, `$1${logo}$2${languageSelector}`),
  },
});
