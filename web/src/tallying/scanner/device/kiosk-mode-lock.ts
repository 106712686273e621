import { toHex } from '../../../shared/text/hex';
import { localData } from '../../../shared/browser/site-data';

export const kioskStorageKey = 'actors.kiosk';
const pbkdf2Iterations = 200_000;
const attemptsBeforeBackoff = 5;
const firstWaitMs = 30_000;
const maxWaitMs = 900_000;
export const minUnlockCodeLength = 4;

interface StoredLock {
  readonly salt: string;
  readonly hash: string;
  readonly tries: number;
  readonly waitUntil: number;
}

type UnlockResult = 'unlocked' | 'wrong' | { readonly waitSeconds: number };

/**
 * Stores and checks the code that unlocks a reader in kiosk mode. The code is stored as a PBKDF2 hash. After
 * five wrong codes, the user must wait before each new attempt, even after a reload.
 */
export class KioskModeLock {
  get isLocked(): boolean {
    return localData.getItem(kioskStorageKey) !== null;
  }

  /** Turns kiosk mode on, with `code` as the unlock code. Returns false if the code is too short. */
  async lock(code: string): Promise<boolean> {
    if (code.length < minUnlockCodeLength) return false;
    const salt = toHex(crypto.getRandomValues(new Uint8Array(16)));
    this.saveLock({ salt, hash: await hashUnlockCode(code, salt), tries: 0, waitUntil: 0 });
    return true;
  }

  async unlock(code: string): Promise<UnlockResult> {
    const stored = localData.getItem(kioskStorageKey);
    if (stored === null) return 'unlocked';
    const lock = JSON.parse(stored) as StoredLock;
    const remainingMs = lock.waitUntil - Date.now();
    // After too many wrong codes, the user must wait. A wait longer than `maxWaitMs` means that the device
    // clock was set back, so ignore it.
    if (remainingMs > 0 && remainingMs <= maxWaitMs) return { waitSeconds: Math.ceil(remainingMs / 1000) };
    if ((await hashUnlockCode(code, lock.salt)) === lock.hash) {
      localData.removeItem(kioskStorageKey);
      return 'unlocked';
    }
    const tries = lock.tries + 1;
    const waitMs =
      tries < attemptsBeforeBackoff
        ? 0
        : Math.min(maxWaitMs, firstWaitMs * 2 ** Math.min(10, tries - attemptsBeforeBackoff));
    this.saveLock({ ...lock, tries, waitUntil: waitMs > 0 ? Date.now() + waitMs : 0 });
    return waitMs > 0 ? { waitSeconds: Math.ceil(waitMs / 1000) } : 'wrong';
  }

  private saveLock(lock: StoredLock): void {
    localData.setItem(kioskStorageKey, JSON.stringify(lock));
  }
}

async function hashUnlockCode(code: string, salt: string): Promise<string> {
  const encoder = new TextEncoder();
  const key = await crypto.subtle.importKey('raw', encoder.encode(code), 'PBKDF2', false, ['deriveBits']);
  const parameters = {
    name: 'PBKDF2',
    hash: 'SHA-256',
    salt: encoder.encode(salt),
    iterations: pbkdf2Iterations,
  };
  return toHex(new Uint8Array(await crypto.subtle.deriveBits(parameters, key, 256)));
}
