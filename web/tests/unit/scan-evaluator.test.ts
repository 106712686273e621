import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { ScanEvaluator, type SubmitResult } from '../../src/reader/scan-evaluator';
import { CertificateVerifier } from '../../src/shared/certificate';
import { openDatabase, type ActorsDb, type StoredReader, type TallyRecord } from '../../src/shared/database';
import { countPending, recordOutcome, rememberCertificate } from '../../src/shared/tally';
import { Issuer } from '../kit/issuer';
import { freshDatabase, north, record, south, storedReader } from '../kit/readers';

const certificate = '33333333-3333-4333-8333-333333333333';
let issuer: Issuer;
let code: string;
let db: ActorsDb;
let reader: StoredReader;
let server: (scan: TallyRecord) => SubmitResult;
let asked: TallyRecord[];
let judge: ScanEvaluator;

beforeAll(async () => {
  issuer = await Issuer.create();
  code = await issuer.sign({ certificate, issuedAt: 100, data: { name: 'Jeanne' } });
});

beforeEach(async () => {
  await freshDatabase();
  db = await openDatabase();
  reader = storedReader(north, 'Nord', [issuer.jwk]);
  server = () => ({ kind: 'decided', outcome: { outcome: 'first', first: null } });
  asked = [];
  judge = judgeWith(async (scan) => {
    asked.push(scan);
    const answer = server(scan);
    if (answer.kind === 'decided') await recordOutcome(db, scan.event_uuid, answer.outcome);
    return answer;
  });
});

function judgeWith(
  submit: (scan: TallyRecord) => Promise<SubmitResult>,
  database?: () => Promise<ActorsDb>,
): ScanEvaluator {
  const context = {
    get reader() {
      return reader;
    },
    direction: 'entry' as const,
    refreshKeys: () => Promise.resolve(false),
    submitScan: submit,
  };
  return new ScanEvaluator(context, database);
}

const offline = (): SubmitResult => ({ kind: 'offline' });
const silent = (): SubmitResult => ({ kind: 'unknown' });

