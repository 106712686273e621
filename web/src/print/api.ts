import type { Job } from '../printing/jobs';
import type { PrintOptions } from '../printing/pages';
import { request, readProblem, type ApiResult, type ErrorResponse } from '../ui/ask';
import { joinFormatNames } from './formats';
import type { TextKey } from './texts';

/** A file, as returned by the API. */
export interface PrintFile {
  readonly pin: string;
  readonly name: string;
  /** The name under which the API stores the content, or null before the upload. */
  readonly storedName: string | null;
  readonly options: PrintOptions;
  readonly pages: number;
  readonly sheets: number;
  readonly expiresAt: string;
  readonly job: Job | null;
}

/** The member who owns a file. */
export interface Owner {
  readonly surname: string;
  readonly number: string;
}

/**
 * The client for the printing API. Requests are authorised by a file's PIN, not by a token. They also include the
 * owner's surname, which the API requires whenever it suspects PIN guessing.
 */
export class PrintApi {
  constructor(
    private readonly prefix: string,
    private readonly surname: () => string | undefined,
  ) {}

  register(
    owner: Owner,
    filename: string,
    options: PrintOptions,
  ): Promise<ApiResult<{ readonly pin: string }>> {
    const body = { ...owner, filename, source: 'actors-print', options: toApiOptions(options) };
    return request(`${this.prefix}/file`, { body });
  }

  change(pin: string, options: PrintOptions): Promise<ApiResult<unknown>> {
    return request(this.buildUrl(`${this.prefix}/file`, pin), {
      method: 'PATCH',
      body: { options: toApiOptions(options) },
    });
  }

  remove(pin: string, owner: Owner): Promise<ApiResult<unknown>> {
    const query = new URLSearchParams({ ...owner }).toString();
    return request(`${this.prefix}/file/${encodeURIComponent(pin)}?${query}`, { method: 'DELETE' });
  }

  print(qrToken: string, pins: readonly string[]): Promise<ApiResult<unknown>> {
    return request(`${this.prefix}/qr`, {
      body: { qr_token: qrToken, files: pins, surname: this.surname() },
    });
  }

  find(pin: string): Promise<ApiResult<PrintFile>> {
    return request(this.buildUrl('/api/print/files', pin));
  }

  cancelJob(pin: string): Promise<ApiResult<unknown>> {
    return request(this.buildUrl('/api/print/files', pin, '/job'), { method: 'DELETE' });
  }

  /** Downloads a file for the preview. Returns null on failure. */
  async content(storedName: string): Promise<Uint8Array | null> {
    try {
      // The content is immutable, so allow the HTTP cache.
      const response = await fetch(`${this.prefix}/static/${encodeURIComponent(storedName)}`);
      return response.ok ? new Uint8Array(await response.arrayBuffer()) : null;
    } catch {
      return null;
    }
  }

  /**
   * Uploads a file. Uses XMLHttpRequest because fetch does not report upload progress.
   * @param conversion The conversion options, or null for a PDF.
   */
  upload(
    pin: string,
    file: File,
    onProgress: (fraction: number) => void,
    signal: AbortSignal,
    conversion: { readonly fill: boolean } | null,
  ): Promise<ApiResult<unknown>> {
    return new Promise((resolve) => {
      const xhr = new XMLHttpRequest();
      const form = new FormData();
      // Files picked on a phone may have no MIME type.
      form.append('file', new File([file], file.name, { type: 'application/pdf' }));
      xhr.upload.addEventListener('progress', ({ loaded, total }) => onProgress(loaded / total));
      // `loadend` fires on success, error and abort.
      xhr.addEventListener('loadend', () => {
        const { status, responseText } = xhr;
        if (status === 0) resolve({ kind: 'offline' });
        else if (status < 400) resolve({ kind: 'ok', value: null });
        else resolve(readProblem(status, responseText, xhr.getResponseHeader('retry-after')));
      });
      signal.addEventListener('abort', () => xhr.abort());
      if (conversion) xhr.open('PUT', this.buildUrl('/api/print/files', pin, '/document', conversion));
      else xhr.open('POST', this.buildUrl(`${this.prefix}/file`, pin));
      xhr.send(conversion ? file : form);
    });
  }

  private buildUrl(route: string, pin: string, suffix = '', extraQuery: object = {}): string {
    const surname = this.surname();
    const query = new URLSearchParams({
      ...extraQuery,
      ...(surname === undefined ? {} : { surname }),
    }).toString();
    return `${route}/${encodeURIComponent(pin)}${suffix}${query && '?'}${query}`;
  }
}

