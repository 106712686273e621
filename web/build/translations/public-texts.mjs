import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { getKey } from './extract.mjs';

/** @import { Message, Problem } from './extract.mjs' */

/** Matches C# and Razor that writes a page, an email or a PDF. */
const writesDocument =
  /^@inherits |\b(MailBuilder|OutgoingMail|EventVisit|\w*Pdf\w*(Canvas|Document|Writer))\b/m;

const writesEmail = /\b(MailBuilder|MailServerTest|OutgoingMail)\b/;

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
  const isStaffOnly = parsePathList(staffOnly);
  const files = [...new Set(messages.map((message) => message.file))];
  const unlisted = new Set(files.filter((file) => !isStaffOnly(file)));
  const calledClasses = new Set(
    [...unlisted]
      .filter((file) => /\.(cs|razor)$/.test(file))
      .map(read)
      .filter((source) => writesDocument.test(source))
      .flatMap((source) => source.match(/(?<![\w.])[A-Z]\w+(?=\s*\.[A-Z])/g) ?? []),
  );
  return messages.filter(({ file }) => unlisted.has(file) || calledClasses.has(basename(file, '.cs')));
}

/**
 * Returns an error for each file that writes an email with texts for staff in the organisation's default language.
 * Such an email is partly English if that language has only the public texts, as in "This happened on 5 января".
 * @param {Message[]} messages
 * @param {Message[]} publicTexts
 * @param {(file: string) => string} read Returns a source file's content.
 * @returns {Problem[]}
 */
export function checkStaffEmails(messages, publicTexts, read) {
  const publicKeys = new Set(publicTexts.map(getKey));
  const files = new Set(
    messages.filter((message) => !publicKeys.has(getKey(message))).map(({ file }) => file),
  );
  const text =
    'This email has texts that only staff read, which the default language may lack. ' +
    'Write it in GetStaffLanguage(), or remove the file from locales/staff-only.txt.';
  return [...files].flatMap((file) => {
    const source = read(file);
    const index = source.search(/\.DefaultLanguage\b/);
    if (index < 0 || !writesEmail.test(source)) return [];
    return [{ file, line: source.slice(0, index).split('\n').length, text }];
  });
}

/**
 * Returns a function that says whether a list in the syntax of `locales/staff-only.txt` has a file.
 * @param {string} list
 */
export function parsePathList(list) {
  const patterns = list
    .split(/\r?\n/)
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map(toRegExp);
  return (/** @type {string} */ file) => patterns.some((pattern) => pattern.test(file));
}

function toRegExp(/** @type {string} */ pattern) {
  /** @type {Record<string, string>} */
  const syntax = { '**/': '(.*/)?', '*': '[^/]*', '{': '(', ',': '|', '}': ')', '.': '\\.' };
  return new RegExp(`^${pattern.replace(/\*\*\/|[*{,}.]/g, (token) => syntax[token] ?? token)}`);
}
