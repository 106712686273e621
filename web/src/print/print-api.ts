import type { PrintJob } from '../printing/jobs';
import type { PrintOptions } from '../printing/pages';
import {
  request,
  parseErrorResponse,
  watchForSilence,
  type ApiResult,
  type RequestOptions,
} from '../ui/http';
import { ensureGuestKey, getGuestHeaders } from './guest-key';

/** A print that counts towards the owner's limit, or will once it has ended. */
export interface FilePrint {
  readonly id: string;
  readonly at: string;
  readonly terminalName: string | null;
  readonly sheets: number;
  readonly refund: 'requested' | 'declined' | 'granted' | null;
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
  /** The latest prints, newest first. */
  readonly prints?: readonly FilePrint[];
  readonly isGuest?: boolean;
  /** The sender's sheets. Null without a limit, or while a job is in progress. */
  readonly allowance?: {
    readonly limit: number;
    readonly left: number;
    readonly isDaily?: boolean;
    readonly released?: number;
  } | null;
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

  updateOptions(pin: string, options: PrintOptions): Promise<ApiResult<unknown>> {
    return send(this.buildUrl(`${this.prefix}/file`, pin), {
      method: 'PATCH',
      body: { options: toApiOptions(options) },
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

  cancelJob(pin: string): Promise<ApiResult<unknown>> {
    return send(this.buildUrl('/api/print/files', pin, '/job'), { method: 'DELETE' });
  }

  /** Cancels the print's job if it has not begun, and otherwise asks staff for a refund. */
  reportMissingPrint(
    pin: string,
    printId: string,
    owner: FileOwner | null,
  ): Promise<ApiResult<{ readonly isCancelled: boolean; readonly refund: FilePrint['refund'] }>> {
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

const toApiOptions = ({ pages, copies, twoSided, shortEdge, colour }: PrintOptions): object => ({
  pages,
  copies,
  two_sided: twoSided,
  short_edge: shortEdge,
  colour,
});

/**
 * Returns true if the API refused an upload because it already has the file. This happens when an upload
 * succeeded, but its response was lost and the page retried.
 */
export const isFileAlreadyUploaded = (result: ApiResult<unknown>): boolean =>
  result.kind === 'refused' && [409, 415].includes(result.status) && result.message.includes('already');
