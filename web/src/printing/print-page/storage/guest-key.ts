import { toHex } from '../../../shared/text/hex';
import { localData } from '../../../shared/browser/site-data';

/** The key outlives a visit. It names no person, and a new key would reset the daily limit. */
const storageKey = 'actors.print.guest';
const keyBytes = 16;

let isSaved = true;

/** Returns the header that identifies this device as a guest, or no header if it has never printed as one. */
export function getGuestHeaders(): Readonly<Record<string, string>> {
  const key = localData.getItem(storageKey);
  return key === null ? {} : { 'x-guest-key': key };
}

/** Gives this device a random key, unless it has one. */
export function ensureGuestKey(): void {
  if (localData.getItem(storageKey) !== null) return;
  const key = toHex(crypto.getRandomValues(new Uint8Array(keyBytes)));
  isSaved = localData.setItem(storageKey, key);
}

/** Returns false if the device has a key that will be lost when the page is closed. */
export const isGuestKeySaved = (): boolean => isSaved;
