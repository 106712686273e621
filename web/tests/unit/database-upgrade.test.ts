import { openDB } from 'idb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { dumpDatabases, type DatabaseDump } from '../../fixtures/phone/browser-storage';
import { computePhoneChecksums } from '../../fixtures/step-checksums';
import { listSavedScanners } from '../../src/site/home/scanners';
import { databaseVersion } from '../../src/migrations/chain';
import { Ledger } from '../../src/tallying/peers/ledger';
import { AttendeeSearch } from '../../src/tallying/scanner/desk/attendee-search';
import { ScanEvaluator } from '../../src/tallying/scanner/evaluation/scan-evaluator';
import {
  closeDatabase,
  databaseName,
  listReaders,
  onDatabaseTrouble,
  openDatabase,
  type ActorsDb,
  type StoredReader,
  type TallyRecord,
} from '../../src/tallying/storage/database';
import { toUploadedEvent } from '../../src/tallying/api/scan-format';
import { syncReader } from '../../src/tallying/sync/sync';
import { loadOccupancy } from '../../src/tallying/storage/counters';
import { countPending, listPending } from '../../src/tallying/sync/outbox';
import { withIndexKeys } from '../../src/tallying/scans/records';
import { loadReviewItems } from '../../src/tallying/scans/review-items';
import { loadIdentity } from '../../src/printing/terminal/terminal-identity';
import { Door } from '../kit/door';
import { fakeNetwork } from '../kit/fake-fetch';
import { getScannerDump, readPhoneFixture, releases, restoreDump } from '../kit/phone-fixtures';
import { freshDatabase, scanOf, storedReader } from '../kit/readers';
import { createScanner } from '../kit/scanner';
import { loadPreview } from '../kit/scans';

/** The answers that the results of any release stand for. The only ticket that a door refuses is revoked. */
const answersByResult: Readonly<Record<string, string>> = {
  first: 'admitted',
  seen: 'duplicate',
  refused: 'revoked',
};

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

async function upgrade(dump: DatabaseDump): Promise<{ db: ActorsDb; reader: StoredReader }> {
  await restoreDump(dump);
  return { db: await openDatabase(), reader: (await listReaders())[0]! };
}

const listValues = <T>({ stores }: DatabaseDump, store: string): T[] =>
  stores.find(({ name }) => name === store)?.records.map(({ value }) => value as T) ?? [];

function addValues(dump: DatabaseDump, store: string, values: readonly object[]): DatabaseDump {
  const added = values.map((value) => ({ key: null, value }));
  const stores = dump.stores.map((each) =>
    each.name === store ? { ...each, records: [...each.records, ...added] } : each,
  );
  return { ...dump, stores };
}

const dumpDatabase = async () => (await dumpDatabases()).find(({ name }) => name === databaseName)!;

async function readSchema(): Promise<object> {
  const { version, stores } = await dumpDatabase();
  return { version, stores: stores.map((store) => ({ ...store, records: [] })) };
}

