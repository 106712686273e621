// Up to Actors 2.3, the public pages kept a visitor in local storage without asking whose device it was.
import { toHex } from '../shared/text/hex';
import { localData } from '../shared/browser/site-data';

interface Member {
  readonly surname: string;
  readonly number: string;
}

const names = ['owner', 'files', 'printer', 'printer-from-link'] as const;
const sealedKey = 'actors.print.sealed';
const nonceBytes = 12;
const keyIterations = 200_000;

export const removeSavedMeetingName = (): void => localData.removeItem('actors.meeting.name');

/**
 * Removes the print page's visitor. A member's PINs and personal printer may exist nowhere else, so they are
 * encrypted with the surname and number, which the next visitor does not know.
 */
export async function sealSavedPrintVisitor(): Promise<void> {
  const texts = names.map((name) => [name, localData.getItem(`actors.print.${name}`)] as const);
  for (const name of names) localData.removeItem(`actors.print.${name}`);
  try {
    const { owner, ...values } = Object.fromEntries(
      texts.map(([name, text]) => [name, JSON.parse(text ?? 'null') as unknown]),
    );
    if (!owner) return;
    const iv = crypto.getRandomValues(new Uint8Array(nonceBytes));
    const key = await deriveKey(owner as Member, iv);
    const sealed = await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, key, encode(JSON.stringify(values)));
    localData.setItem(sealedKey, toHex(iv) + toHex(new Uint8Array(sealed)));
  } catch {
    // The values are damaged, or the page was loaded by plain HTTP, where browsers offer no encryption.
  }
}

/** Returns and removes what was sealed, if it is this member's. */
export async function takeSealedPrintVisitor(member: Member): Promise<Record<string, unknown> | null> {
  const hex = localData.getItem(sealedKey);
  if (hex === null) return null;
  const bytes = Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));
  const iv = bytes.slice(0, nonceBytes);
  try {
    const key = await deriveKey(member, iv);
    const json = await crypto.subtle.decrypt({ name: 'AES-GCM', iv }, key, bytes.slice(nonceBytes));
    if (localData.getItem(sealedKey) === null) return null;
    localData.removeItem(sealedKey);
    return JSON.parse(new TextDecoder().decode(json)) as Record<string, unknown>;
  } catch {
    return null;
  }
}

/** Ignores case, accents, punctuation and leading zeros, because the member may type them differently. */
async function deriveKey({ surname, number }: Member, salt: Uint8Array<ArrayBuffer>): Promise<CryptoKey> {
  const simplify = (text: string) =>
    text
      .normalize('NFKD')
      .replace(/[^\p{L}\p{N}]/gu, '')
      .replace(/^0+/, '')
      .toUpperCase();
  const secret = encode(`${simplify(surname)} ${simplify(number)}`);
  const material = await crypto.subtle.importKey('raw', secret, 'PBKDF2', false, ['deriveKey']);
  return crypto.subtle.deriveKey(
    { name: 'PBKDF2', hash: 'SHA-256', salt, iterations: keyIterations },
    material,
    { name: 'AES-GCM', length: 256 },
    false,
    ['encrypt', 'decrypt'],
  );
}

const encode = (text: string) => new TextEncoder().encode(text);
