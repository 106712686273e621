#!/usr/bin/env node
// Decodes an image of a certificate's QR code and verifies it using only third-party libraries.
// Usage: node tests/independent/verify.mjs code.png keys.json
// keys.json is a JWK set. Prints {"text","keyId","claims"} with the CWT claims by number, or prints the error
// and exits with code 1.
import { subtle } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { cborDecode, CoseKey, RegisteredCwtHeaderClaimKey, Sign1, SignatureAlgorithm } from '@owf/cose';
import { decode as decodeBase45 } from 'base45';
import jsqr from 'jsqr';
import { PNG } from 'pngjs';

const prefix = 'AC1:';

/** @param {Buffer} picture */
export function readQr(picture) {
  const { data, width, height } = PNG.sync.read(picture);
  const read = /** @type {any} */ (jsqr).default ?? jsqr;
  const code = read(new Uint8ClampedArray(data), width, height);
  if (!code) throw new Error('no QR code in the picture');
  return /** @type {string} */ (code.data);
}

/**
 * @param {string} text
 * @param {{ keys: { kid: string, x: string, y: string }[] }} keySet
 */
export async function verify(text, keySet) {
  if (!text.startsWith(prefix)) throw new Error(`the text does not start with ${prefix}`);
  const message = cborDecode(decodeBase45(text.slice(prefix.length)));
  if (!(message instanceof Sign1) || !message.payload) throw new Error('not a COSE_Sign1 with a payload');
  const keyIdBytes = message.protectedHeaders.headers.get(RegisteredCwtHeaderClaimKey.KeyId);
  const keyId = Buffer.from(keyIdBytes).toString('base64url');
  const candidates = keySet.keys.filter(({ kid }) => kid === keyId);
  if (candidates.length === 0) throw new Error('no key of this id');
  for (const { x, y } of candidates) {
    const key = CoseKey.fromJwk({ kty: 'EC', crv: 'P-256', x, y });
    if (await message.verifySignature({ key }, { verify: verifyEs256 })) {
      return { text, keyId, claims: plain(cborDecode(message.payload)) };
    }
  }
  throw new Error('the signature is not valid');
}

/**
 * The COSE library builds the signed bytes, and leaves the cryptography to the platform.
 * @type {import('@owf/cose').Sign1Context['verify']}
 */
async function verifyEs256({ toBeVerified, signature, key, algorithm }) {
  if (algorithm !== SignatureAlgorithm.ES256) throw new Error('the algorithm is not ES256');
  const es256 = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const publicKey = await subtle.importKey('raw', Uint8Array.from(key.publicKey), es256, false, ['verify']);
  return subtle.verify(es256, publicKey, Uint8Array.from(signature), Uint8Array.from(toBeVerified));
}

/** Maps become objects, bytes become hexadecimal. @param {unknown} value @returns {unknown} */
function plain(value) {
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, entry]) => [key, plain(entry)]));
  if (Array.isArray(value)) return value.map(plain);
  if (value instanceof Uint8Array) return value.toHex();
  // Integers of more than 32 bits, such as dates after 2106, are decoded as bigint, which JSON rejects.
  return typeof value === 'bigint' ? Number(value) : value;
}

if (import.meta.main) {
  const [, , picture, keys] = process.argv;
  if (!picture || !keys) throw new Error('usage: verify.mjs code.png keys.json');
  try {
    const keySet = JSON.parse(readFileSync(keys, 'utf8'));
    console.log(JSON.stringify(await verify(readQr(readFileSync(picture)), keySet)));
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 1;
  }
}
