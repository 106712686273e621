/** Sends the scanner's HTTP requests, and classifies their failures. */

import { asString, isJsonObject } from '../common/json';

/** The result of an API request. Error responses and network failures are returned as values, not thrown. */
export type ApiReply<T> = { readonly kind: 'ok'; readonly value: T } | ApiFailure;
export type ApiFailure =
  | { readonly kind: 'refused'; readonly status: number; readonly code: string; readonly description: string }
  /** The request failed with a network error. */
  | { readonly kind: 'offline' }
  /** The request may have been processed, but there was no usable response. */
  | { readonly kind: 'unknown'; readonly retryAfterSeconds: number | null; readonly isRateLimited?: true };

export const defaultTimeoutMs = 15_000;

/** The timeout for requests that an operator is waiting for. */
export const interactiveTimeoutMs = 5_000;

/** After this long without a response, the page says so. */
export const silenceMs = 3_000;

let overdueCount = 0;

/** Returns whether a request has been waiting for its response for longer than `silenceMs`. */
export const isResponseOverdue = (): boolean => overdueCount > 0;

/** Returns whether the API rejected the scanner's link. Such a reply says nothing about what was asked. */
export const isLinkRejection = (reply: ApiFailure): boolean =>
  reply.kind === 'refused' && /^(reader|campaign)_/.test(reply.code);

export const createJsonPost = (body: object): RequestInit => ({
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(body),
});

export async function request<T>(
  url: string,
  parse: (data: unknown) => T | null,
  timeoutMs = defaultTimeoutMs,
  init: RequestInit = {},
): Promise<ApiReply<T>> {
  let response: Response;
  let body: unknown;
  try {
    response = await watchForSilence(
      fetch(url, { ...init, cache: 'no-store', signal: AbortSignal.timeout(timeoutMs) }),
    );
    body = await response.json().catch((error: unknown) => {
      // A body that is not JSON comes from a captive portal or proxy.
      if (error instanceof SyntaxError) return undefined;
      throw error;
    });
  } catch (error) {
    // Before version 124, Chrome reports a timeout as an AbortError.
    const timedOut = error instanceof DOMException && ['TimeoutError', 'AbortError'].includes(error.name);
    return timedOut ? { kind: 'unknown', retryAfterSeconds: null } : { kind: 'offline' };
  }
  const { ok, status, headers } = response;
  if (ok) {
    const value = parse(isJsonObject(body) && 'err' in body ? body.data : body);
    return value === null ? { kind: 'unknown', retryAfterSeconds: null } : { kind: 'ok', value };
  }
  if (status >= 400 && status < 500 && ![408, 425, 429].includes(status) && isJsonObject(body)) {
    const code = asString(body.err_class) || asString(body.code) || String(status);
    const description = asString(body.err_desc) || asString(body.detail) || asString(body.title);
    return { kind: 'refused', status, code, description };
  }
  const retryAfter = Number(headers.get('retry-after') ?? Number.NaN);
  const retryAfterSeconds = Number.isFinite(retryAfter) ? retryAfter : null;
  return { kind: 'unknown', retryAfterSeconds, ...(status === 429 && { isRateLimited: true }) };
}

function watchForSilence(response: Promise<Response>): Promise<Response> {
  let isOverdue = false;
  const timer = setTimeout(() => {
    isOverdue = true;
    overdueCount++;
  }, silenceMs);
  return response.finally(() => {
    clearTimeout(timer);
    if (isOverdue) overdueCount--;
  });
}

/** Returns a cursor as an opaque string, or null if it is missing. */
export const parseCursor = (value: unknown): string | null =>
  typeof value === 'number' ? String(value) : asString(value) || null;
