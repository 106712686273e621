/**
 * Phones hold barcodes, email addresses and ticket numbers only as keyed hashes. The functions here must give the same
 * results as `CertificateSecret` in the C# code.
 */

const barcodeHashBytes = 16;
const lookupHashBytes = 6;

/** Hashes another shop's barcode. `key` is the reader's `lookupKey`. */
export function hashBarcode(key: string, barcode: string): Promise<string> {
  // Decoders report a UPC-A code either with 12 digits, or as EAN-13 with a leading zero.
  const canonical = barcode.trim().replace(/^0(\d{12})$/, '$1');
  return hash(key, `barcode:${canonical}`, barcodeHashBytes);
}

/** Hashes an email address or a ticket number. `key` is the reader's `lookupKey`. */
export function hashLookup(key: string, text: string): Promise<string> {
  const canonical = text
    .trim()
    .toLowerCase()
    .replace(/^0+(?=\d+$)/, '');
  return hash(key, `lookup:${canonical}`, lookupHashBytes);
}

async function hash(key: string, text: string, length: number): Promise<string> {
  const algorithm = { name: 'HMAC', hash: 'SHA-256' };
  const cryptoKey = await crypto.subtle.importKey('raw', decodeBase64Url(key), algorithm, false, ['sign']);
  const signature = await crypto.subtle.sign('HMAC', cryptoKey, new TextEncoder().encode(text));
  return encodeBase64Url(new Uint8Array(signature, 0, length));
}

const decodeBase64Url = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (character) =>
    character.charCodeAt(0),
  );

const encodeBase64Url = (bytes: Uint8Array): string =>
  btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
