import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** @import { Message } from './extract.mjs' */

/** Matches C# and Razor that writes a page, an email or a PDF. */
const writesDocument =
  /^@inherits |\b(MailBuilder|OutgoingMail|EventVisit|\w*Pdf\w*(Canvas|Document|Writer))\b/m;

/**
 * Returns the texts that a citizen or a volunteer at a door can see.
 * @param {string} root The repository's folder.
 * @param {Message[]} messages The texts of the whole product.
 */
export function findPublicTexts(root, messages) {
  const read = (/** @type {string} */ file) => readFileSync(join(root, file), 'utf8');
  return selectPublicTexts(messages, read('locales/staff-only.txt'), read);
}

/**
 * A text is public unless its file is listed, so forgetting the list costs a translation and never loses one. A
 * listed class is public too once a public page, email or PDF calls one of its static members.
 * @param {Message[]} messages
 * @param {string} staffOnly The content of `locales/staff-only.txt`.
 * @param {(file: string) => string} read Returns a source file's content.
 */
export function selectPublicTexts(messages, staffOnly, read) {
  const patterns = staffOnly
    .split(/\r?\n/)
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map(toRegExp);
  const files = [...new Set(messages.map((message) => message.file))];
  const unlisted = new Set(files.filter((file) => !patterns.some((pattern) => pattern.test(file))));
  const calledClasses = new Set(
    [...unlisted]
      .filter((file) => /\.(cs|razor)$/.test(file))
      .map(read)
      .filter((source) => writesDocument.test(source))
      .flatMap((source) => source.match(/(?<![\w.])[A-Z]\w+(?=\s*\.[A-Z])/g) ?? []),
  );
  return messages.filter(({ file }) => unlisted.has(file) || calledClasses.has(basename(file, '.cs')));
}

function toRegExp(/** @type {string} */ pattern) {
  /** @type {Record<string, string>} */
  const syntax = { '**/': '(.*/)?', '*': '[^/]*', '{': '(', ',': '|', '}': ')', '.': '\\.' };
  return new RegExp(`^${pattern.replace(/\*\*\/|[*{,}.]/g, (token) => syntax[token] ?? token)}`);
}
