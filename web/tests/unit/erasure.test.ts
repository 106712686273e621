import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { AttendeeSearch } from '../../src/tallying/scanner/desk/attendee-search';
import { Synchroniser } from '../../src/tallying/sync/synchroniser';
import type { StoredReader } from '../../src/tallying/storage/database';
import { parseCertificateState } from '../../src/tallying/api/certificate-format';
import { downloadSnapshot, needsSnapshot } from '../../src/tallying/snapshot/download';
import { loadSnapshot, markSnapshotOutdated } from '../../src/tallying/snapshot/storage';
import { applyCertificates, findCertificateByBarcode } from '../../src/tallying/storage/certificates';
import { loadCursor } from '../../src/tallying/storage/cursors';
import { removeObsoleteNames, saveConfigurationReply } from '../../src/tallying/storage/erasure';
import { findLinkEnd } from '../../src/tallying/storage/link-end';
import { countPending } from '../../src/tallying/sync/outbox';
import { recordWalkIn } from '../../src/tallying/scans/walk-ins';
import { record, scanOf, south } from '../kit/readers';
import { createScanner, type Scanner } from '../kit/scanner';

const ada = '33333333-3333-4333-8333-333333333333';
const grace = '44444444-4444-4444-8444-444444444444';
const late = '55555555-5555-4555-8555-555555555555';
const erasedState = { erased: true, revoked: true, version: 200, revision: 2, data: {} };
const ended = { kind: 'refused', status: 403, code: 'reader_expired', description: '' } as const;
let scanner: Scanner;

beforeEach(async () => {
  scanner = await createScanner();
  scanner.session.isApiDown = true;
  await configure({ holdsNames: true, shownDetails: ['company'] });
  scanner.door.snapshotTickets.push(
    {
      certificate: ada,
      data: { name: 'Lovelace' },
      details: { company: 'Engines' },
      note: 'Wheelchair',
      barcodes: ['bar'],
    },
    { certificate: grace, data: { name: 'Hopper' }, note: 'Guide dog' },
  );
  await downloadSnapshot(scanner.db, scanner.session.reader, () => {});
});

afterEach(() => vi.unstubAllGlobals());

async function configure(change: Partial<StoredReader>): Promise<void> {
  const value = { ...scanner.session.reader, ...change };
  scanner.session.reader = value;
  await saveConfigurationReply(scanner.db, value.uuid, { kind: 'ok', value });
}

/** Returns everything in the database and in the loaded snapshot. */
async function dump(): Promise<string> {
  const { db, session } = scanner;
  const stores = await Promise.all([...db.objectStoreNames].map((name) => db.getAll(name)));
  return JSON.stringify([stores, (await loadSnapshot(db, session.reader)).pages]);
}

const getCursor = () => loadCursor(scanner.db, scanner.session.reader.uuid);

const scanCode = (certificate: string, name: string) =>
  scanner.evaluator.evaluateCertificate({
    ...scanOf(certificate).certificate,
    version: 101,
    data: { name },
    dataVersion: 101,
  });

async function receiveErasure(certificate: string): Promise<void> {
  const certificates = [{ certificate, ...parseCertificateState(erasedState) }];
  const page = { cursor: 'next', more: false, certificates };
  await applyCertificates(scanner.db, scanner.session.reader, (await getCursor()).feedPosition, page);
}

describe('an erasure in the certificates feed', () => {
  it('removes only that attendee, without a new snapshot', async () => {
    const { db, session } = scanner;
    await scanCode(ada, 'Lovelace');

    await receiveErasure(ada);

    expect(await dump()).not.toMatch(/lovelace|wheelchair|engines/i);
    expect(await dump()).toMatch(/Hopper/);
    expect(needsSnapshot(session.reader, await getCursor())).toBe(false);
    expect((await new AttendeeSearch(session).find('lovelace'))?.attendees).toEqual([]);
    expect(await findCertificateByBarcode(db, session.reader, 'bar')).toMatchObject({ revoked: true });
  });

  it('keeps the old QR code from storing or showing the name again', async () => {
    await receiveErasure(late);

    const result = await scanCode(late, 'Turing');

    expect(result).toMatchObject({ reason: 'revoked', certificate: { data: null } });
    expect(await dump()).not.toMatch(/Turing/);
  });

  it('reaches the snapshot of another reader in this browser', async () => {
    const other = { ...scanner.session.reader, uuid: south };
    await scanner.db.put('readers', other);
    await downloadSnapshot(scanner.db, other, () => {});

    await receiveErasure(ada);

    expect(await dump()).not.toMatch(/lovelace/i);
  });

  it('removes a walk-in whose confirmation was lost', async () => {
    const details = { certificate: late, firstName: 'Alan', surname: 'Turing', email: null, type: null };
    await recordWalkIn(scanner.db, scanner.session.reader, details);

    await receiveErasure(late);

    expect(await dump()).not.toMatch(/Turing/);
  });
});

describe('shown details', () => {
  it('outlast the scan of a QR code, but not their removal in the feed', async () => {
    const find = async () => (await new AttendeeSearch(scanner.session).find('engines'))?.attendees;
    await scanCode(ada, 'Lovelace');
    expect(await find()).toHaveLength(1);

    const state = parseCertificateState({ version: 101, revision: 2, data: { name: 'Lovelace' } });
    const certificates = [{ certificate: ada, ...state, aliases: { revision: 2, barcodes: [] } }];
    const page = { cursor: 'next', more: false, certificates };
    await applyCertificates(scanner.db, scanner.session.reader, (await getCursor()).feedPosition, page);

    expect(await find()).toEqual([]);
  });

  it('are removed as soon as the organiser hides them', async () => {
    await scanCode(ada, 'Lovelace');

    await configure({ shownDetails: [] });
    await removeObsoleteNames(scanner.db);

    expect(await dump()).not.toMatch(/engines/i);
    expect(needsSnapshot(scanner.session.reader, await getCursor())).toBe(true);
  });
});