describe.each(releases)('the phone of release %s', (release) => {
  const fixture = readPhoneFixture(release);
  const { shown, tickets } = fixture;
  const dump = getScannerDump(fixture);
  const recordedAt = Date.parse(fixture.recordedAt) / 1000;
  const unsent = listValues<TallyRecord>(dump, 'pointage').filter(({ sent }) => sent === 0);
  const walkIns = listValues<{ certificate: string; firstName: string }>(dump, 'walkIns');
  const getTicket = (holder: string) =>
    tickets[holder]?.uuid ?? walkIns.find(({ firstName }) => firstName === holder)!.certificate;

  beforeEach(() => vi.setSystemTime(recordedAt * 1000));

  it('was written with steps that have not changed since', () => {
    expect(computePhoneChecksums(dump.version)).toEqual(fixture.stepChecksums);
  });

  it('gets the stores and indexes of a new database', async () => {
    await upgrade(dump);
    const upgraded = await readSchema();
    await freshDatabase();
    await openDatabase();

    expect(upgraded).toEqual(await readSchema());
  });

  it('keeps its scanner, with every member that a new one has', async () => {
    const { reader } = await upgrade(dump);

    expect(`/qrcode/${reader.campaign.slug}/open-reader/${reader.uuid}`).toBe(fixture.scannerPath);
    expect(reader).toMatchObject({ name: shown.scannerName, direction: 'both', tally: true });
    expect(reader.configuredAt).toBeCloseTo(reader.openedAt + reader.clockOffset, 2);
    expect(Object.keys(reader)).toEqual(expect.arrayContaining(Object.keys(storedReader('', ''))));
  });

  it('keeps every event, with the index keys that a new one gets', async () => {
    const { db } = await upgrade(dump);
    const events = await db.getAll('pointage');

    expect(events).toHaveLength(listValues(dump, 'pointage').length);
    expect(events).toEqual(events.map(withIndexKeys));
  });

  it('keeps the UUIDs, times and answers of its unsent events', async () => {
    const { db, reader } = await upgrade(dump);
    const uploads = (await listPending(db, reader.uuid)).map(toUploadedEvent);

    expect(uploads).toHaveLength(shown.unsentCount);
    expect(uploads).toMatchObject(
      unsent.map(({ event_uuid, timestamp, type }) => ({ event: event_uuid, timestamp, type, zone: 'main' })),
    );
    for (const { holder, result, isUndone } of shown.scans) {
      const [scan, undo] = uploads
        .filter(({ certificate }) => certificate === getTicket(holder))
        .sort((a, b) => a.timestamp - b.timestamp);
      // The first releases did not record a duplicate that the phone had detected itself.
      if (!scan && result === 'seen') continue;
      expect(scan?.answer, holder).toBe(answersByResult[result] ?? result);
      expect(undo?.related, holder).toBe(isUndone && scan?.event);
    }
  });

  it('answers its QR codes as before while it is offline', async () => {
    const { session } = await createScanner();
    const { reader } = await upgrade(dump);
    const evaluator = new ScanEvaluator({
      ...session,
      reader,
      isApiDown: true,
      questions: { ask: () => Promise.resolve('offline') },
    });
    vi.setSystemTime((recordedAt + 600) * 1000);
    const tones: Record<string, string> = {};

    for (const [holder, { qrText }] of Object.entries(tickets)) {
      tones[holder] = (await evaluator.evaluateCode(qrText)).tone;
    }

    expect(tones).toEqual({
      Ada: 'duplicate',
      Alan: 'duplicate',
      Barbara: 'admitted',
      Donald: 'admitted',
      Edsger: 'admitted',
      Grace: 'duplicate',
      Ken: 'refused',
    });
  });

  it('keeps its occupancy and its names', async () => {
    const { db, reader } = await upgrade(dump);

    expect(await loadOccupancy(db, reader, recordedAt)).toMatchObject({ inside: 3 + walkIns.length });
    expect((await new AttendeeSearch({ reader }).find('barbara'))?.attendees).toHaveLength(1);
    expect(await loadReviewItems(db, reader)).toEqual([]);
  });

  it('keeps its walk-ins, dated by their check-ins', async () => {
    const { db } = await upgrade(dump);

    const dated = walkIns.map(({ certificate, firstName }) => {
      const { timestamp } = unsent.find((event) => event.certificate_uuid === certificate)!;
      return { certificate, firstName, timestamp: expect.closeTo(timestamp, -1) as number };
    });
    expect(await db.getAll('walkIns')).toMatchObject(dated);
  });

  it('keeps its identity for linked phones', async () => {
    const { reader } = await upgrade(dump);

    const ledger = await Ledger.open({ reader, now: recordedAt });

    const [phone] = listValues<{ count: number }>(dump, 'phones');
    expect(ledger.ownLog?.count).toBe(phone?.count);
  });

  it('uploads each event and walk-in once, and then has nothing left', async () => {
    const { db, reader } = await upgrade(dump);
    await db.put('cursors', { reader: reader.uuid, lastSync: null, refusal: null });
    const door = new Door();
    door.addReader(reader.uuid, reader.name, reader.id);
    fakeNetwork(door);

    await syncReader(db, reader);
    await syncReader(db, reader);

    expect(door.log.map(({ event }) => event).sort()).toEqual(unsent.map(({ event_uuid }) => event_uuid));
    expect(door.walkIns).toEqual(walkIns.map(({ certificate }) => certificate));
    expect(await countPending(db, reader.uuid)).toBe(0);
  });

  it('is listed on the start page, which does not upgrade it', async () => {
    await restoreDump(dump);

    expect(await listSavedScanners()).toMatchObject([{ name: shown.scannerName }]);
    expect(await dumpDatabase()).toEqual(dump);
  });

  it('stays paired as a print terminal', () => {
    vi.stubGlobal('localStorage', { getItem: (key: string) => fixture.localStorage[key] ?? null });

    expect(loadIdentity()).toMatchObject({ token: fixture.terminalToken, name: 'Hall', duplex: true });
  });
});

describe('an upgrade from the first release', () => {
  const dump = getScannerDump(readPhoneFixture('0.0'));

  it('changes nothing if a late step fails, and succeeds the next time', async () => {
    await restoreDump(dump);
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    vi.spyOn(IDBObjectStore.prototype, 'deleteIndex').mockImplementationOnce(() => {
      throw new Error('A step failed.');
    });

    await expect(openDatabase()).rejects.toMatchObject({ name: 'AbortError' });

    expect(await dumpDatabase()).toEqual(dump);
    expect((await openDatabase()).version).toBe(databaseVersion);
  });

  it('names other doors by the public IDs that the API gives them', async () => {
    const later = listValues<StoredReader>(getScannerDump(readPhoneFixture('2.3')), 'readers')[0]!;
    const row = listValues<TallyRecord>(dump, 'pointage').find(({ own }) => !own)!;
    const rows = [later.uuid, later.id].map((reader) => ({ ...row, event_uuid: reader, reader }));

    const { db } = await upgrade(addValues(dump, 'pointage', rows));

    expect(await db.get('pointage', later.uuid)).toMatchObject({ reader: later.id });
    expect(await db.get('pointage', later.id)).toMatchObject({ reader: later.id });
    expect(JSON.stringify(await dumpDatabase())).not.toContain(row.reader);
  });

  it('converts more events than it reads at once', async () => {
    const [event] = listValues<TallyRecord>(dump, 'pointage').filter(({ own }) => !own);
    const events = Array.from({ length: 1_001 }, (_, index) => ({ ...event, event_uuid: `row ${index}` }));

    const { db } = await upgrade(addValues(dump, 'pointage', events));

    expect((await db.getAll('pointage')).filter(({ zone }) => zone !== 'main')).toEqual([]);
  });
});