const toApiOptions = ({ pages, copies, twoSided }: PrintOptions): object => ({
  pages,
  copies,
  two_sided: twoSided,
});

/**
 * What a request was trying to do. The same HTTP status gets a different error message for each operation.
 */
export type Operation = 'register' | 'upload' | 'change' | 'print' | 'cancel' | 'remove' | 'printer';

/** An error message to display: a text key and its placeholder values. */
export interface Problem {
  readonly key: TextKey;
  readonly values: Readonly<Record<string, string | number>>;
}

interface Limits {
  readonly maxSize: number;
  readonly maxSheets: number;
  readonly formats: readonly string[];
}

/** A retry delay of at least this long is displayed in minutes instead of seconds. */
const longWaitSeconds = 100;

export const createProblem = (key: TextKey, values: Problem['values'] = {}): Problem => ({ key, values });

export const toMegabytes = (bytes: number): number => Math.floor(bytes / 1024 / 1024);

export const getLimitPlaceholders = ({ maxSize, maxSheets, formats }: Limits): Problem['values'] => ({
  size: toMegabytes(maxSize),
  sheets: maxSheets,
  formats: joinFormatNames(formats),
});

/**
 * Returns the message that explains why the personal printer rejected a document, given the API's error code.
 */
export const problemFromCode = (code: string, limits: Limits): Problem =>
  createProblem(errorTextKeys[code] ?? 'not-converted', { ...getLimitPlaceholders(limits), pages: '?' });

/**
 * Returns the error message for a result, or null on success.
 * @param pages The file's page count, or 0 if it is unknown.
 */
export function toProblem(
  operation: Operation,
  result: ApiResult<unknown>,
  limits: Limits,
  pages = 0,
): Problem | null {
  if (result.kind === 'ok') return null;
  if (result.kind === 'offline') return createProblem('offline');
  const seconds = result.retryAfterSeconds ?? 60;
  // Read the number of sheets left in the quota from the error message. The legacy API has no field for it.
  const left = /(\d+) are left/.exec(result.message)?.[1];
  let key = getErrorKey(operation, result);
  if (key === 'wait' && seconds >= longWaitSeconds) key = 'wait-long';
  if (key === 'quota' && left) key = 'quota-left';
  return createProblem(key, {
    status: result.status,
    ...getLimitPlaceholders(limits),
    pages: pages || '?',
    seconds,
    minutes: Math.ceil(seconds / 60),
    left: left ?? '',
  });
}

/**
 * Maps API errors to text keys. An entry is looked up first by error code, then by operation and HTTP status, and
 * finally by HTTP status alone.
 */
const errorTextKeys: Readonly<Record<string, TextKey>> = {
  file_format: 'wrong-format',
  file_not_converted: 'not-converted',
  file_too_large: 'too-large',
  file_too_long: 'too-many-sheets',
  files_too_many: 'too-much-kept',
  mail_address_invalid: 'mail-address-invalid',
  mail_code_invalid: 'mail-code-invalid',
  mail_codes_too_many: 'mail-codes-too-many',
  page_unknown: 'beyond',
  printer_unknown: 'printer-gone',
  printers_too_many: 'printers-too-many',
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
  415: 'wrong-format',
  'print 415': 'not-uploaded',
  416: 'beyond',
  422: 'pages-form',
  'register 422': 'bad-name',
  'print 422': 'qr-unknown',
  429: 'wait',
  503: 'busy',
  'print 503': 'terminal-full',
};

function getErrorKey(operation: Operation, { status, code, message }: ErrorResponse): TextKey {
  // Upload errors can be distinguished only by their message.
  if (message.includes('too many files')) return 'too-much-kept';
  if (operation === 'upload' && message.includes('count of page')) return 'too-many-sheets';
  if (operation === 'upload' && message.includes('end is missing')) return 'truncated';
  if (operation === 'upload' && message.includes('orrupted')) return 'corrupted';
  return errorTextKeys[code] ?? errorTextKeys[`${operation} ${status}`] ?? errorTextKeys[status] ?? 'failed';
}

/** Returns whether a retried upload was rejected only because an earlier attempt succeeded. */
export const isUploadedAlready = (result: ApiResult<unknown>): boolean =>
  result.kind === 'refused' && result.status === 415 && result.message.includes('already');
