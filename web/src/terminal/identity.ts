import { request, pause, type ApiResult } from '../ui/ask';
import { localData } from '../ui/site-data';

const storageKey = 'actors.terminal';
const pollMs = 2_000;
const retryMs = 10_000;

/** The terminal's credentials and printer settings. */
export interface Identity {
  readonly token: string;
  readonly name: string;
  /** Whether sheets are displayed on the screen instead of printed. */
  readonly simulate: boolean;
  /** Whether the printer always prints on both sides of a sheet. */
  readonly duplex: boolean;
}

/**
 * Saves the identity in local storage. If that is blocked, uses `history.state`, which survives a reload but not a
 * browser restart.
 */
export function saveIdentity(identity: Identity): void {
  if (!localData.setItem(storageKey, JSON.stringify(identity))) history.replaceState(identity, '');
}

export function forgetIdentity(): void {
  localData.removeItem(storageKey);
  history.replaceState(null, '');
}

function storedIdentity(): Identity | null {
  try {
    const stored = JSON.parse(localData.getItem(storageKey) ?? 'null') as Identity | null;
    return typeof stored?.token === 'string' ? stored : null;
  } catch {
    return null;
  }
}

/**
 * Reads the terminal's token and settings from a URL fragment: `#token=…&name=…&simulate&duplex`. A setting
 * that is omitted keeps its previous value. To turn a flag off, use `=no`, as in `&duplex=no`.
 */
export function parseIdentity(hash: string, before: Identity | null): Identity | null {
  const parameters = new URLSearchParams(hash.replace(/^#/, ''));
  const token = parameters.get('token') ?? before?.token;
  if (!token) return null;
  const known = token === before?.token ? before : null;
  const flag = (name: 'simulate' | 'duplex') =>
    parameters.has(name) ? parameters.get(name) !== 'no' : known?.[name] === true;
  return {
    token,
    name: parameters.get('name') ?? known?.name ?? '',
    simulate: flag('simulate'),
    duplex: flag('duplex'),
  };
}

/** Loads the identity and removes it from the URL, so that the token is not visible on the screen. */
export function takeIdentity(): Identity | null {
  const identity = parseIdentity(location.hash, (history.state as Identity | null) ?? storedIdentity());
  if (location.hash !== '') history.replaceState(null, '', location.pathname);
  if (identity) saveIdentity(identity);
  return identity;
}

/**
 * Pairs this terminal with the API and returns its token and name. Shows a pairing code until staff confirm it, and
 * replaces the code whenever it expires.
 */
export async function pair(
  show: (code: string | null) => void,
  wait = pause,
): Promise<Pick<Identity, 'token' | 'name'>> {
  for (;;) {
    const opened = await request<{ id: string; code: string }>('/api/print/pairings', { method: 'POST' });
    show(opened.kind === 'ok' ? opened.value.code : null);
    if (opened.kind !== 'ok') {
      await wait(retryMs);
      continue;
    }
    let claimed: ApiResult<{ token: string | null; name: string | null }>;
    do {
      await wait(pollMs);
      claimed = await request(`/api/print/pairings/${encodeURIComponent(opened.value.id)}`);
      if (claimed.kind === 'ok' && claimed.value.token)
        return { token: claimed.value.token, name: claimed.value.name ?? '' };
      // Keep polling after transient failures. Only 404 means that the code has expired.
    } while (claimed.kind !== 'refused' || claimed.status !== 404);
  }
}
