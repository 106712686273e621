import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { icons as lucide } from '@iconify-json/lucide';
import type { Plugin } from 'vite';

/** The API fills in the `{{…}}` placeholders when it serves a page (see api/Platform/Pages/PageTemplate.cs). */
const head = `
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="theme-color" content="{{themeColour}}" />
    <meta name="format-detection" content="telephone=no" />
    <meta name="referrer" content="no-referrer" />
    <link rel="icon" href="/brand/icon-192.png?v={{brandVersion}}" vite-ignore />
    <link rel="apple-touch-icon" href="/brand/apple-touch-icon.png?v={{brandVersion}}" vite-ignore />
    <link rel="stylesheet" href="/brand/theme.css?v={{brandVersion}}" vite-ignore />`;

const include = /<!-- include (\w+) -->/g;
const iconPlaceholder = /<svg data-icon="([\w-]+)"><\/svg>/g;

const getIncludePath = (name: string): string => `src/shared/ui/${name}.html`;

/** Returns the files that a page includes, relative to web/. */
export const listIncludes = (html: string): string[] =>
  [...html.matchAll(include)].map(([, name]) => getIncludePath(name!));

/**
 * Adds the markup that pages share:
 * - the start of the head, with the organisation's colours and icons;
 * - `src/shared/ui/header.html` for `<!-- include header -->`, and likewise the footer;
 * - the language and direction of what staff wrote, for the attribute `data-organiser-text`;
 * - the Lucide icon for `<svg data-icon="printer"></svg>`.
 *
 * It also marks the page as untranslated (see src/shared/i18n/page.ts).
 */
export function layout(): Plugin {
  let webRoot = '';
  return {
    name: 'actors-layout',
    configResolved(config) {
      webRoot = config.root;
    },
    transformIndexHtml: {
      order: 'pre',
      handler: (html) =>
        html
          .replace('<head>', `$&${html.includes('"viewport"') ? head.replace(/.*"viewport".*\n/, '') : head}`)
          .replace('<html', '$& data-untranslated data-organisation="{{name}}"')
          .replace('<html', '$& data-languages="{{languages}}" data-fallback-language="{{fallbackLanguage}}"')
          .replace('<html', '$& data-organisation-language="{{organisationLanguage}}"')
          .replaceAll('data-organiser-text', 'lang="{{organisationLanguage}}" dir="auto"')
          .replace(include, (_, name: string) => readFileSync(join(webRoot, getIncludePath(name)), 'utf8'))
          .replace(iconPlaceholder, (_, name: string) => renderIcon(name))
          // Indentation is a noticeable part of the small pages, even after compression.
          .replace(/\n\s+/g, '\n'),
    },
  };
}

function renderIcon(name: string): string {
  const body = lucide.icons[lucide.aliases?.[name]?.parent ?? name]?.body;
  if (body === undefined) throw new Error(`Lucide has no icon "${name}". See https://lucide.dev/icons.`);
  // base.css sets these for all icons.
  const shapes = body.replace(/ (fill="none"|stroke(-[a-z]+)?="[^"]*")/g, '').replace(/^<g>(.*)<\/g>$/, '$1');
  const className = /-(left|right)$/.test(name) ? 'icon directional' : 'icon';
  return `<svg class="${className}" viewBox="0 0 24 24" aria-hidden="true">${shapes}</svg>`;
}