// The database of 1.0 can still hold what 0.1 wrote.
describe.each(['0.1', '1.0'])('an event without an answer in the database of %s', (release) => {
  const dump = getScannerDump(readPhoneFixture(release));
  const { uuid } = listValues<StoredReader>(dump, 'readers')[0]!;
  const own = {
    event_uuid: 'event',
    certificate_uuid: 'ticket',
    type: 'seen',
    campaign: 'phone',
    time: 100,
    own: true,
    reader: uuid,
    sent: 1,
  };
  const other = { ...own, own: false, reader: 'other' };

  it.each([
    ['unconfirmed', 'admitted', { ...own, sent: 0, answer: 'unconfirmed' }],
    ['unconfirmed', 'admitted', { ...own, sent: 0 }],
    ['duplicate', 'admitted', { ...own, sent: 0, answer: 'seen' }],
    ['admitted', 'duplicate', { ...own, answer: 'local', outcome: 'duplicate' }],
    ['unknown', 'admitted', { ...own, answer: 'local', outcome: 'unknown' }],
    ['revoked', 'admitted', { ...own, answer: 'refused', outcome: 'revoked' }],
    ['admitted', 'admitted', { ...own, answer: 'local', refusal: 'Invalid.' }],
    ['duplicate', 'admitted', { ...other, received: 101, outcome: 'duplicate' }],
    ['admitted', 'duplicate', { ...other, received: 200, outcome: 'duplicate' }],
    ['expired', 'admitted', { ...other, type: 'refused', outcome: 'expired' }],
    ['admitted', 'duplicate', { ...other, offline: true, awaited: true, peerChange: 1 }],
  ])('becomes %s, and the next scan is %s: %j', async (decision, next, event) => {
    const { db, reader } = await upgrade(addValues(dump, 'pointage', [event]));

    const converted = (await db.get('pointage', 'event'))!;
    expect(converted).toEqual({ ...withIndexKeys(converted), decision });
    expect((await loadPreview(db, reader, scanOf('ticket'))).answer).toBe(next);
  });
});

it('relays the scan that a linked phone of 0.1 has signed', async () => {
  const fixture = readPhoneFixture('0.1');
  const dump = getScannerDump(fixture);
  const [event, certificate] = [crypto.randomUUID(), fixture.tickets['Barbara']!.uuid];
  const sign = (fields: object) => ({ text: JSON.stringify({ phone: 'east', ...fields }), signature: '' });
  const signed = sign({ event, certificate, timestamp: 1, type: 'seen', offline: true });
  const east = { phone: 'east', campaign: 'phone' };
  const withPhone = addValues(dump, 'phones', [{ ...east, pass: sign({ reader: 'east-door' }) }]);
  const scan = { ...east, number: 1, event, time: 1, signed, due: 1 };
  const { db, reader } = await upgrade(addValues(withPhone, 'peerScans', [scan]));
  const door = new Door();
  door.addReader(reader.uuid, reader.name, reader.id);
  door.addReader('east-door', 'East door');
  fakeNetwork(door);

  await syncReader(db, reader);

  expect(door.log).toContainEqual(expect.objectContaining({ event, certificate, reader_name: 'East door' }));
});

it('removes the hashes of email addresses and ticket numbers that 1.0 stored', async () => {
  const dump = getScannerDump(readPhoneFixture('1.0'));
  const hashes = /\\t#|lookups/;
  expect(JSON.stringify(dump)).toMatch(hashes);

  await upgrade(dump);

  expect(JSON.stringify(await dumpDatabase())).not.toMatch(hashes);
});

it('does not create a database for the start page', async () => {
  await freshDatabase();

  expect(await listSavedScanners()).toEqual([]);
  expect(await indexedDB.databases()).toEqual([]);
});

it('leaves a newer database alone, and reports it', async () => {
  await freshDatabase();
  await openDatabase();
  await closeDatabase();
  (await openDB(databaseName, databaseVersion + 1)).close();
  const before = await dumpDatabase();
  const onTrouble = vi.fn();
  onDatabaseTrouble(onTrouble);

  await expect(openDatabase()).rejects.toMatchObject({ name: 'VersionError' });

  expect(onTrouble).toHaveBeenCalledWith('newer');
  expect(await dumpDatabase()).toEqual(before);
});
