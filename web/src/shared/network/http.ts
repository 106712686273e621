/** The result of an API request: success (`ok`), an error response (`refused`) or no response (`offline`). */
export type ApiResult<T> =
  { readonly kind: 'ok'; readonly value: T } | ErrorResponse | { readonly kind: 'offline' };

export interface ErrorResponse {
  readonly kind: 'refused';
  readonly status: number;
  /** The API's error code, such as `file_too_large`. It is empty if the response has none. */
  readonly code: string;
  /** The API's error message, in the visitor's language. The print-api routes answer in English. */
  readonly message: string;
  /** The Retry-After delay in seconds, or null. */
  readonly retryAfterSeconds: number | null;
}

export interface RequestOptions<T> {
  /** Defaults to POST if there is a body, otherwise GET. */
  readonly method?: string;
  readonly token?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Sent as JSON. */
  readonly body?: unknown;
  /** Whether the request continues after the page is unloaded. */
  readonly keepalive?: boolean;
  readonly timeoutMs?: number;
  /** Whether the page repeats this request to stay up to date. The outage notice then reports its failure. */
  readonly isPoll?: boolean;
  /** Reads the response body, by default as JSON. If it throws, the result is `offline`. */
  readonly read?: (response: Response) => Promise<T>;
}

/** Learns how the page's requests fare. */
export interface RequestObserver {
  /** Called when a request is sent. `answer` settles when the response begins, or the request fails. */
  onSent(answer: Promise<unknown>, isPoll: boolean): void;
  onPolled(url: string, result: ApiResult<unknown>): void;
}

/** A device clock that is this close to the API's is more exact than the `Date` header. */
const clockToleranceMs = 5_000;

let observer: RequestObserver | undefined;
let clockOffsetMs = 0;

/** Sets the page's only observer. */
export function observeRequests(next: RequestObserver): void {
  observer = next;
}

/** Lets the outage notice report it if `answer` is late. `request` does so by itself. */
export function watchForSilence<T>(answer: Promise<T>, isPoll = false): Promise<T> {
  observer?.onSent(answer, isPoll);
  return answer;
}

/** Returns the time in Unix milliseconds. Unlike `Date.now`, it is right even if the device's date is wrong. */
export const getApiTime = (): number => Date.now() + clockOffsetMs;

/** Sends a request with a timeout. Never throws. */
export async function request<T>(url: string, options: RequestOptions<T> = {}): Promise<ApiResult<T>> {
  const result = await send(url, options);
  if (options.isPoll) observer?.onPolled(url, result);
  return result;
}

async function send<T>(url: string, options: RequestOptions<T>): Promise<ApiResult<T>> {
  const { token, body, keepalive = false, timeoutMs = 15_000, read = readJson<T> } = options;
  try {
    const answer = fetch(url, {
      method: options.method ?? (body === undefined ? 'GET' : 'POST'),
      headers: {
        ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        ...options.headers,
      },
      body: body === undefined ? null : JSON.stringify(body),
      cache: 'no-store',
      keepalive,
      signal: AbortSignal.timeout(timeoutMs),
    });
    const response = await watchForSilence(answer, options.isPoll);
    const offsetMs = Date.parse(response.headers.get('date') ?? '') - Date.now();
    if (!Number.isNaN(offsetMs)) clockOffsetMs = Math.abs(offsetMs) > clockToleranceMs ? offsetMs : 0;
    return response.ok
      ? { kind: 'ok', value: await read(response) }
      : parseErrorResponse(response.status, await response.text(), response.headers.get('retry-after'));
  } catch {
    return { kind: 'offline' };
  }
}

/** Parses a JSON body. Returns null if it is empty. */
async function readJson<T>(response: Response): Promise<T> {
  const text = await response.text();
  return (text === '' ? null : JSON.parse(text)) as T;
}

export function parseErrorResponse(status: number, text: string, retryAfter: string | null): ErrorResponse {
  const retryAfterSeconds = Number(retryAfter ?? Number.NaN);
  const { code, message, detail, title } = parseProblemDetails(text);
  const description = [message, detail, title].find((words) => typeof words === 'string');
  return {
    kind: 'refused',
    status,
    code: typeof code === 'string' ? code : '',
    message: description ?? '',
    retryAfterSeconds: Number.isFinite(retryAfterSeconds) ? retryAfterSeconds : null,
  };
}

function parseProblemDetails(text: string): Readonly<Record<string, unknown>> {
  try {
    return (JSON.parse(text) ?? {}) as Readonly<Record<string, unknown>>;
  } catch {
    // The body is not JSON.
    return {};
  }
}

/** A failed request. `code` is the API's error code, or `offline` if there was no response. */
export class ApiError extends Error {
  constructor(
    readonly code: string,
    message: string,
    /** Whether the API refused the request for a reason that does not pass by itself. */
    readonly isPermanent = false,
    /** The HTTP status, or 0 if there was no response. */
    readonly status = 0,
  ) {
    super(message);
  }
}

/** Sends a request and returns the response body. Throws an `ApiError` on failure. */
export async function requestOrThrow<T>(url: string, options?: RequestOptions<T>): Promise<T> {
  const result = await request(url, options);
  if (result.kind === 'ok') return result.value;
  if (result.kind === 'offline') throw new ApiError('offline', 'The server does not answer.');
  const { status, code, message } = result;
  const isPermanent = status < 500 && ![408, 425, 429].includes(status);
  throw new ApiError(code || String(status), message || String(status), isPermanent, status);
}

/** Repeats a GET request until it succeeds, and returns the response body. */
export async function getUntilSuccessful<T>(url: string, retryDelayMs: number): Promise<T> {
  for (;;) {
    const result = await request<T>(url, { isPoll: true });
    if (result.kind === 'ok') return result.value;
    await sleep(retryDelayMs);
  }
}

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
