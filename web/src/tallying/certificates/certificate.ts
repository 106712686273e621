import { CborTag, decodeCbor, type CborValue } from './cbor';
import { toHex } from '../../shared/text/hex';
import { normaliseTypedCode } from '../../shared/text/typed-code';

/** A public key that verifies a campaign's certificates. `kid` is its key ID. */
export interface SigningKey extends JsonWebKey {
  readonly kid: string;
}

/** The contents of a certificate's QR code: CBOR Web Token claims (RFC 8392). Times are Unix seconds. */
export interface CertificateClaims {
  readonly certificate: string;
  readonly issuedAt: number;
  readonly notBefore: number | null;
  readonly expires: number | null;
  readonly data: Record<string, string>;
}

/**
 * The result of verifying a QR code. `forged` means that the signature is wrong, and `foreign` means that the
 * signing key is unknown.
 */
export type VerificationResult =
  | { readonly kind: 'signed'; readonly claims: CertificateClaims }
  | { readonly kind: 'malformed' | 'too-large' | 'forged' | 'foreign' };

const certificatePrefix = 'AC1:';
const maxQrTextLength = 4096 * 1.5 + certificatePrefix.length;
const cose = { sign1Tag: 18, algorithm: 1, keyId: 4, es256: -7 } as const;
const claimKeys = { expires: 4, notBefore: 5, issuedAt: 6, id: 7, data: -65537 } as const;
const knownClaimKeys: readonly unknown[] = Object.values(claimKeys);
const maxDataEntries = 64;
const maxUnixSeconds = 253402300799;

export const looksLikeCertificate = (text: string): boolean => text.startsWith(certificatePrefix);

/** Parses the text of a QR code without verifying its signature. Returns null if it is malformed. */
export function parseCertificateText(text: string) {
  const bytes = looksLikeCertificate(text) ? decodeBase45(text.slice(certificatePrefix.length)) : null;
  return bytes && parseCoseSign1(bytes);
}

/** Verifies the text of a QR code offline, against a campaign's public keys. */
export class CertificateVerifier {
  private readonly keys: Promise<readonly { kid: string; key: CryptoKey }[]>;

  constructor(jwks: readonly SigningKey[]) {
    this.keys = importKeys(jwks);
  }

  async verify(text: string): Promise<VerificationResult> {
    if (text.length > maxQrTextLength) return { kind: 'too-large' };
    const message = parseCertificateText(text);
    if (!message) return { kind: 'malformed' };
    // Key IDs are short and may collide, so try every key with this ID.
    const kid = encodeBase64Url(message.keyId);
    const candidates = (await this.keys).filter((entry) => entry.kid === kid);
    const signed = buildSignatureInput(message.protectedHeader, message.payload);
    for (const { key } of candidates) {
      const algorithm = { name: 'ECDSA', hash: 'SHA-256' };
      if (!(await crypto.subtle.verify(algorithm, key, message.signature, signed))) continue;
      const claims = decodeClaims(message.payload);
      return claims ? { kind: 'signed', claims } : { kind: 'malformed' };
    }
    return { kind: candidates.length > 0 ? 'forged' : 'foreign' };
  }
}

/** Returns the validity of a certificate or reader at the given time. The end time is exclusive. */
export function getValidityAt(
  {
    validityStart,
    validityEnd,
  }: { readonly validityStart: number | null; readonly validityEnd: number | null },
  nowSeconds: number,
): 'valid' | 'expired' | 'early' {
  if (validityEnd !== null && nowSeconds >= validityEnd) return 'expired';
  return validityStart !== null && nowSeconds < validityStart ? 'early' : 'valid';
}

async function importKeys(jwks: readonly SigningKey[]): Promise<{ kid: string; key: CryptoKey }[]> {
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256' };
  const imported = jwks.map(async ({ kid, kty, crv, x, y }) => {
    if (kty !== 'EC' || crv !== 'P-256' || x === undefined || y === undefined) return null;
    try {
      const key = await crypto.subtle.importKey('jwk', { kty, crv, x, y }, algorithm, false, ['verify']);
      return { kid, key };
    } catch {
      // Skip an invalid key.
      return null;
    }
  });
  return (await Promise.all(imported)).filter((entry) => entry !== null);
}

