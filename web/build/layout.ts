import type { Plugin } from 'vite';

const head = `
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="theme-color" content="#0b3f46" />
    <meta name="referrer" content="no-referrer" />
    <link rel="icon" href="/icons/icon.svg" type="image/svg+xml" />
    <link rel="apple-touch-icon" href="/icons/apple-touch-icon.png" />`;

const header = `
      <img class="top-logo" src="./icons/icon.svg" alt="" width="44" height="44" />
      <h1 data-text="title"></h1>
      <div id="language" class="top-languages"></div>`;

/**
 * Injects the markup that all pages share: the start of the head and the content of `<header class="top">`.
 */
export const layout = (): Plugin => ({
  name: 'actors-layout',
  transformIndexHtml: {
    order: 'pre',
    handler: (html) =>
      html
        .replace('<head>', `$&${html.includes('"viewport"') ? head.replace(/.*"viewport".*\n/, '') : head}`)
        .replace(/<header class="top">(?=<\/header>)/, `$&${header}`),
  },
});
