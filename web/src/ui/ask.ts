/** What came of a question to the server: refusals and outages are values. */
export type Answer<T> = { readonly kind: 'ok'; readonly value: T } | Refused | { readonly kind: 'offline' };

export interface Refused {
  readonly kind: 'refused';
  readonly status: number;
  /** Of the server's problem; empty where it gave none. */
  readonly code: string;
  /** The server's words, in English. */
  readonly message: string;
  /** In how many seconds one may try again. */
  readonly wait: number | null;
}

export interface Question<T> {
  /** GET, and POST with a body, when left out. */
  readonly method?: string;
  readonly token?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Sent as JSON. */
  readonly body?: unknown;
  /** Whether it is sent though the page is left. */
  readonly keepalive?: boolean;
  readonly patienceMs?: number;
  /** JSON when left out; what cannot be read is no answer. */
  readonly read?: (response: Response) => Promise<T>;
}

export async function ask<T>(url: string, question: Question<T> = {}): Promise<Answer<T>> {
  const { token, body, keepalive = false, patienceMs = 15_000, read = json<T> } = question;
  try {
    const response = await fetch(url, {
      method: question.method ?? (body === undefined ? 'GET' : 'POST'),
      headers: {
        ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        ...question.headers,
      },
      body: body === undefined ? null : JSON.stringify(body),
      cache: 'no-store',
      keepalive,
      signal: AbortSignal.timeout(patienceMs),
    });
    return response.ok
      ? { kind: 'ok', value: await read(response) }
      : readProblem(response.status, await response.text(), response.headers.get('retry-after'));
  } catch {
    return { kind: 'offline' };
  }
}

/** Null where the answer has no body. */
async function json<T>(response: Response): Promise<T> {
  const text = await response.text();
  return (text === '' ? null : JSON.parse(text)) as T;
}

export function readProblem(status: number, text: string, retryAfter: string | null): Refused {
  const wait = Number(retryAfter ?? Number.NaN);
  const { code, message, detail, title } = problemIn(text);
  const said = [message, detail, title].find((words) => typeof words === 'string');
  return {
    kind: 'refused',
    status,
    code: typeof code === 'string' ? code : '',
    message: said ?? '',
    wait: Number.isFinite(wait) ? wait : null,
  };
}

function problemIn(text: string): Readonly<Record<string, unknown>> {
  try {
    return (JSON.parse(text) ?? {}) as Readonly<Record<string, unknown>>;
  } catch {
    // not a problem document
    return {};
  }
}

/** Thrown when something does not go, with the code of the server's problem; `offline` where it does not answer. */
export class AskError extends Error {
  constructor(
    readonly code: string,
    message: string,
  ) {
    super(message);
  }
}

/** For those who can do nothing without the answer. */
export async function need<T>(url: string, question?: Question<T>): Promise<T> {
  const answer = await ask(url, question);
  if (answer.kind === 'ok') return answer.value;
  if (answer.kind === 'offline') throw new AskError('offline', 'The server does not answer.');
  throw new AskError(answer.code || String(answer.status), answer.message || String(answer.status));
}

/** Asks until it is answered. @param onTry hears of each try whether it was */
export async function insist<T>(
  url: string,
  everyMs: number,
  onTry?: (isAnswered: boolean) => void,
): Promise<T> {
  for (;;) {
    const answer = await ask<T>(url);
    onTry?.(answer.kind === 'ok');
    if (answer.kind === 'ok') return answer.value;
    await pause(everyMs);
  }
}

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
