import type { Signed } from '../shared/database';
import { isJson } from '../shared/server';

const curve = { name: 'ECDSA', namedCurve: 'P-256' };
const algorithm = { name: 'ECDSA', hash: 'SHA-256' };
/** A list of revoked readers is the longest. */
const maxLength = 100_000;

const toBase64 = (bytes: ArrayBuffer): string => btoa(String.fromCharCode(...new Uint8Array(bytes)));
const fromBase64 = (text: string) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
const encode = (text: string) => new TextEncoder().encode(text);

/** A key that no script can read, and its public half as SubjectPublicKeyInfo in base64. */
export async function createKey(): Promise<{ privateKey: CryptoKey; publicKey: string }> {
  const { privateKey, publicKey } = await crypto.subtle.generateKey(curve, false, ['sign', 'verify']);
  return { privateKey, publicKey: toBase64(await crypto.subtle.exportKey('spki', publicKey)) };
}

export const importKey = (publicKey: string): Promise<CryptoKey> =>
  crypto.subtle.importKey('spki', fromBase64(publicKey), curve, false, ['verify']);

/** @param kind tells it from other texts that the same key signs */
export async function sign(key: CryptoKey, kind: string, members: object): Promise<Signed> {
  const text = JSON.stringify({ kind, ...members });
  return { text, signature: toBase64(await crypto.subtle.sign(algorithm, key, encode(text))) };
}

/** What a text says, when this key signed it as one of this kind; else null. */
export async function verify(key: CryptoKey, kind: string, value: unknown) {
  if (!isJson(value)) return null;
  const { text, signature } = value;
  if (typeof text !== 'string' || typeof signature !== 'string' || text.length > maxLength) return null;
  try {
    if (!(await crypto.subtle.verify(algorithm, key, fromBase64(signature), encode(text)))) return null;
    const said: unknown = JSON.parse(text);
    return isJson(said) && said.kind === kind ? { said, signed: { text, signature } } : null;
  } catch {
    // no base64, or no JSON
    return null;
  }
}