const encodeBase64Url = (bytes: Uint8Array): string =>
  btoa(String.fromCharCode(...bytes))
    .replace(/\+/g, '-')
    .replace(/\//g, '_')
    .replace(/=+$/, '');

const base45Alphabet = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:';

/** Decodes base45 (RFC 9285). Returns null if the text is invalid. */
export function decodeBase45(text: string): Uint8Array<ArrayBuffer> | null {
  if (text.length % 3 === 1) return null;
  const bytes: number[] = [];
  for (let i = 0; i < text.length; i += 3) {
    const digits = [...text.slice(i, i + 3)].map((character) => base45Alphabet.indexOf(character));
    const value = digits.reduceRight((sum, digit) => sum * 45 + digit, 0);
    if (digits.includes(-1) || value > (digits.length === 3 ? 0xffff : 0xff)) return null;
    if (digits.length === 3) bytes.push(value >> 8);
    bytes.push(value & 0xff);
  }
  return Uint8Array.from(bytes);
}

/**
 * Parses an ES256 COSE_Sign1 message (RFC 9052 §4.2) without verifying it. Returns null if it is malformed.
 */
export function parseCoseSign1(bytes: Uint8Array) {
  const message = decodeCbor(bytes);
  if (!(message instanceof CborTag) || message.tag !== cose.sign1Tag || !Array.isArray(message.value))
    return null;
  const [protectedHeader, unprotected, payload, signature, ...rest] = message.value;
  if (
    rest.length > 0 ||
    !(protectedHeader instanceof Uint8Array) ||
    !(unprotected instanceof Map) ||
    !(payload instanceof Uint8Array) ||
    !(signature instanceof Uint8Array) ||
    signature.length !== 64
  ) {
    return null;
  }
  const header = decodeCbor(protectedHeader);
  if (!(header instanceof Map) || header.get(cose.algorithm) !== cose.es256) return null;
  // Allow only the algorithm and key ID headers. Any other header could be a "critical" one, which RFC 9052
  // §3.1 forbids a verifier to ignore.
  if ([...header.keys()].some((label) => label !== cose.algorithm && label !== cose.keyId)) return null;
  const keyId = header.get(cose.keyId);
  return keyId instanceof Uint8Array ? { protectedHeader, keyId, payload, signature } : null;
}

/** Builds the bytes over which the signature is computed: the `Sig_structure` of RFC 9052 §4.4. */
export function buildSignatureInput(
  protectedHeader: Uint8Array,
  payload: Uint8Array,
): Uint8Array<ArrayBuffer> {
  const context = new TextEncoder().encode('Signature1');
  const [header, body] = [encodeByteString(protectedHeader), encodeByteString(payload)];
  return Uint8Array.of(0x84, 0x60 | context.length, ...context, ...header, ...encodeByteString([]), ...body);
}

/** Encodes a CBOR byte string of less than 64 KiB. */
function encodeByteString(bytes: ArrayLike<number>): number[] {
  const { length } = bytes;
  const longHeader = length < 256 ? [0x58, length] : [0x59, length >> 8, length & 0xff];
  return [...(length < 24 ? [0x40 | length] : longHeader), ...Array.from(bytes)];
}

export function decodeClaims(payload: Uint8Array): CertificateClaims | null {
  const map = decodeCbor(payload);
  if (!(map instanceof Map) || [...map.keys()].some((key) => !knownClaimKeys.includes(key))) return null;
  const id = map.get(claimKeys.id);
  const issuedAt = parseTimeClaim(map.get(claimKeys.issuedAt));
  const notBefore = parseTimeClaim(map.get(claimKeys.notBefore));
  const expires = parseTimeClaim(map.get(claimKeys.expires));
  const data = parseDataClaim(map.get(claimKeys.data));
  if (!(id instanceof Uint8Array) || id.length !== 16) return null;
  if (typeof issuedAt !== 'number' || notBefore === false || expires === false || !data) return null;
  const certificate = toHex(id).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
  return { certificate, issuedAt, notBefore, expires, data };
}

/** Returns a time claim, null if it is absent, or false if it is invalid. */
function parseTimeClaim(value: CborValue | undefined): number | null | false {
  if (value === undefined) return null;
  return typeof value === 'number' && value >= 0 && value <= maxUnixSeconds ? value : false;
}

function parseDataClaim(value: CborValue | undefined): Record<string, string> | null {
  if (!(value instanceof Map) || value.size > maxDataEntries) return null;
  const isText = [...value].every(([key, text]) => typeof key === 'string' && typeof text === 'string');
  return isText ? (Object.fromEntries(value) as Record<string, string>) : null;
}

/**
 * Normalises a typed short code: `7k2m-9qxd` becomes `7K2M9QXD`. The letters I and L become the digit 1, and
 * the letter O becomes 0. Returns null if the code is invalid.
 */
export function parseShortCode(typed: string): string | null {
  const code = normaliseTypedCode(typed)
    .replace(/[-\s]/g, '')
    .toUpperCase()
    .replace(/[IL]/g, '1')
    .replace(/O/g, '0');
  return /^[0-9A-HJKMNP-TV-Z]{8}$/.test(code) ? code : null;
}
