import type { Job } from '../printing/jobs';
import type { PrintOptions } from '../printing/pages';
import { ask, readProblem, type Answer, type Refused } from '../ui/ask';
import { formatNames } from './formats';
import type { TextKey } from './texts';

/** What the server says of a file. */
export interface PrintFile {
  readonly pin: string;
  readonly name: string;
  /** Null before the upload. */
  readonly storedName: string | null;
  readonly options: PrintOptions;
  readonly pages: number;
  readonly sheets: number;
  readonly expiresAt: string;
  readonly job: Job | null;
}

/** Who prints. */
export interface Owner {
  readonly surname: string;
  readonly number: string;
}

/**
 * What those who print ask, without any token: a pin is enough. The owner's surname goes with it, since while strangers try
 * many pins only those who know it are answered.
 */
export class PrintApi {
  constructor(
    private readonly prefix: string,
    private readonly surname: () => string | undefined,
  ) {}

  register(owner: Owner, filename: string, options: PrintOptions): Promise<Answer<{ readonly pin: string }>> {
    const body = { ...owner, filename, source: 'actors-print', options: toContract(options) };
    return ask(`${this.prefix}/file`, { body });
  }

  change(pin: string, options: PrintOptions): Promise<Answer<unknown>> {
    return ask(this.address(`${this.prefix}/file`, pin), {
      method: 'PATCH',
      body: { options: toContract(options) },
    });
  }

  remove(pin: string, owner: Owner): Promise<Answer<unknown>> {
    const query = new URLSearchParams({ ...owner }).toString();
    return ask(`${this.prefix}/file/${encodeURIComponent(pin)}?${query}`, { method: 'DELETE' });
  }

  print(qrToken: string, pins: readonly string[]): Promise<Answer<unknown>> {
    return ask(`${this.prefix}/qr`, { body: { qr_token: qrToken, files: pins, surname: this.surname() } });
  }

  find(pin: string): Promise<Answer<PrintFile>> {
    return ask(this.address('/api/print/files', pin));
  }

  cancelJob(pin: string): Promise<Answer<unknown>> {
    return ask(this.address('/api/print/files', pin, '/job'), { method: 'DELETE' });
  }

  /** The content, to look at. */
  async content(storedName: string): Promise<Uint8Array | null> {
    try {
      // as the browser keeps it: it never changes
      const response = await fetch(`${this.prefix}/static/${encodeURIComponent(storedName)}`);
      return response.ok ? new Uint8Array(await response.arrayBuffer()) : null;
    } catch {
      return null;
    }
  }

  /**
   * fetch tells nothing of how much was sent, XMLHttpRequest does.
   * @param conversion null for a PDF
   */
  upload(
    pin: string,
    file: File,
    onProgress: (part: number) => void,
    signal: AbortSignal,
    conversion: { readonly fill: boolean } | null,
  ): Promise<Answer<unknown>> {
    return new Promise((resolve) => {
      const request = new XMLHttpRequest();
      const form = new FormData();
      // a file of a phone's own storage may come without a type
      form.append('file', new File([file], file.name, { type: 'application/pdf' }));
      request.upload.addEventListener('progress', ({ loaded, total }) => onProgress(loaded / total));
      // whatever ended it
      request.addEventListener('loadend', () => {
        const { status, responseText } = request;
        if (status === 0) resolve({ kind: 'offline' });
        else if (status < 400) resolve({ kind: 'ok', value: null });
        else resolve(readProblem(status, responseText, request.getResponseHeader('retry-after')));
      });
      signal.addEventListener('abort', () => request.abort());
      if (conversion) request.open('PUT', this.address('/api/print/files', pin, '/document', conversion));
      else request.open('POST', this.address(`${this.prefix}/file`, pin));
      request.send(conversion ? file : form);
    });
  }

  private address(route: string, pin: string, rest = '', more: object = {}): string {
    const surname = this.surname();
    const query = new URLSearchParams({ ...more, ...(surname === undefined ? {} : { surname }) }).toString();
    return `${route}/${encodeURIComponent(pin)}${rest}${query && '?'}${query}`;
  }
}

const toContract = ({ pages, copies, twoSided }: PrintOptions): object => ({
  pages,
  copies,
  two_sided: twoSided,
});

/** What the person was about to do. */
export type Deed = 'register' | 'upload' | 'change' | 'print' | 'cancel' | 'remove' | 'printer';

/** What is wrong, and what to do. */
export interface Problem {
  readonly key: TextKey;
  readonly values: Readonly<Record<string, string | number>>;
}

interface Limits {
  readonly maxSize: number;
  readonly maxSheets: number;
  readonly formats: readonly string[];
}

export const problem = (key: TextKey, values: Problem['values'] = {}): Problem => ({ key, values });

export const megabytes = (bytes: number): number => Math.floor(bytes / 1024 / 1024);

export const limitValues = ({ maxSize, maxSheets, formats }: Limits): Problem['values'] => ({
  size: megabytes(maxSize),
  sheets: maxSheets,
  formats: formatNames(formats),
});

/** Why a document that was printed or mailed has no pin. */
export const problemOfCode = (code: string, limits: Limits): Problem =>
  problem(keys[code] ?? 'not-converted', { ...limitValues(limits), pages: '?' });

/** Null when nothing is wrong. @param pages how many the file has, 0 while nobody knows */
export function problemOf(deed: Deed, answer: Answer<unknown>, limits: Limits, pages = 0): Problem | null {
  if (answer.kind === 'ok') return null;
  if (answer.kind === 'offline') return problem('offline');
  const seconds = answer.wait ?? 60;
  // print-api's errors have words alone: the server says in them how many sheets are left
  const left = /(\d+) are left/.exec(answer.message)?.[1];
  const key = keyOf(deed, answer);
  return problem(
    key === 'wait' && seconds >= 100 ? 'wait-long' : key === 'quota' && left ? 'quota-left' : key,
    {
      status: answer.status,
      ...limitValues(limits),
      pages: pages || '?',
      seconds,
      minutes: Math.ceil(seconds / 60),
      left: left ?? '',
    },
  );
}

/** By the problem's code; else by the status, and where it matters by what was asked before it. */
const keys: Readonly<Record<string, TextKey>> = {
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

function keyOf(deed: Deed, { status, code, message }: Refused): TextKey {
  // an upload's refusals differ by their words alone
  if (message.includes('too many files')) return 'too-much-kept';
  if (deed === 'upload' && message.includes('count of page')) return 'too-many-sheets';
  if (deed === 'upload' && message.includes('end is missing')) return 'truncated';
  if (deed === 'upload' && message.includes('orrupted')) return 'corrupted';
  return keys[code] ?? keys[`${deed} ${status}`] ?? keys[status] ?? 'failed';
}

/** A lost answer and another try: the content is there all the same. */
export const isUploadedAlready = (answer: Answer<unknown>): boolean =>
  answer.kind === 'refused' && answer.status === 415 && answer.message.includes('already');
