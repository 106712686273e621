import type { Signed } from '../storage/database';
import { isJsonObject } from '../common/json';

const curve = { name: 'ECDSA', namedCurve: 'P-256' };
const algorithm = { name: 'ECDSA', hash: 'SHA-256' };
/** The maximum length of a signed text. It must fit the longest payload, the list of revoked readers. */
const maxSignedTextLength = 100_000;

const toBase64 = (bytes: ArrayBuffer): string => btoa(String.fromCharCode(...new Uint8Array(bytes)));
const fromBase64 = (text: string) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
const utf8Encoder = new TextEncoder();
const encodeUtf8 = (text: string) => utf8Encoder.encode(text);

/** Creates a non-extractable private key and its public key (SubjectPublicKeyInfo in base64). */
export async function createKeyPair(): Promise<{ privateKey: CryptoKey; publicKey: string }> {
  const { privateKey, publicKey } = await crypto.subtle.generateKey(curve, false, ['sign', 'verify']);
  return { privateKey, publicKey: toBase64(await crypto.subtle.exportKey('spki', publicKey)) };
}

export const importPublicKey = (publicKey: string): Promise<CryptoKey> =>
  crypto.subtle.importKey('spki', fromBase64(publicKey), curve, false, ['verify']);

/**
 * Serialises and signs a JSON payload.
 * @param kind The payload type, such as `scan`. It is signed too, so a `scan` cannot be passed off as a
 * `head`.
 */
export async function signMessage(key: CryptoKey, kind: string, fields: object): Promise<Signed> {
  const text = JSON.stringify({ kind, ...fields });
  return { text, signature: toBase64(await crypto.subtle.sign(algorithm, key, encodeUtf8(text))) };
}

/** Verifies the signature and kind of a signed value and returns its payload, or null if it is invalid. */
export async function verifyMessage(key: CryptoKey, kind: string, value: unknown) {
  if (!isJsonObject(value)) return null;
  const { text, signature } = value;
  if (typeof text !== 'string' || typeof signature !== 'string' || text.length > maxSignedTextLength)
    return null;
  try {
    if (!(await crypto.subtle.verify(algorithm, key, fromBase64(signature), encodeUtf8(text)))) return null;
    const payload: unknown = JSON.parse(text);
    return isJsonObject(payload) && payload.kind === kind ? { payload, signed: { text, signature } } : null;
  } catch {
    // The base64 or the JSON is malformed.
    return null;
  }
}
