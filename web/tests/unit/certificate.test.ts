import { beforeAll, describe, expect, it } from 'vitest';
import { encode as encodeBase45 } from 'base45';
import {
  CertificateVerifier,
  decodeClaims,
  parseShortCode,
  getValidityAt,
} from '../../src/tallying/certificates/certificate';
import { cborInt, cborMap, cborText } from '../kit/cbor-writer';
import { encodeClaims, Issuer } from '../kit/issuer';

const certificate = '8d9b2c60-7a7e-4a86-b6f9-0c8f8b1d3a55';
let issuer: Issuer;

beforeAll(async () => {
  issuer = await Issuer.create();
});

describe('CertificateVerifier', () => {
  it('reads a certificate signed with a campaign key', async () => {
    const text = await issuer.sign({ certificate, notBefore: 10, expires: 20, data: { nom: 'Éloïse' } });
    const reading = await new CertificateVerifier([issuer.jwk]).verify(text);
    expect(reading).toEqual({
      kind: 'signed',
      claims: { certificate, issuedAt: 1_700_000_000, notBefore: 10, expires: 20, data: { nom: 'Éloïse' } },
    });
  });

  it('tries every key of the same id', async () => {
    const other = await Issuer.create();
    const verifier = new CertificateVerifier([{ ...other.jwk, kid: issuer.jwk.kid }, issuer.jwk]);
    expect((await verifier.verify(await issuer.sign({}))).kind).toBe('signed');
  });

  it('distinguishes a forged signature from an unknown key', async () => {
    const other = await Issuer.create();
    const verifier = new CertificateVerifier([{ ...other.jwk, kid: issuer.jwk.kid }]);
    const text = await issuer.sign({});
    expect((await verifier.verify(text)).kind).toBe('forged');
    expect((await new CertificateVerifier([other.jwk]).verify(text)).kind).toBe('foreign');
    expect((await new CertificateVerifier([]).verify(text)).kind).toBe('foreign');
  });

  it('skips an invalid key', async () => {
    const broken = { ...issuer.jwk, x: 'AAAA' };
    expect((await new CertificateVerifier([broken, issuer.jwk]).verify(await issuer.sign({}))).kind).toBe(
      'signed',
    );
  });

  it('never accepts a text with one changed character', async () => {
    const verifier = new CertificateVerifier([issuer.jwk]);
    const text = await issuer.sign({ certificate });
    for (let at = 0; at < text.length; at++) {
      const changed = text.slice(0, at) + (text[at] === 'A' ? 'B' : 'A') + text.slice(at + 1);
      expect((await verifier.verify(changed)).kind, `at ${at}`).not.toBe('signed');
    }
  });

  it.each(['', 'AC1:', 'AC2:BB8', 'https://example.org/', 'AC1:BB8', 'ac1:BB8'])(
    'calls %j malformed',
    async (text) => {
      expect((await new CertificateVerifier([issuer.jwk]).verify(text)).kind).toBe('malformed');
    },
  );

  it('reports an oversized text as too large', async () => {
    const text = `AC1:${encodeBase45(new Uint8Array(5000))}`;
    expect((await new CertificateVerifier([issuer.jwk]).verify(text)).kind).toBe('too-large');
  });

  it('reports unexpected signed claims as malformed', async () => {
    const message = await issuer.message(cborMap([cborInt(1), cborText('issuer')]));
    const reading = await new CertificateVerifier([issuer.jwk]).verify(`AC1:${encodeBase45(message)}`);
    expect(reading.kind).toBe('malformed');
  });
});

describe('claims', () => {
  it('treat a prototype key in the data as an ordinary key', () => {
    const claims = decodeClaims(encodeClaims({ data: { ['__proto__']: 'x', name: 'y' } }));
    expect(Object.keys(claims!.data)).toEqual(expect.arrayContaining(['name']));
    expect(({} as Record<string, unknown>)['x']).toBeUndefined();
  });

  it('are valid from nbf until exp', () => {
    const times = { validityStart: 10, validityEnd: 20 };
    expect([9.9, 10, 19.9, 20].map((now) => getValidityAt(times, now))).toEqual([
      'early',
      'valid',
      'valid',
      'expired',
    ]);
    expect(getValidityAt({ validityStart: null, validityEnd: null }, 0)).toBe('valid');
  });
});

describe('short codes', () => {
  it('tolerate common typing variations', () => {
    expect(parseShortCode(' o1il-ABCD ')).toBe('0111ABCD');
    expect(parseShortCode('ABCD')).toBeNull();
    expect(parseShortCode('ABCD-EFGU')).toBeNull();
  });
});
