// What a tab keeps for its user in session storage: form drafts and list positions. Both survive a reload and a
// time-out of the sign-in session. They are deleted when the session is ended, or another user signs in.
import { sessionData } from '../../shared/browser/site-data';

const kinds = ['drafts', 'lists'] as const;

export function getStorageKey(
  kind: (typeof kinds)[number],
  user = document.querySelector('main')?.dataset['user'] ?? '',
): string {
  return `${kind}:${user}`;
}

/** Deletes the data of all other users, and returns the list positions of this one. */
export function claimTab(user: string): string | null {
  const ownKeys = kinds.map((kind) => getStorageKey(kind, user));
  for (const key of listKeys()) {
    if (!ownKeys.includes(key)) sessionData.removeItem(key);
  }
  return sessionData.getItem(getStorageKey('lists', user));
}

export function saveListPositions(user: string, positions: string): void {
  sessionData.setItem(getStorageKey('lists', user), positions);
}

/**
 * Marks the history entry that Back or Forward has reached, because Blazor reports both like a followed link.
 * It must run before Blazor's own `popstate` listener, which sends `userState` to the server.
 */
export function markReturn(): void {
  history.replaceState({ ...(history.state as object | null), userState: 'return' }, '');
}

/** Deletes the data of all users in this tab. */
export function forgetUserData(): void {
  for (const key of [...kinds.map((kind) => getStorageKey(kind)), ...listKeys()]) sessionData.removeItem(key);
}

function listKeys(): string[] {
  try {
    // eslint-disable-next-line no-restricted-globals -- sessionData cannot list its keys.
    return Object.keys(sessionStorage).filter((key) => kinds.some((kind) => key.startsWith(`${kind}:`)));
  } catch {
    // Storage is blocked, so it holds nothing.
    return [];
  }
}
