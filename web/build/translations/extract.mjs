import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

/**
 * @typedef {object} Message A text that the source code asks to translate.
 * @property {string} english The `msgid`.
 * @property {string} [plural] The English plural.
 * @property {string} [context] The `msgctxt`.
 * @property {string} file The source file, relative to the repository.
 * @property {number} line
 *
 * @typedef {{ file: string, line?: number, text: string }} Problem
 * @typedef {{ messages: Message[], problems: Problem[] }} Extraction
 */

const sourcePatterns = [
  '{infrastructure,grains,silo,api}/**/*.{cs,razor}',
  '{infrastructure,grains,silo,api}/**/Templates/**/*.{html,txt}',
  'web/src/**/*.ts',
  'web/{*,src/shared/ui/*}.html',
  'web/build/*.ts',
];

/** Operators keep their copies of the email templates, so the texts of every release stay in the catalogs. */
const releasedTemplates = 'tests/samples/mail-templates/';

/** The literal arguments with which each translation function starts. */
const functions = /** @type {Record<string, ('context' | 'english' | 'plural')[]>} */ ({
  L: ['english'],
  N: ['english', 'plural'],
  P: ['context', 'english'],
  Translatable: ['english'],
  TranslatablePlural: ['english', 'plural'],
  TranslatableIn: ['context', 'english'],
});

const call = new RegExp(String.raw`(?<![\w$])(${Object.keys(functions).join('|')})\(`, 'g');
const literal = String.raw`"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'`;
const literals = new RegExp(String.raw`^(?:${literal})(?:\s*\+\s*(?:${literal}))*$`);
const token = new RegExp(String.raw`${literal}|\x60(?:[^\x60\\]|\\.)*\x60|[()[\]{},]`, 'g');
const liquidArguments = String.raw`(?:${literal}|[^|}%"'])*`;
const liquidFilter = new RegExp(
  String.raw`(${literal})\s*\|\s*translate\b(?:\s*:(${liquidArguments}))?`,
  'g',
);
/** Matches a start tag with `data-text`. It captures the content only if that is text without child elements. */
const htmlText = /<(\w+)\s[^>]*?\bdata-text(?![\w-])[^>]*>(?:(?<text>[^<]*)<\/\1\s*>)?/g;
const htmlLabel = /\bdata-label="(?<text>[^"]*)"/g;

/** Returns the distinct placeholders of a text, such as `{name}`. */
export const findPlaceholders = (/** @type {string} */ text) => [
  ...new Set(text.match(/\{[A-Za-z][A-Za-z0-9]*\}/g)),
];

/** Returns the key of a text in a catalog. As in gettext, U+0004 separates the context from the text. */
export const getKey = (/** @type {{ context?: string | undefined, english: string }} */ message) =>
  message.context ? `${message.context}\u0004${message.english}` : message.english;

/**
 * Extracts the texts of the whole product, and those of its released email templates.
 * @param {string} root The repository's folder.
 * @returns {Extraction}
 */
export function extractAll(root) {
  const sources = extractFiles(root, sourcePatterns);
  const inTemplates = new Set(sources.messages.filter(({ file }) => isTemplate(file)).map(getKey));
  const released = extractFiles(root, [`${releasedTemplates}*/*`]).messages;
  return {
    messages: [...sources.messages, ...released.filter((message) => !inTemplates.has(getKey(message)))],
    problems: sources.problems,
  };
}

/**
 * @param {string} root
 * @param {string[]} patterns
 * @returns {Extraction}
 */
function extractFiles(root, patterns) {
  const files = globSync(patterns, { cwd: root }).map((file) => file.replaceAll(sep, '/'));
  const results = files.sort().map((file) => extract(file, readFileSync(join(root, file), 'utf8')));
  return {
    messages: results.flatMap((result) => result.messages),
    problems: results.flatMap((result) => result.problems),
  };
}

function isTemplate(/** @type {string} */ file) {
  return file.includes('/Templates/') || file.startsWith(releasedTemplates);
}

/**
 * Extracts the texts of one C#, Razor, TypeScript, HTML or Liquid file.
 * @param {string} file
 * @param {string} source
 * @returns {Extraction}
 */
export function extract(file, source) {
  const locate = (/** @type {number} */ index) => ({ file, line: source.slice(0, index).split('\n').length });
  if (isTemplate(file)) return extractLiquid(source, locate);
  if (file.endsWith('.html')) return extractHtml(source, locate);
  return extractCalls(source, locate);
}

/**
 * @param {string} source
 * @param {(index: number) => { file: string, line: number }} locate
 * @returns {Extraction}
 */
function extractLiquid(source, locate) {
  /** @type {Extraction} */
  const result = { messages: [], problems: [] };
  for (const match of source.matchAll(liquidFilter)) {
    const location = locate(match.index);
    const message = { english: parseLiterals(match[1] ?? ''), ...location };
    result.messages.push(message);
    const problem = checkValues(message, splitArguments(`(${match[2] ?? ''})`, 1));
    if (problem) result.problems.push({ ...location, text: problem });
  }
  return result;
}

