import type { JobState, PrintJob } from '../../common/jobs';
import type { PrintOptions } from '../../common/pages';
import {
  request,
  parseErrorResponse,
  watchForSilence,
  type ApiResult,
  type RequestOptions,
} from '../../../shared/network/http';
import type { OptionsChange } from '../files/file-options';
import { ensureGuestKey, getGuestHeaders } from '../storage/guest-key';

/** One print of a file, from the moment that it was ordered. */
export interface FilePrint {
  readonly id: string;
  /** When the terminal began the print, or else when it was ordered. */
  readonly at: string;
  readonly terminalName: string | null;
  readonly state: JobState;
  readonly reason: string | null;
  /** The printer's last fault during this print, or null. */
  readonly fault: string | null;
  /** The sheets of the whole print. */
  readonly ordered: number;
  /** The sheets that have come out so far. */
  readonly printed: number;
  /** Whether the print is waiting or paused. */
  readonly canCancel: boolean;
  readonly refund: 'requested' | 'declined' | 'granted' | null;
}

/** How many sheets the sender of a file may print. */
export interface Allowance {
  readonly limit: number;
  readonly left: number;
  readonly isDaily?: boolean;
  readonly released?: number;
  /** Why the sender may not print at all. */
  readonly refusal?: 'guest-printing-off' | 'membership-ended' | null;
  /** The last day of a membership that has ended, such as `2026-06-30`. */
  readonly lastDay?: string | null;
}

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
  readonly job: PrintJob | null;
  /** The latest prints that count towards the sender's limit, or will. */
  readonly prints: readonly FilePrint[];
  /** The latest other prints, such as those that were refused or ended without a sheet. */
  readonly uncountedPrints: readonly FilePrint[];
  readonly isGuest?: boolean;
  /** Null without a limit, or while a job is in progress. */
  readonly allowance?: Allowance | null;
}

/** Print options as the print-api routes name them. */
interface ApiOptions {
  readonly pages: string;
  readonly copies: number;
  readonly two_sided: boolean;
  readonly short_edge?: boolean;
  readonly colour?: boolean | null;
}

/** An upload that has made no progress for this long has failed. It leaves time for a queue of conversions. */
const stalledUploadMs = 300_000;

/** The member who owns a file. */
export interface FileOwner {
  readonly surname: string;
  readonly number: string;
}

/**
 * The client for the printing API. It needs no token, because a file's PIN gives access to that file.
 * Requests also carry the owner's surname. The API requires it when it suspects that someone is guessing
 * PINs. A guest's requests carry the device's key instead, which is also needed to change a guest's file.
 */
export class PrintApi {
  constructor(
    private readonly prefix: string,
    private readonly getSurname: () => string | undefined,
  ) {}

  /**
   * Creates a file without content and returns its PIN. Call `upload` next.
   * @param owner The member, or null for a guest.
   */
  createFile(
    owner: FileOwner | null,
    filename: string,
    options: PrintOptions,
  ): Promise<ApiResult<{ readonly pin: string }>> {
    if (!owner) ensureGuestKey();
    const body = { ...owner, filename, source: 'actors-print', options: toApiOptions(options) };
    return send(`${this.prefix}/file`, { body });
  }

  /** Changes some options, even if the page is closed meanwhile, and returns all of them. */
  updateOptions(pin: string, change: OptionsChange): Promise<ApiResult<PrintOptions>> {
    return send(this.buildUrl(`${this.prefix}/file`, pin), {
      method: 'PATCH',
      body: { options: toApiOptions(change) },
      keepalive: true,
      read: async (response) => fromApiOptions(((await response.json()) as { options: ApiOptions }).options),
    });
  }

  deleteFile(pin: string, owner: FileOwner | null): Promise<ApiResult<unknown>> {
    const query = new URLSearchParams({ ...owner }).toString();
    return send(`${this.prefix}/file/${encodeURIComponent(pin)}?${query}`, { method: 'DELETE' });
  }

  print(qrToken: string, pins: readonly string[]): Promise<ApiResult<unknown>> {
    return send(`${this.prefix}/qr`, {
      body: { qr_token: qrToken, files: pins, surname: this.getSurname() },
    });
  }

