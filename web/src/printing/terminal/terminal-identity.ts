import { request, sleep, type ApiResult } from '../../shared/network/http';
import { localData } from '../../shared/browser/site-data';

const storageKey = 'actors.terminal';
const pollIntervalMs = 2_000;
const retryDelayMs = 10_000;

/** The terminal's credentials and printer settings. */
export interface TerminalIdentity {
  readonly token: string;
  readonly name: string;
  /** Whether the printer always prints on both sides of a sheet. */
  readonly duplex: boolean;
}

/** The sample terminal lives in its tab only, so that it never replaces a real terminal in the same browser. */
export const isSampleToken = (token: string): boolean => token.startsWith('act_sample_');

/**
 * Saves the terminal's token and settings in local storage. If that is blocked, uses `history.state`, which
 * survives a reload but not a browser restart.
 */
export function saveIdentity(identity: TerminalIdentity): void {
  if (isSampleToken(identity.token) || !localData.setItem(storageKey, JSON.stringify(identity)))
    history.replaceState(identity, '');
}

export function forgetIdentity(): void {
  localData.removeItem(storageKey);
  history.replaceState(null, '');
}

export function loadIdentity(): TerminalIdentity | null {
  try {
    const stored = JSON.parse(localData.getItem(storageKey) ?? 'null') as TerminalIdentity | null;
    return typeof stored?.token === 'string' ? stored : null;
  } catch {
    return null;
  }
}

/**
 * Reads the terminal's token and settings from a URL fragment: `#token=…&name=…&duplex`. An omitted
 * setting keeps its previous value, unless the token has changed. `duplex=no` turns that flag off.
 */
export function parseIdentity(hash: string, previous: TerminalIdentity | null): TerminalIdentity | null {
  const parameters = new URLSearchParams(hash.replace(/^#/, ''));
  const token = parameters.get('token') ?? previous?.token;
  if (!token) return null;
  const known = token === previous?.token ? previous : null;
  return {
    token,
    name: parameters.get('name') ?? known?.name ?? '',
    duplex: parameters.has('duplex') ? parameters.get('duplex') !== 'no' : known?.duplex === true,
  };
}

/**
 * Returns the terminal's token and settings from the URL fragment or from storage, and saves them. Also
 * removes the fragment from the URL, so that the address bar does not show the token.
 */
export function resolveIdentity(): TerminalIdentity | null {
  const identity = parseIdentity(location.hash, (history.state as TerminalIdentity | null) ?? loadIdentity());
  if (location.hash !== '') history.replaceState(null, '', location.pathname + location.search);
  if (identity) saveIdentity(identity);
  return identity;
}

/**
 * Registers this terminal with the API and returns its token and name. Shows a pairing code until staff
 * confirm it, and replaces the code whenever it expires.
 */
export async function pairTerminal(
  show: (code: string | null) => void,
  wait = sleep,
): Promise<Pick<TerminalIdentity, 'token' | 'name'>> {
  for (;;) {
    const pairing = await request<{ id: string; code: string }>('/api/print/pairings', {
      method: 'POST',
      isPoll: true,
    });
    show(pairing.kind === 'ok' ? pairing.value.code : null);
    if (pairing.kind !== 'ok') {
      await wait(retryDelayMs);
      continue;
    }
    let pollResult: ApiResult<{ token: string | null; name: string | null }>;
    do {
      await wait(pollIntervalMs);
      pollResult = await request(`/api/print/pairings/${encodeURIComponent(pairing.value.id)}`, {
        isPoll: true,
      });
      if (pollResult.kind === 'ok' && pollResult.value.token)
        return { token: pollResult.value.token, name: pollResult.value.name ?? '' };
      // Keep polling after transient failures. Only 404 means that the code has expired.
    } while (pollResult.kind !== 'refused' || pollResult.status !== 404);
  }
}
