import { normaliseTypedCode } from '../shared/text/typed-code';

/** The input of a check: the permit number, and the holder's date of birth (`yyyy-mm-dd`) or a check code. */
export interface PermitQuery {
  readonly number: string;
  readonly born: string;
}

const earliestYear = 1900;

/** Tells a dossier number or an assigned number from an office's own, such as AOT-2026-3. */
export const isPlainNumber = (number: string): boolean => /^\d{6,18}$/.test(number);

/** Parses a permit number, ignoring an `n°` prefix. Returns null if it is invalid. */
export function parsePermitNumber(text: string): string | null {
  const number = normaliseTypedCode(text)
    // A reminder prints a second reference after a middle dot.
    .replace(/·.*/, '')
    .replace(/^\s*n\s*[°º]|^\s*n(?=\s+\d)/i, '')
    .replace(/[\s.]/g, '');
  if (/^\d{19,}$/.test(number) || !/\d/.test(number)) return null;
  return number.replace(/[^\p{L}\d]+/gu, '-').replace(/^-|-$/g, '');
}

/**
 * Parses a day-first date (31/12/1990, 31.12.1990, 31121990) or an ISO date (1990-12-31). Returns null if it
 * is invalid or in the future.
 */
export function parseBirthDate(text: string, today: Date): string | null {
  const typed = normaliseTypedCode(text).trim();
  const dayFirst = /^(\d{1,2})[\s./-]+(\d{1,2})[\s./-]+(\d{4})$|^(\d{2})(\d{2})(\d{4})$/.exec(typed);
  const iso = /^(\d{4})-(\d{1,2})-(\d{1,2})$/.exec(typed);
  const [day, month, year] = dayFirst
    ? dayFirst.slice(1).filter((part) => part !== undefined)
    : (iso?.slice(1).reverse() ?? []);
  if (!day || !month || !year) return null;
  const date = new Date(Date.UTC(Number(year), Number(month) - 1, Number(day)));
  const exists = date.getUTCMonth() === Number(month) - 1 && date.getUTCDate() === Number(day);
  return exists && Number(year) >= earliestYear && date <= today ? date.toISOString().slice(0, 10) : null;
}

/** A permit without a date of birth has a check code instead. */
export const isCheckCode = (text: string): boolean => /^\d{10}$/.test(text);

export function parseBirthDateOrCode(text: string, today: Date): string | null {
  const code = normaliseTypedCode(text).replace(/\s/g, '');
  return isCheckCode(code) ? code : parseBirthDate(text, today);
}

/** Formats an ISO date as `dd/mm/yyyy` for the input field. */
export const formatInputDate = (born: string): string => born.split('-').reverse().join('/');

/**
 * Parses the permit number and date of birth from a shared link: `#123456/1990-12-31`. They are in the URL
 * fragment because browsers do not send it to the web server.
 */
export function parseSharedLink(fragment: string, today: Date): PermitQuery | null {
  // The day needs both digits. Otherwise, a link that lost its last character would name another date.
  const [, given, date] = /^#([^/]+)\/(\d{4}-\d{2}-\d{2}|\d{10})$/.exec(fragment) ?? [];
  // Unlike decodeURIComponent, this decodes a damaged link without throwing.
  const number = parsePermitNumber(new URLSearchParams(`number=${given ?? ''}`).get('number') ?? '');
  const born = parseBirthDateOrCode(date ?? '', today);
  return number !== null && born !== null ? { number, born } : null;
}

export const buildSharedLink = ({ number, born }: PermitQuery, page: string): string =>
  new URL(`#${number}/${born}`, page).toString();