  getFile(pin: string): Promise<ApiResult<PrintFile>> {
    return send(this.buildUrl('/api/print/files', pin), { isPoll: true });
  }

  cancelPrint(pin: string, printId: string): Promise<ApiResult<unknown>> {
    return send(this.buildUrl('/api/print/files', pin, `/prints/${printId}`), { method: 'DELETE' });
  }

  /** Cancels the print if it has not begun, and otherwise asks staff for a refund. */
  reportMissingPrint(
    pin: string,
    printId: string,
    owner: FileOwner | null,
  ): Promise<ApiResult<{ readonly refund: FilePrint['refund'] }>> {
    const url = this.buildUrl('/api/print/files', pin, `/missing-prints/${printId}`);
    return send(url, { method: 'PUT', body: { ...owner } });
  }

  /** Downloads a file for the preview. Returns null on failure. */
  async downloadContent(storedName: string): Promise<Uint8Array | null> {
    try {
      // The content never changes, so use plain `fetch`. `request` would bypass the HTTP cache.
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
      // Set the MIME type here, because a file picked on a phone may not have one.
      form.append('file', new File([file], file.name, { type: 'application/pdf' }));
      let stopWaiting = waitForProgress(xhr);
      xhr.upload.addEventListener('progress', ({ loaded, total }) => {
        stopWaiting();
        stopWaiting = waitForProgress(xhr);
        onProgress(loaded / total);
      });
      // `loadend` fires on success, error and abort.
      xhr.addEventListener('loadend', () => {
        stopWaiting();
        const { status, responseText } = xhr;
        if (status === 0) resolve({ kind: 'offline' });
        else if (status < 400) resolve({ kind: 'ok', value: null });
        else resolve(parseErrorResponse(status, responseText, xhr.getResponseHeader('retry-after')));
      });
      signal.addEventListener('abort', () => xhr.abort());
      // Ask for error messages in English, because the page recognises some errors by their wording. The
      // print-api upload route already answers in English.
      const query = { ...conversion, language: 'en' };
      if (conversion) xhr.open('PUT', this.buildUrl('/api/print/files', pin, '/document', query));
      else xhr.open('POST', this.buildUrl(`${this.prefix}/file`, pin));
      for (const [name, value] of Object.entries(getGuestHeaders())) xhr.setRequestHeader(name, value);
      xhr.send(conversion ? file : form);
    });
  }

  private buildUrl(route: string, pin: string, suffix = '', extraQuery: object = {}): string {
    const surname = this.getSurname();
    const query = new URLSearchParams({
      ...extraQuery,
      ...(surname === undefined ? {} : { surname }),
    }).toString();
    return `${route}/${encodeURIComponent(pin)}${suffix}${query && '?'}${query}`;
  }
}

/** Reports an upload's silence and finally aborts it, unless the returned function is called first. */
function waitForProgress(xhr: XMLHttpRequest): () => void {
  const timer = setTimeout(() => xhr.abort(), stalledUploadMs);
  let endSilence = () => {};
  void watchForSilence(new Promise<void>((resolve) => (endSilence = resolve)));
  return () => {
    clearTimeout(timer);
    endSilence();
  };
}

const send = <T>(url: string, options: RequestOptions<T> = {}): Promise<ApiResult<T>> =>
  request(url, { ...options, headers: getGuestHeaders() });

const toApiOptions = ({ pages, copies, twoSided, shortEdge, colour }: OptionsChange): object => ({
  pages,
  copies,
  two_sided: twoSided,
  short_edge: shortEdge,
  colour,
});

const fromApiOptions = (options: ApiOptions): PrintOptions => ({
  pages: options.pages,
  copies: options.copies,
  twoSided: options.two_sided,
  shortEdge: options.short_edge ?? false,
  colour: options.colour ?? null,
});

/**
 * Returns true if the API refused an upload because it already has the file. This happens when an upload
 * succeeded, but its response was lost and the page retried.
 */
export const isFileAlreadyUploaded = (result: ApiResult<unknown>): boolean =>
  result.kind === 'refused' && [409, 415].includes(result.status) && result.message.includes('already');
