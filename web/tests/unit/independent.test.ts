import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cborEncode, RegisteredCwtHeaderClaimKey, Sign1, SignatureAlgorithm } from '@owf/cose';
import { decode as decodeBase45, encode as encodeBase45 } from 'base45';
import QRCode from 'qrcode';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { CertificateVerifier, type SigningKey } from '../../src/tallying/certificates/certificate';
import { verify } from '../independent/verify.mjs';
import { Issuer } from '../kit/issuer';

const certificate = '8d9b2c60-7a7e-4a86-b6f9-0c8f8b1d3a55';
const hex = certificate.replaceAll('-', '');

/** Creates a certificate using only third-party libraries. */
let token: string;
let jwk: SigningKey;

beforeAll(async () => {
  const pair = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, [
    'sign',
    'verify',
  ]);
  const spki = await crypto.subtle.exportKey('spki', pair.publicKey);
  const kid = Buffer.from(await crypto.subtle.digest('SHA-256', spki)).subarray(0, 8);
  jwk = { ...(await crypto.subtle.exportKey('jwk', pair.publicKey)), kid: kid.toString('base64url') };
  const claims = new Map<number, unknown>([
    [4, 2_000_000_000],
    [6, 1_700_000_000],
    [7, Buffer.from(hex, 'hex')],
    [-65537, new Map([['name', 'Jeanne Élise']])],
  ]);
  const message = Sign1.create({
    protectedHeaders: new Map<number, unknown>([
      [RegisteredCwtHeaderClaimKey.Algorithm, SignatureAlgorithm.ES256],
      [RegisteredCwtHeaderClaimKey.KeyId, kid],
    ]),
    payload: cborEncode(claims),
  });
  const signature = await crypto.subtle.sign(
    { name: 'ECDSA', hash: 'SHA-256' },
    pair.privateKey,
    Buffer.from(message.toBeSigned()),
  );
  const { protectedHeaders, payload } = message;
  const signed = Sign1.create({ protectedHeaders, payload, signature: new Uint8Array(signature) });
  token = `AC1:${encodeBase45(signed.encode())}`;
});

describe('an independent library and the page', () => {
  it('agree on a certificate signed by the library', async () => {
    const reading = await new CertificateVerifier([jwk]).verify(token);
    expect(reading).toMatchObject({
      kind: 'signed',
      claims: { certificate, expires: 2_000_000_000, data: { name: 'Jeanne Élise' } },
    });
  });

  it('both accept a certificate from the test issuer and reject other keys', async () => {
    const issuer = await Issuer.create();
    const text = await issuer.sign({ certificate });
    expect((await verify(text, { keys: [issuer.jwk as never] })).claims).toMatchObject({ 7: hex });
    const other = await Issuer.create();
    await expect(verify(text, { keys: [{ ...other.jwk, kid: issuer.jwk.kid } as never] })).rejects.toThrow();
    await expect(verify(text, { keys: [other.jwk as never] })).rejects.toThrow('no key of this id');
  });

  it.each([
    { part: 'payload', locate: (bytes: Buffer) => bytes.indexOf(hex, 0, 'hex') },
    { part: 'signature', locate: (bytes: Buffer) => bytes.length - 1 },
  ])('both reject a certificate with one changed bit in its $part', async ({ locate }) => {
    const bytes = Buffer.from(decodeBase45(token.slice('AC1:'.length)));
    bytes[locate(bytes)]! ^= 1;
    const tampered = `AC1:${encodeBase45(bytes)}`;

    await expect(verify(tampered, { keys: [jwk as never] })).rejects.toThrow('the signature is not valid');
    expect(await new CertificateVerifier([jwk]).verify(tampered)).toEqual({ kind: 'forged' });
  });
});

describe('verify.mjs', () => {
  it('prints the claims of a picture', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'verify-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const [picture, keys] = [join(folder, 'code.png'), join(folder, 'keys.json')];
    writeFileSync(
      picture,
      await QRCode.toBuffer([{ data: token, mode: 'alphanumeric' }], { errorCorrectionLevel: 'Q' }),
    );
    writeFileSync(keys, JSON.stringify({ keys: [jwk] }));
    const script = fileURLToPath(new URL('../independent/verify.mjs', import.meta.url));
    const output = execFileSync(process.execPath, [script, picture, keys], { encoding: 'utf8' });
    expect(JSON.parse(output)).toMatchObject({
      text: token,
      keyId: jwk.kid,
      claims: { 6: 1_700_000_000, 7: hex, '-65537': { name: 'Jeanne Élise' } },
    });
  });
});
