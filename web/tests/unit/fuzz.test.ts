import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { decodeCbor } from '../../src/tallying/certificates/cbor';
import { decodeBase45, decodeClaims, parseCoseSign1 } from '../../src/tallying/certificates/certificate';
import { encodeClaims, Issuer } from '../kit/issuer';

const inputs = 10_000;

/** A seeded random generator, so that failures are reproducible. */
function randomFrom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 0x100000000) * below);
  };
}

function damage(bytes: Uint8Array, random: (below: number) => number): Uint8Array {
  const copy = random(8) === 0 ? bytes.slice(0, random(bytes.length)) : bytes.slice();
  for (let i = 0; i <= random(3) && copy.length > 0; i++) copy[random(copy.length)] = random(256);
  return copy;
}

/** The decoders must return a value or null. An exception would reach the operator. */
describe('fuzzed inputs', () => {
  // The decoder rejects most inputs with an internal exception, and capturing its stack takes most of the time.
  const { stackTraceLimit } = Error;
  beforeAll(() => void (Error.stackTraceLimit = 0));
  afterAll(() => void (Error.stackTraceLimit = stackTraceLimit));

  it('of random bytes do not break the CBOR decoder', () => {
    const random = randomFrom(1);
    const bytes = new Uint8Array(48);
    let decoded = 0;
    for (let i = 0; i < inputs; i++) {
      for (let at = 0; at < bytes.length; at++) bytes[at] = random(256);
      if (decodeCbor(bytes.subarray(0, random(49))) !== null) decoded++;
    }
    expect(decoded).toBeGreaterThan(0);
  });

  it('of damaged messages do not break the COSE reader', async () => {
    const message = await (
      await Issuer.create()
    ).message(encodeClaims({ notBefore: 1, expires: 2_000_000_000 }));
    const random = randomFrom(2);
    let parsed = 0;
    for (let i = 0; i < inputs; i++) if (parseCoseSign1(damage(message, random))) parsed++;
    expect(parsed).toBeGreaterThan(0);
  });

  it('of damaged claims do not break their reader', () => {
    const claims = encodeClaims({
      notBefore: 1,
      expires: 2_000_000_000,
      data: { name: 'Jeanne', société: 'Pont' },
    });
    const random = randomFrom(3);
    let read = 0;
    for (let i = 0; i < inputs; i++) {
      const result = decodeClaims(damage(claims, random));
      if (result) {
        read++;
        if (!/^[0-9a-f-]{36}$/.test(result.certificate)) throw new Error(`no uuid: ${result.certificate}`);
      }
    }
    expect(read).toBeGreaterThan(0);
  });

  it('of damaged texts do not break base45', () => {
    const random = randomFrom(4);
    let decoded = 0;
    for (let i = 0; i < inputs; i++) {
      const length = random(40);
      let text = '';
      for (let at = 0; at < length; at++)
        text += String.fromCharCode(32 + random(random(20) === 0 ? 400 : 59));
      const bytes = decodeBase45(text);
      if (bytes && bytes.length > (length * 2) / 3 + 1) throw new Error(`too long: ${text}`);
      if (bytes?.length) decoded++;
    }
    expect(decoded).toBeGreaterThan(0);
  });
});
