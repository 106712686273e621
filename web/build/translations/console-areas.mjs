import { globSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { parsePathList } from './public-texts.mjs';

/** @import { Message } from './extract.mjs' */

/**
 * Returns the texts that a catalog must have if its `X-Console-Areas` header lists these areas.
 * @param {string} root The repository's folder.
 * @param {Message[]} messages The texts of the whole product.
 * @param {string[]} areas
 */
export function findConsoleTexts(root, messages, areas) {
  if (areas.includes('console')) return messages;
  const read = (/** @type {string} */ file) => readFileSync(join(root, file), 'utf8');
  const components = globSync('api/**/*.razor', { cwd: root }).map((file) => file.replaceAll(sep, '/'));
  return areas.flatMap((area) =>
    selectAreaTexts(messages, area, read(`locales/${area.replace('/', '-')}.txt`), components, read),
  );
}

/**
 * An area has the texts of the listed files, of its pages, and of every component that these show. A new page or
 * component therefore needs no entry in the list.
 * @param {Message[]} messages
 * @param {string} area The start of its pages' paths, such as `console/print`.
 * @param {string} list The content of the area's file in `locales/`.
 * @param {string[]} components All Razor files.
 * @param {(file: string) => string} read Returns a source file's content.
 */
export function selectAreaTexts(messages, area, list, components, read) {
  const isListed = parsePathList(list);
  const shown = new Set(
    components.filter((file) => isListed(file) || read(file).includes(`@page "/${area}/`)),
  );
  // The loop also visits the components that it adds.
  for (const file of shown) {
    const tags = new Set(read(file).match(/(?<=(?<!\w)<)[A-Z]\w+/g));
    for (const child of components) {
      if (tags.has(basename(child, '.razor'))) shown.add(child);
    }
  }
  return messages.filter(({ file }) => shown.has(file) || isListed(file));
}
