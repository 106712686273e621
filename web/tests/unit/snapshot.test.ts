import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Synchroniser } from '../../src/tallying/sync/synchroniser';
import { decide } from '../../src/tallying/admission/decide';
import { fold, getVisit } from '../../src/tallying/admission/fold';
import { parseRules } from '../../src/tallying/admission/parsing';
import { policies } from '../../src/tallying/admission/rules';
import { processInSteps, runWithPriority } from '../../src/tallying/common/scan-priority';
import { downloadSnapshot, needsSnapshot } from '../../src/tallying/snapshot/download';
import { loadSnapshot } from '../../src/tallying/snapshot/storage';
import { syncCertificates, syncReader } from '../../src/tallying/sync/sync';
import { isIncomplete, loadCursor, updateCursor } from '../../src/tallying/storage/cursors';
import { countPending } from '../../src/tallying/sync/outbox';
import { deleteOldData } from '../../src/tallying/storage/retention';
import { loadReviewItems } from '../../src/tallying/scans/review-items';
import { recordLocalScan } from '../../src/tallying/scans/scans';
import { toAdmissionEvent } from '../kit/door';
import { scanOf, south } from '../kit/readers';
import { createScanner, type Scanner } from '../kit/scanner';
import { entryLimit, spare } from '../kit/snapshot';
import { loadPreview } from '../kit/scans';

const ticket = '33333333-3333-4333-8333-333333333333';
const otherTicket = '44444444-4444-4444-8444-444444444444';
let scanner: Scanner;

beforeEach(async () => {
  scanner = await createScanner();
});

afterEach(() => vi.unstubAllGlobals());

const download = (onProgress: (fraction: number) => void = () => {}) =>
  downloadSnapshot(scanner.db, scanner.session.reader, onProgress);
const sync = () => syncReader(scanner.db, scanner.session.reader);
const getCursor = () => loadCursor(scanner.db, scanner.session.reader.uuid);
const preview = async (certificate = ticket) =>
  (await loadPreview(scanner.db, scanner.session.reader, scanOf(certificate))).answer;

/** Logs an event of the south door, and returns its ID. */
function logAtSouth(type: string, timestamp: number, related?: string, certificate = ticket): string {
  const event = crypto.randomUUID();
  const answer = { seen: 'admitted', exit: 'left' }[type];
  scanner.door.receive(south, { certificate, event, type, timestamp, answer, related });
  return event;
}

function setMainZone(main: object): void {
  scanner.door.rules = parseRules({ zones: { main } });
  scanner.session.reader = { ...scanner.session.reader, rules: scanner.door.rules };
}

describe('a new phone', () => {
  it('knows the used and revoked tickets without storing a record for any of them', async () => {
    const { db, door, session, evaluator, network } = scanner;
    logAtSouth('seen', 1000);
    door.snapshotTickets.push({ certificate: otherTicket, revoked: true });

    await new Synchroniser(false, () => {}).run(db, session.reader);

    expect(isIncomplete(session.reader, await getCursor())).toBe(false);
    expect([await db.count('pointage'), await db.count('certificates')]).toEqual([0, 0]);
    expect(network.posts).toHaveLength(1);
    session.isApiDown = true;
    expect(await evaluator.evaluateCertificate(scanOf(ticket).certificate)).toMatchObject({
      tone: 'duplicate',
      first: { readerName: 'Sud', time: 1000 },
    });
    expect(await evaluator.evaluateCertificate(scanOf(otherTicket).certificate)).toMatchObject({
      reason: 'revoked',
    });
  });

  it('reads the log instead if the API gives no snapshot', async () => {
    logAtSouth('seen', 1000);
    scanner.door.createSnapshot = () => '<html>Please sign in to the Wi-Fi</html>';

    await new Synchroniser(false, () => {}).run(scanner.db, scanner.session.reader);

    expect((await getCursor()).snapshot).toBeUndefined();
    expect(await preview()).toBe('duplicate');
  });

  it('lists the conflicts from before the snapshot for review', async () => {
    logAtSouth('seen', 1000);
    logAtSouth('seen', 2000);
    await download();
    expect(await loadReviewItems(scanner.db, scanner.session.reader)).toMatchObject([{ kind: 'conflict' }]);
  });
});