describe('Judge', () => {
  it('accepts a first entry confirmed by the API, then detects duplicates locally', async () => {
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'first', local: false });
    expect(await judge.evaluateQrCode(code)).toMatchObject({
      tone: 'seen',
      first: { mine: true, pending: false },
    });
    expect(asked).toHaveLength(1);
  });

  it('persists the scan before submitting it', async () => {
    let pending = -1;
    judge = judgeWith(async () => {
      pending = await countPending(db, north);
      return { kind: 'offline' };
    });
    await judge.evaluateQrCode(code);
    expect(pending).toBe(1);
  });

  it('marks an offline entry as local and rejects a second one', async () => {
    server = offline;
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'first', local: true });
    expect(await judge.evaluateQrCode(code)).toMatchObject({
      tone: 'seen',
      first: { mine: true, pending: true },
    });
  });

  it('does not accept a scan after a timeout, and retries the same scan', async () => {
    server = silent;
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'unconfirmed', unconfirmedScanAt: null });
    server = offline;
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'unconfirmed' });
    server = () => ({ kind: 'decided', outcome: { outcome: 'first', first: null } });
    expect(await judge.evaluateQrCode(code)).toMatchObject({
      tone: 'first',
      local: false,
      unconfirmedScanAt: expect.any(Number) as number,
    });
    expect(new Set(asked.map(({ event_uuid }) => event_uuid)).size).toBe(1);
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'seen' });
  });

  it('recognises its own scan after a sync has decided it', async () => {
    server = silent;
    await judge.evaluateQrCode(code);
    await recordOutcome(db, asked[0]!.event_uuid, { outcome: 'first', first: null });
    expect(await judge.evaluateQrCode(code)).toMatchObject({
      tone: 'first',
      unconfirmedScanAt: expect.any(Number) as number,
    });
    expect(asked).toHaveLength(1);
  });

  it('shows an "unconfirmed" outcome as unconfirmed', async () => {
    server = () => ({ kind: 'decided', outcome: { outcome: 'unconfirmed', first: null } });
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'unconfirmed' });
    expect(await countPending(db, north)).toBe(1);
  });

  it("reports another reader's entry, from the API or the local database", async () => {
    const first = { event: 'e', reader: south, readerName: 'Sud', time: 500 };
    server = () => ({ kind: 'decided', outcome: { outcome: 'duplicate', first } });
    expect(await judge.evaluateQrCode(code)).toMatchObject({
      tone: 'seen',
      first: { readerName: 'Sud', mine: false },
    });
    const other = await issuer.sign({ certificate: crypto.randomUUID() });
    const known = record({
      certificate_uuid: (await uuidOf(other)) ?? '',
      reader: south,
      reader_name: 'Sud',
      own: false,
      sent: 1,
    });
    await db.put('pointage', known);
    expect(await judge.evaluateQrCode(other)).toMatchObject({ tone: 'seen', first: { readerName: 'Sud' } });
    expect(asked).toHaveLength(1);
  });

  it.each(['unknown', 'foreign', 'expired', 'early', 'revoked'] as const)(
    'refuses when the server says %s',
    async (outcome) => {
      server = () => ({ kind: 'decided', outcome: { outcome, first: null } });
      expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'refused', reason: outcome });
    },
  );

  it('rejects expired, early, revoked and foreign certificates without recording a scan', async () => {
    const now = Math.floor(Date.now() / 1000);
    const texts = [await issuer.sign({ expires: now - 1 }), await issuer.sign({ notBefore: now + 60 })];
    const answers = await Promise.all(texts.map((text) => judge.evaluateQrCode(text)));
    expect(answers).toMatchObject([
      { reason: 'expired', time: now - 1 },
      { reason: 'early', time: now + 60 },
    ]);
    expect(await judge.evaluateQrCode('hello')).toMatchObject({ reason: 'malformed' });
    expect(await judge.evaluateQrCode(await (await Issuer.create()).sign({}))).toMatchObject({
      reason: 'foreign',
    });
    await rememberCertificate(db, {
      certificate,
      campaign: 'fete',
      version: 100,
      revoked: true,
      validityStart: null,
      validityEnd: null,
      data: null,
      dataVersion: 0,
    });
    expect(await judge.evaluateQrCode(code)).toMatchObject({ reason: 'revoked' });
    expect(await db.count('pointage')).toBe(0);
  });

  it('checks validity against the API clock', async () => {
    const now = Math.floor(Date.now() / 1000);
    reader = { ...reader, clockOffset: 3600 };
    expect(await judge.evaluateQrCode(await issuer.sign({ expires: now + 60 }))).toMatchObject({
      reason: 'expired',
    });
  });

  it('marks an older code and shows the newest data', async () => {
    await judge.evaluateQrCode(
      await issuer.sign({ certificate, issuedAt: 200, data: { name: 'Jeanne D.' } }),
    );
    const answer = await judge.evaluateQrCode(code);
    expect(answer).toMatchObject({ outdated: true, certificate: { data: { name: 'Jeanne D.' } } });
  });

  it('verifies without recording for a reader that does not tally', async () => {
    reader = { ...reader, tally: false };
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'valid' });
    expect(await db.count('pointage')).toBe(0);
  });

  it('does not accept a scan that cannot be stored', async () => {
    judge = judgeWith(
      () => Promise.reject(new Error('asked')),
      () => Promise.reject(new Error('disk full')),
    );
    expect(await judge.evaluateQrCode(code)).toMatchObject({
      tone: 'refused',
      reason: 'not-saved',
      detail: 'disk full',
    });
  });
});

async function uuidOf(text: string): Promise<string | null> {
  const reading = await new CertificateVerifier(reader.keys).verify(text);
  return reading.kind === 'signed' ? reading.claims.certificate : null;
}