describe('an erasure before the cursor of a new snapshot', () => {
  it('removes the name that was read from the QR code', async () => {
    const { db, door, session } = scanner;
    await db.put('readers', { ...session.reader, uuid: south });
    await scanCode(late, 'Turing');
    door.snapshotTickets.push({ certificate: late, ...erasedState });
    await markSnapshotOutdated(db, session.reader.uuid);

    await new Synchroniser(false, () => {}).run(db, session.reader);

    expect(await dump()).not.toMatch(/Turing/);
  });
});

describe('removeObsoleteNames', () => {
  it('leaves a usable reader alone', async () => {
    await configure({});
    await removeObsoleteNames(scanner.db);
    expect(await dump()).toMatch(/Lovelace/);
  });

  it.each([
    ['is ended by staff', () => saveConfigurationReply(scanner.db, scanner.session.reader.uuid, ended)],
    ['expires while offline', () => configure({ validityEnd: Date.now() / 1000 - 1 })],
  ])('removes names and notes, but no unsent work, when the reader %s', async (_, end) => {
    const { db, session } = scanner;
    await scanCode(late, 'Turing');
    const walkIn = {
      certificate: crypto.randomUUID(),
      firstName: 'Ed',
      surname: 'Codd',
      email: null,
      type: null,
    };
    await recordWalkIn(db, session.reader, walkIn);
    await end();

    await removeObsoleteNames(db);

    expect(await dump()).not.toMatch(/lovelace|hopper|turing|wheelchair/i);
    expect([await countPending(db, session.reader.uuid), await db.count('walkIns')]).toEqual([1, 1]);
    expect(needsSnapshot(session.reader, await getCursor())).toBe(true);
  });

  it.each([{ holdsNames: false }, { dataGeneration: 1 }])(
    'removes names but keeps notes after the change %o',
    async (change) => {
      await scanCode(late, 'Turing');
      await configure(change);

      await removeObsoleteNames(scanner.db);

      expect(await dump()).not.toMatch(/lovelace|hopper|turing/i);
      expect(await dump()).toMatch(/Wheelchair/);
    },
  );

  it('removes the names again if a reopened reader ends a second time', async () => {
    const { db, session } = scanner;
    await saveConfigurationReply(db, session.reader.uuid, ended);
    await removeObsoleteNames(db);
    await configure({});
    await removeObsoleteNames(db);
    await downloadSnapshot(db, session.reader, () => {});
    expect(await dump()).toMatch(/Lovelace/);

    await saveConfigurationReply(db, session.reader.uuid, ended);
    await removeObsoleteNames(db);

    expect(await dump()).not.toMatch(/lovelace/i);
  });

  it('keeps the shared certificates for another usable reader that may hold names', async () => {
    const { db, session } = scanner;
    await db.put('readers', { ...session.reader, uuid: south });
    await scanCode(late, 'Turing');
    await saveConfigurationReply(db, session.reader.uuid, ended);

    await removeObsoleteNames(db);

    expect(await dump()).toMatch(/Turing/);
    expect(await dump()).not.toMatch(/lovelace/i);
  });
});

describe('a link that ends by itself', () => {
  const day = 86_400;
  const week = 7 * day;
  const passDays = (days: number) =>
    configure({ clockOffset: scanner.session.reader.clockOffset + days * day });
  const hasSnapshot = async () => (await scanner.db.count('snapshotPages')) > 0;

  beforeEach(() => configure({ linkEnd: { at: Date.now() / 1000 + week, secondsAfterScan: week } }));

  it('drops its names and its snapshot offline, but keeps its unsent scans', async () => {
    const { db, session } = scanner;
    await scanCode(late, 'Turing');
    await passDays(8);

    await removeObsoleteNames(db);

    expect(await dump()).not.toMatch(/lovelace|hopper|turing|wheelchair/i);
    expect(await hasSnapshot()).toBe(false);
    expect(await countPending(db, session.reader.uuid)).toBe(1);
  });

  it('lasts while this phone or a linked one scans offline', async () => {
    const { db, session } = scanner;
    await passDays(6);
    await scanCode(late, 'Turing');
    await passDays(6);
    await removeObsoleteNames(db);
    expect(await dump()).toMatch(/lovelace/i);

    const time = Date.now() / 1000 + session.reader.clockOffset;
    await db.put('pointage', record({ reader: south, own: false, sent: 1, time, timestamp: time }));
    await passDays(6);
    await removeObsoleteNames(db);
    expect(await dump()).toMatch(/lovelace/i);
    expect(await findLinkEnd(db, session.reader)).toBe(time + week);
  });

  it('keeps a snapshot without names until a doubtful date is confirmed', async () => {
    await passDays(400);

    await removeObsoleteNames(scanner.db, true);
    expect(await dump()).not.toMatch(/lovelace|hopper|wheelchair/i);
    expect(await hasSnapshot()).toBe(true);

    await removeObsoleteNames(scanner.db, false);
    expect(await hasSnapshot()).toBe(false);
  });
});