describe('a download', () => {
  it('reports its progress, however the network splits the bytes', async () => {
    scanner.door.snapshotTickets.push({ certificate: ticket, data: { name: 'Юлия 山田' } });
    const bytes = new TextEncoder().encode(scanner.door.createSnapshot());
    const body = new ReadableStream({
      start(controller) {
        for (const byte of bytes) controller.enqueue(Uint8Array.of(byte));
        controller.close();
      },
    });
    vi.stubGlobal('fetch', () => Promise.resolve(new Response(body)));
    const fractions: number[] = [];

    expect(await download((fraction) => fractions.push(fraction))).toBe('stored');

    expect(fractions).toEqual([0.5, 1]);
    const snapshot = await loadSnapshot(scanner.db, scanner.session.reader);
    expect(snapshot.findCertificate(ticket)?.data).toEqual({ name: 'Юлия 山田' });
  });

  it('that is cut off leaves the previous snapshot in use, and no pages behind', async () => {
    logAtSouth('seen', 1000);
    await download();
    const before = [await getCursor(), await scanner.db.count('snapshotPages')];
    logAtSouth('exit', 2000);
    const body = scanner.door.createSnapshot();
    scanner.door.createSnapshot = () => body.slice(0, -1);

    expect(await download()).toBe('failed');

    expect([await getCursor(), await scanner.db.count('snapshotPages')]).toEqual(before);
    expect(await preview()).toBe('duplicate');
  });

  it('keeps unsent scans', async () => {
    await recordLocalScan(scanner.db, scanner.session.reader, scanOf(ticket));
    await download();
    await download();
    expect(await countPending(scanner.db, scanner.session.reader.uuid)).toBe(1);
    expect(await preview()).toBe('duplicate');
  });
});

describe('later changes', () => {
  it('count an older entry if the snapshot left out only repeated exits', async () => {
    setMainZone({ policy: 'once' });
    for (let exit = 0; exit < spare + 2; exit++) logAtSouth('exit', 2000 + exit);
    await download();
    logAtSouth('seen', 1000);
    await sync();

    expect(await preview()).toBe('duplicate');
  });

  it('count an event once if it is both stored and in the snapshot', async () => {
    setMainZone({ policy: 'limited', max: 2 });
    logAtSouth('seen', 1000);
    await sync();
    await download();
    expect(await preview()).toBe('admitted');
  });

  it('apply an undo to an entry in the snapshot', async () => {
    const entry = logAtSouth('seen', 1000);
    await download();
    logAtSouth('undo', 2000, entry);
    await sync();
    expect(await preview()).toBe('admitted');
  });

  it('apply an undo in the snapshot to an entry that was stored earlier', async () => {
    const entry = logAtSouth('seen', 1000);
    await sync();
    logAtSouth('undo', 2000, entry);
    await download();
    expect(await preview()).toBe('admitted');
  });

  it('mark an entry for review that conflicts with one in the snapshot', async () => {
    logAtSouth('seen', 2000);
    await download();
    logAtSouth('seen', 1000);
    await sync();
    expect(await loadReviewItems(scanner.db, scanner.session.reader)).toMatchObject([
      { record: { time: 2000 } },
    ]);
  });

  it('of a certificate replace its state in the snapshot, but older ones do not', async () => {
    const { db, door, session, evaluator } = scanner;
    door.snapshotTickets.push({ certificate: ticket }, { certificate: otherTicket, revision: 3 });
    await download();
    door.feed.push(
      ...[ticket, otherTicket].map((certificate) => ({
        certificate,
        version: 100,
        revision: 2,
        blocked: true,
      })),
    );
    await updateCursor(db, session.reader.uuid, { feedPosition: undefined });
    await syncCertificates(db, session.reader);

    session.isApiDown = true;
    expect(await evaluator.evaluateCertificate(scanOf(ticket).certificate)).toMatchObject({
      reason: 'blocked',
    });
    expect(await evaluator.evaluateCertificate(scanOf(otherTicket).certificate)).toMatchObject({
      tone: 'admitted',
    });
  });
});