/**
 * @param {string} source
 * @param {(index: number) => { file: string, line: number }} locate
 * @returns {Extraction}
 */
function extractHtml(source, locate) {
  /** @type {Extraction} */
  const result = { messages: [], problems: [] };
  const matches = [...source.matchAll(htmlText), ...source.matchAll(htmlLabel)];
  for (const match of matches.sort((first, second) => first.index - second.index)) {
    const location = locate(match.index);
    const english = parseHtmlText(match.groups?.['text'] ?? '');
    if (english === '') {
      const text = 'data-text and data-label need an English text, without child elements.';
      result.problems.push({ ...location, text });
    } else {
      result.messages.push({ english, ...location });
    }
  }
  return result;
}

/**
 * @param {string} source
 * @param {(index: number) => { file: string, line: number }} locate
 * @returns {Extraction}
 */
function extractCalls(source, locate) {
  /** @type {Extraction} */
  const result = { messages: [], problems: [] };
  for (const match of source.matchAll(call)) {
    const linePrefix = source.slice(source.lastIndexOf('\n', match.index) + 1, match.index);
    const parameters = functions[match[1] ?? ''] ?? [];
    const args = splitArguments(source, match.index + match[0].length);
    const texts = args.slice(0, parameters.length);
    // Without a literal, this is a declaration, or a call that passes on a text that was extracted elsewhere.
    if (/^\s*(\/\/|\/?\*)/.test(linePrefix) || !texts.some((text) => /["'`]/.test(text))) continue;

    const location = locate(match.index);
    if (texts.length < parameters.length || !texts.every((text) => literals.test(text))) {
      const text = `The text of ${match[1]}() must be a string literal. Use a placeholder such as {name} for a value.`;
      result.problems.push({ ...location, text });
      continue;
    }

    /** @type {Message} */
    const message = { english: '', ...location };
    parameters.forEach((name, index) => (message[name] = parseLiterals(texts[index] ?? '')));
    result.messages.push(message);
    const problem = checkValues(message, args.slice(parameters.length));
    if (problem) result.problems.push({ ...location, text: problem });
  }
  return result;
}

/**
 * Checks that a call supplies the values of its placeholders: by position in C# and Liquid, and as an object in
 * TypeScript.
 * @param {Message} message
 * @param {string[]} args The arguments after the texts.
 */
function checkValues({ english, plural, file }, args) {
  const values = plural === undefined ? args : args.slice(1);
  const inPlural = findPlaceholders(plural ?? english);
  const wanted = inPlural.filter((name) => plural === undefined || name !== '{count}');
  if (findPlaceholders(english).some((name) => !inPlural.includes(name))) {
    return `"${english}" has a placeholder that its plural lacks.`;
  }

  let isSupplied = values.length === wanted.length;
  if (file.endsWith('.ts')) {
    const [object = '{}'] = values;
    const names = splitArguments(object, 1).map((property) => `{${/^\w*/.exec(property)?.[0]}}`);
    isSupplied = !object.startsWith('{') || names.sort().join() === [...wanted].sort().join();
  }
  return isSupplied ? null : `The values do not match the placeholders of "${english}".`;
}

/**
 * Returns the source code of each item of a comma-separated list.
 * @param {string} source
 * @param {number} start The index after the opening bracket.
 */
function splitArguments(source, start) {
  const args = [];
  let depth = 0;
  let argumentStart = start;
  token.lastIndex = start;
  for (let match = token.exec(source); match && depth >= 0; match = token.exec(source)) {
    if ('([{'.includes(match[0])) depth++;
    if (')]}'.includes(match[0])) depth--;
    if (depth < 0 || (depth === 0 && match[0] === ',')) {
      args.push(source.slice(argumentStart, match.index).trim());
      argumentStart = token.lastIndex;
    }
  }
  return args.filter((argument) => argument !== '');
}

/** Returns the value of one string literal, or of several that are joined with `+`. */
function parseLiterals(/** @type {string} */ source) {
  const escapes = /** @type {Record<string, string>} */ ({ n: '\n', r: '\r', t: '\t' });
  return (source.match(new RegExp(literal, 'g')) ?? [])
    .map((quoted) => quoted.slice(1, -1))
    .join('')
    .replace(/\\(?:u([0-9a-fA-F]{4})|(.))/g, (_, hex, character) =>
      hex ? String.fromCharCode(parseInt(hex, 16)) : (escapes[character] ?? character),
    );
}

/** Collapses white space and decodes the entities that a text can need. */
function parseHtmlText(/** @type {string} */ html) {
  const entities = /** @type {Record<string, string>} */ ({ amp: '&', lt: '<', gt: '>', quot: '"' });
  return html
    .replace(/[ \t\r\n]+/g, ' ')
    .trim()
    .replace(/&(amp|lt|gt|quot);/g, (entity, name) => entities[name] ?? entity);
}
