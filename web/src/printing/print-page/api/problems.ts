import { isBlocked, isDailyLimit, parseSheetsLeft } from '../../common/quota-messages';
import type { ApiResult, ErrorResponse } from '../../../shared/network/http';
import { findOutage, getNetworkOutage } from '../../../shared/network/outage';
import { joinFormatNames } from '../files/format-names';
import type { Problem, ProblemKey, ProblemValues } from './problem-messages';

/**
 * What a request was trying to do. It affects the error message. For example, a 403 means "not a member" for
 * `register`, but "quota used up" for `print`.
 */
export type PrintOperation =
  'register' | 'upload' | 'change' | 'claim' | 'print' | 'cancel' | 'remove' | 'printer';

interface FileLimits {
  readonly maxSize: number;
  readonly maxSheets: number;
  readonly formats: readonly string[];
}

export const createProblem = (key: ProblemKey, values: ProblemValues = {}): Problem => ({ key, values });

export const toMegabytes = (bytes: number): number => Math.floor(bytes / 1024 / 1024);

export const getLimitMessageValues = ({ maxSize, maxSheets, formats }: FileLimits): ProblemValues => ({
  size: toMegabytes(maxSize),
  sheets: maxSheets,
  formats: joinFormatNames(formats),
});

/** Returns the problem to display for a document that the personal printer rejected with `code`. */
export const createProblemFromCode = (code: string, limits: FileLimits): Problem =>
  createProblem(problemKeys[code] ?? 'not-converted', getLimitMessageValues(limits));

/**
 * Returns the problem to display for a failed request, or null if the request succeeded.
 * @param pages The file's page count, or 0 if it is unknown.
 */
export function toProblem(
  operation: PrintOperation,
  result: ApiResult<unknown>,
  limits: FileLimits,
  pages = 0,
): Problem | null {
  if (result.kind === 'ok') return null;
  if (result.kind === 'offline') return createProblem(outageKeys[operation], { outage: getNetworkOutage() });
  // A full queue has the status of an outage, and the print-api routes return no error code.
  if (result.message.includes('queue is full')) return createProblem('terminal-full');
  if (findOutage(result)) return createProblem(outageKeys[operation], { outage: 'service' });
  return createProblem(getProblemKey(operation, result), {
    ...getLimitMessageValues(limits),
    status: result.status,
    pages,
    seconds: result.retryAfterSeconds ?? 60,
    sheetsLeft: parseSheetsLeft(result.message),
  });
}

/**
 * Maps API errors to the messages in problem-messages.ts. The lookup tries three keys in order: the error
 * code (`file_format`), the operation and HTTP status (`print 403`), and the status alone (`403`).
 */
const problemKeys: Readonly<Record<string, ProblemKey>> = {
  file_format: 'wrong-format',
  file_not_converted: 'not-converted',
  file_password_protected: 'password-protected',
  file_dynamic_form: 'dynamic-form',
  file_portfolio: 'portfolio',
  file_rights_managed: 'rights-managed',
  photo_too_large: 'photo-too-large',
  photo_format: 'photo-format',
  file_too_large: 'too-large',
  file_too_long: 'too-many-sheets',
  file_truncated: 'truncated',
  files_too_many: 'too-much-kept',
  guest_printing_off: 'guest-printing-off',
  job_files_too_many: 'job-files-too-many',
  mail_address_invalid: 'mail-address-invalid',
  mail_code_invalid: 'mail-code-invalid',
  mail_codes_too_many: 'mail-codes-too-many',
  membership_ended: 'membership-ended',
  page_unknown: 'beyond',
  print_not_counted: 'print-not-counted',
  refund_requests_too_many: 'refund-requests-too-many',
  printer_unknown: 'printer-gone',
  printers_too_many: 'printers-too-many',
  'claim 400': 'qr-unknown',
  'print 400': 'qr-unknown',
  403: 'not-yours',
  'register 403': 'not-a-member',
  'print 403': 'quota',
  404: 'pin-gone',
  'print 404': 'file-gone',
  'cancel 404': 'no-job',
  'cancel 409': 'job-taken',
  413: 'too-large',
  'change 413': 'too-many-sheets',
  'print 413': 'too-many-sheets',
  415: 'wrong-format',
  'print 415': 'not-uploaded',
  416: 'beyond',
  422: 'pages-form',
  'register 422': 'bad-name',
  'print 422': 'qr-unknown',
  429: 'wait',
};

/** A request without an answer may still have arrived. That matters unless repeating it is harmless. */
const outageKeys: Readonly<Record<PrintOperation, ProblemKey>> = {
  register: 'outage',
  upload: 'outage',
  claim: 'outage',
  change: 'change-unconfirmed',
  cancel: 'change-unconfirmed',
  remove: 'change-unconfirmed',
  printer: 'change-unconfirmed',
  print: 'print-unconfirmed',
};

function getProblemKey(operation: PrintOperation, { status, code, message }: ErrorResponse): ProblemKey {
  // The API explains its own errors. A bare 413 comes from a proxy whose limit is lower than the API's.
  if (operation === 'upload' && status === 413 && code === '' && message === '') return 'proxy-limit';
  // The print-api routes return no error code, so these errors are recognised by their English message.
  if (message.includes('too many files')) return 'too-much-kept';
  if (message.includes('sample terminal')) return 'sample-mismatch';
  if (message.includes('Guest printing is switched off')) return 'guest-printing-off';
  if (message.includes('membership has ended')) return 'membership-ended';
  if (message.includes('limit for guests')) return 'guest-quota';
  if (isBlocked(message)) return 'blocked';
  if (isDailyLimit(message)) return 'daily-quota';
  if (operation === 'upload' && message.includes('count of page')) return 'too-many-sheets';
  if (operation === 'upload' && message.includes('password-protected')) return 'password-protected';
  if (operation === 'upload' && message.includes('XFA form')) return 'dynamic-form';
  if (operation === 'upload' && message.includes('portfolio')) return 'portfolio';
  if (operation === 'upload' && message.includes('rights management')) return 'rights-managed';
  if (operation === 'upload' && message.includes('end is missing')) return 'truncated';
  if (operation === 'upload' && message.includes('orrupted')) return 'corrupted';
  return problemKeys[code] ?? problemKeys[`${operation} ${status}`] ?? problemKeys[status] ?? 'failed';
}