describe('the data counts as incomplete', () => {
  const isComplete = async () => !isIncomplete(scanner.session.reader, await getCursor());
  beforeEach(() => new Synchroniser(false, () => {}).run(scanner.db, scanner.session.reader));

  it('until the changes since a new snapshot have been read', async () => {
    await download();
    expect(await isComplete()).toBe(false);
  });

  it('while the snapshot holds too few entries for the rules', async () => {
    setMainZone({ policy: 'limited', max: entryLimit + 1 });
    expect(await isComplete()).toBe(false);
  });

  it('after the API has rejected the cursor of the snapshot', async () => {
    scanner.network.badCursor = (await getCursor()).logPosition ?? null;
    await sync();
    expect(await isComplete()).toBe(false);
  });
});

describe('a new snapshot is needed', () => {
  const isNeeded = async () => needsSnapshot(scanner.session.reader, await getCursor());

  it('after the permissions of the reader have changed', async () => {
    await download();
    expect(await isNeeded()).toBe(false);
    scanner.session.reader = { ...scanner.session.reader, snapshotKind: 'no-names' };
    expect(await isNeeded()).toBe(true);
  });

  it('after a zone has begun to count more entries than it holds', async () => {
    await download();
    setMainZone({ policy: 'limited', max: entryLimit + 1 });
    expect(await isNeeded()).toBe(true);
  });

  it('after undos have used up the spare passages of a shortened history', async () => {
    const entries = Array.from({ length: 20 }, (_, index) => logAtSouth('seen', 1000 + index));
    await download();
    for (const entry of entries.slice(-spare)) {
      expect(await isNeeded()).toBe(false);
      logAtSouth('undo', 2000, entry);
      await sync();
    }
    expect(await isNeeded()).toBe(true);
  });

  it('after the data of an unused reader was deleted', async () => {
    await scanner.db.put('readers', scanner.session.reader);
    await download();
    await deleteOldData(scanner.db, Date.now() / 1000);
    expect(await scanner.db.count('snapshotPages')).toBe(0);
    expect(await isNeeded()).toBe(true);
  });

  it('by a phone that is far behind, which then skips the rest of the log', async () => {
    const { db, session } = scanner;
    await download();
    for (let index = 0; index < 520; index++) logAtSouth('resolve', index, ticket, crypto.randomUUID());
    logAtSouth('seen', 1000);
    const synchroniser = new Synchroniser(false, () => {});

    expect(await synchroniser.run(db, session.reader)).toMatchObject({ isBehind: true });
    expect(await synchroniser.run(db, session.reader)).not.toHaveProperty('isBehind');

    expect(await db.count('pointage')).toBe(500);
    expect(await preview()).toBe('duplicate');
  });
});

it('gives the same answer as the whole log, wherever the snapshot was taken', async () => {
  const step = fc.record({
    type: fc.constantFrom('seen', 'seen', 'exit', 'exit', 'undo'),
    time: fc.integer({ min: 1, max: 1000 }),
    target: fc.nat(),
  });
  const steps = fc.array(step, { maxLength: 40, size: 'max' });
  const property = fc.property(
    fc.constantFrom(...policies),
    steps,
    fc.nat(),
    fc.nat(),
    async (policy, events, a, b) => {
      scanner = await createScanner();
      setMainZone({ policy, max: policy === 'limited' ? entryLimit : null });
      const ids: string[] = [];
      for (const [index, { type, time, target }] of events.entries()) {
        if (index === a % events.length) await sync();
        if (index === b % events.length) await download();
        ids.push(logAtSouth(type, time, type === 'undo' ? ids[target % ids.length] : undefined));
      }
      await sync();
      if (needsSnapshot(scanner.session.reader, await getCursor())) await download();

      const visit = getVisit(fold(scanner.door.log.map(toAdmissionEvent)), 'main');
      const entry = { id: 'next', type: 'seen', reader: south, zone: 'main', time: Date.now() / 1000 };
      expect(await preview()).toBe(
        decide(scanner.door.rules, scanOf(ticket).certificate, visit, entry).answer,
      );
    },
  );
  await fc.assert(property, { numRuns: 40 });
});

it('takes no step of background work while a scan is being answered', async () => {
  const order: string[] = [];
  const { promise: scanFinished, resolve: finishScan } = Promise.withResolvers<void>();
  const scan = runWithPriority(() => scanFinished);
  const background = processInSteps([1], () => Promise.resolve(order.push('background')));
  await processInSteps([1], () => Promise.resolve(order.push('for the scan')), { isForScan: true });
  order.push('answer');
  finishScan();
  await Promise.all([scan, background]);
  expect(order).toEqual(['for the scan', 'answer', 'background']);
});
