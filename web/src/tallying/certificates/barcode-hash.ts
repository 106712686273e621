const barcodeHashBytes = 16;

/**
 * Hashes another shop's barcode. It must give the same result as `CertificateSecret` in the C# code.
 * @param key The reader's `lookupKey`.
 */
export async function hashBarcode(key: string, barcode: string): Promise<string> {
  // Decoders report a UPC-A code either with 12 digits, or as EAN-13 with a leading zero.
  const canonical = barcode.trim().replace(/^0(\d{12})$/, '$1');
  const algorithm = { name: 'HMAC', hash: 'SHA-256' };
  const cryptoKey = await crypto.subtle.importKey('raw', decodeBase64Url(key), algorithm, false, ['sign']);
  const text = new TextEncoder().encode(`barcode:${canonical}`);
  const signature = await crypto.subtle.sign('HMAC', cryptoKey, text);
  return encodeBase64Url(new Uint8Array(signature, 0, barcodeHashBytes));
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
