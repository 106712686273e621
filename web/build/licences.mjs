// Decides which third-party licences a release may include. deploy/notices/generate.mjs applies it to the NuGet
// and npm packages. It is in this folder so that the unit tests can import it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import parseSpdx from 'spdx-expression-parse';

/**
 * These licences let anyone redistribute Actors under the MIT licence, provided that the notices are kept.
 * A licence with an exception needs its own entry, such as `Apache-2.0 WITH LLVM-exception`.
 */
const allowedLicences = new Set([
  'Apache-2.0',
  'blessing',
  'BSD-2-Clause',
  'BSD-3-Clause',
  'FTL',
  'IJG',
  'ISC',
  'libpng-2.0',
  'MIT',
  'MIT-Modern-Variant',
  // Only for an unmodified package, whose notice says where its source is.
  'MPL-1.1',
  'OFL-1.1',
  'PostgreSQL',
  'Unlicense',
  'Zlib',
]);

/**
 * The licences of packages that declare no SPDX expression, according to a maintainer who has read their terms.
 * An entry covers one version, because the next one can have other terms in the same file or at the same URL.
 */
const reviewedLicences = new Map([['SQLite@3.55.0', 'blessing']]);

const thisFile = 'web/build/licences.mjs';

/**
 * @typedef {object} Package
 * @property {string} name
 * @property {string} [version]
 * @property {string | undefined} licence What the package declares: an SPDX expression, or where its terms are.
 */

/**
 * Returns the SPDX expression of a package's licence. Throws unless Actors may distribute the package.
 * @param {Package} candidate
 * @param {ReadonlyMap<string, string>} reviews
 */
export function requireAllowedLicence({ name, version, licence }, reviews = reviewedLicences) {
  const id = version ? `${name}@${version}` : name;
  const expression = licence && isSpdxExpression(licence) ? licence : reviews.get(id);
  if (!expression) {
    throw new Error(
      `${id} declares no SPDX licence (${licence ?? 'no licence at all'}). Read the terms of this version, ` +
        `and add '${id}' with their SPDX identifier to reviewedLicences in ${thisFile}.`,
    );
  }
  if (!isAllowed(parseSpdx(expression))) {
    throw new Error(
      `${id} has the licence ${expression}, which is not allowed. Use another version or package. If Actors ` +
        `can include it and stay under the MIT licence, add the licence to allowedLicences in ${thisFile}.`,
    );
  }
  return expression;
}

/**
 * Returns what the NuGet or npm package in a folder declares as its licence, if anything.
 * @param {string} folder
 * @returns {string | undefined}
 */
export function readDeclaredLicence(folder) {
  const nuspec = readdirSync(folder).find((name) => name.endsWith('.nuspec'));
  if (nuspec) return readNuspecLicence(readFileSync(join(folder, nuspec), 'utf8'));

  const { license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  // Old packages have an object here, which needs a review.
  return typeof license === 'object' ? JSON.stringify(license) : license;
}

/** @param {string} nuspec */
function readNuspecLicence(nuspec) {
  const xml = nuspec.replace(/<!--.*?-->/gs, '');
  const [, type, value] = /<license\s[^>]*?type="(\w+)"[^>]*>([^<]+)</.exec(xml) ?? [];
  if (value) return type === 'expression' ? value.trim() : `see the file ${value.trim()}`;

  const [, url] = /<licenseUrl>([^<]+)</.exec(xml) ?? [];
  return url && `see ${url.trim()}`;
}

/** @param {string} text */
function isSpdxExpression(text) {
  try {
    parseSpdx(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * @param {parseSpdx.Info} expression
 * @returns {boolean}
 */
function isAllowed(expression) {
  if ('conjunction' in expression) {
    const operands = [expression.left, expression.right];
    return expression.conjunction === 'or' ? operands.some(isAllowed) : operands.every(isAllowed);
  }
  const { license, exception } = expression;
  return allowedLicences.has(exception ? `${license} WITH ${exception}` : license);
}
