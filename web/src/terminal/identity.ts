import { ask, pause, type Answer } from '../ui/ask';
import { localData } from '../ui/site-data';

const storageKey = 'actors.terminal';
const pollMs = 2_000;
const retryMs = 10_000;

/** What this kiosk is. */
export interface Identity {
  readonly token: string;
  readonly name: string;
  /** Nothing comes out on paper: its sheets are shown. */
  readonly simulate: boolean;
  /** The printer uses both sides of every sheet. */
  readonly duplex: boolean;
}

/** Where site data is blocked the history entry has it: that survives a reload, though not a restart. */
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
 * `#token=…&simulate&duplex&name=…`; what is not said stays as it was. `&duplex` and `&duplex=yes` turn it on,
 * `&duplex=no` off.
 */
export function identityOf(hash: string, before: Identity | null): Identity | null {
  const said = new URLSearchParams(hash.replace(/^#/, ''));
  const token = said.get('token') ?? before?.token;
  if (!token) return null;
  const known = token === before?.token ? before : null;
  const flag = (name: 'simulate' | 'duplex') =>
    said.has(name) ? said.get(name) !== 'no' : known?.[name] === true;
  return {
    token,
    name: said.get('name') ?? known?.name ?? '',
    simulate: flag('simulate'),
    duplex: flag('duplex'),
  };
}

/** Takes the identity out of the address, so that nobody photographs the token. */
export function takeIdentity(): Identity | null {
  const identity = identityOf(location.hash, (history.state as Identity | null) ?? storedIdentity());
  if (location.hash !== '') history.replaceState(null, '', location.pathname);
  if (identity) saveIdentity(identity);
  return identity;
}

/** Shows code after code until the staff confirm one. */
export async function pair(
  show: (code: string | null) => void,
  wait = pause,
): Promise<Pick<Identity, 'token' | 'name'>> {
  for (;;) {
    const opened = await ask<{ id: string; code: string }>('/api/print/pairings', { method: 'POST' });
    show(opened.kind === 'ok' ? opened.value.code : null);
    if (opened.kind !== 'ok') {
      await wait(retryMs);
      continue;
    }
    let claimed: Answer<{ token: string | null; name: string | null }>;
    do {
      await wait(pollMs);
      claimed = await ask(`/api/print/pairings/${encodeURIComponent(opened.value.id)}`);
      if (claimed.kind === 'ok' && claimed.value.token)
        return { token: claimed.value.token, name: claimed.value.name ?? '' };
      // without an answer the code may still be good
    } while (claimed.kind !== 'refused' || claimed.status !== 404);
  }
}
