import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { AttendeeSearch } from '../../src/tallying/scanner/desk/attendee-search';
import { findOthersInBooking, isAwaited, nameOthers } from '../../src/tallying/scanner/desk/booking-lookup';
import { hashBarcode } from '../../src/tallying/certificates/barcode-hash';
import { downloadSnapshot } from '../../src/tallying/snapshot/download';
import { syncCertificates, syncReader } from '../../src/tallying/sync/sync';
import { updateCursor } from '../../src/tallying/storage/cursors';
import { listRecentScans } from '../../src/tallying/scans/recent-scans';
import { recordReplies } from '../../src/tallying/sync/scan-log';
import { loadReviewItems } from '../../src/tallying/scans/review-items';
import { previewEntries, recordUndo } from '../../src/tallying/scans/scans';
import { recordCancellation, recordWalkIn } from '../../src/tallying/scans/walk-ins';
import { scanOf, south } from '../kit/readers';
import { createScanner, lookupKey, type Scanner } from '../kit/scanner';
import type { SnapshotTicket } from '../kit/snapshot';

let scanner: Scanner;

beforeEach(async () => {
  scanner = await createScanner();
  scanner.session.reader = { ...scanner.session.reader, barcodes: { hasOnlineOnly: false } };
  scanner.session.isApiDown = true;
});

afterEach(() => vi.unstubAllGlobals());

const sync = () => syncReader(scanner.db, scanner.session.reader);

const createTicket = (name: string, more: object = {}): SnapshotTicket => ({
  certificate: crypto.randomUUID(),
  data: { name },
  ...more,
});

async function download(...tickets: SnapshotTicket[]): Promise<void> {
  scanner.door.snapshotTickets.push(...tickets);
  await downloadSnapshot(scanner.db, scanner.session.reader, () => {});
}

async function change(...tickets: SnapshotTicket[]): Promise<void> {
  scanner.door.feed.push(...tickets.map((ticket) => ({ version: 101, revision: 2, ...ticket })));
  await updateCursor(scanner.db, scanner.session.reader.uuid, { feedPosition: undefined });
  await syncCertificates(scanner.db, scanner.session.reader);
}

describe('a booking', () => {
  const booking = crypto.randomUUID();
  const book = (name: string, more: object = {}) => createTicket(name, { booking, ...more });

  async function findOthersOf(name: string) {
    const found = await new AttendeeSearch(scanner.session).find(name);
    return findOthersInBooking(scanner.db, scanner.session.reader, found!.attendees[0]!.certificate);
  }

  it('follows the changes since the snapshot', async () => {
    const [moved, lost] = [book('Moved'), book('Lost')];
    await download(book('Jo'), book('Sam'), moved, lost, createTicket('Stranger', { note: booking }));
    await change({ ...moved, booking: undefined }, { ...lost, revoked: true }, book('Ali'));

    expect((await findOthersOf('jo')).map(({ data }) => data?.name)).toEqual(['Ali', 'Sam']);
    expect(await findOthersOf('lost')).toEqual([]);
    expect(await findOthersOf('moved')).toEqual([]);
  });

  it('awaits only the tickets that the rules would admit', async () => {
    await download(
      book('Jo'),
      book('A'),
      book('B', { blocked: true }),
      book('C', { validityEnd: 1 }),
      book('D'),
    );
    const others = await findOthersOf('jo');
    await scanner.evaluator.evaluateCertificate(others[0]!);

    const previews = await previewEntries(scanner.db, scanner.session.reader, others);

    expect(previews.map((other) => isAwaited(other, Date.now() / 1000))).toEqual([false, false, false, true]);
  });

  it.each([
    [true, ['Sam', 'Ticket 3 of 3']],
    [false, ['Ticket 2 of 3', 'Ticket 3 of 3']],
  ])('gets its names only if the scanner searches online (%s)', async (searchesOnline, expected) => {
    const sam = book('', { data: undefined });
    await download(book('Jo'), sam, book('', { data: undefined }));
    const certificates = [{ certificate: sam.certificate, data: { name: 'Sam' }, version: 100, revision: 1 }];
    scanner.network.fault = { status: 200, body: { err: 0, data: { certificates } } };
    const reader = { ...scanner.session.reader, searchesOnline };

    await new AttendeeSearch({ reader }).downloadNames(booking);

    expect(nameOthers((await findOthersOf('jo')).reverse())).toEqual(expected);
  });

  it('is not offered if it has more than 100 tickets', async () => {
    await download(book('Jo'), ...Array.from({ length: 100 }, () => book('Pupil')));

    expect(await findOthersOf('jo')).toEqual([]);
  });
});

describe('the search', () => {
  const find = async (text: string) => (await new AttendeeSearch(scanner.session).find(text))!;
  const findNames = async (text: string) =>
    (await find(text)).attendees.map(({ certificate }) => certificate.data?.name);

  it('finds names in the snapshot and in later changes', async () => {
    const renamed = createTicket('Anna Costa');
    await download(renamed, createTicket('Rui Côsta'), createTicket('Acosta'));
    await change({ ...renamed, data: { name: 'Anna Silva' } }, createTicket('Beatriz Costa'));

    expect(await findNames('costa')).toEqual(['Beatriz Costa', 'Rui Côsta', 'Acosta']);
    expect(await findNames('silva an')).toEqual(['Anna Silva']);
    expect(await find(' ')).toEqual({ attendees: [], hasMore: false, ticketCount: 4, hasBookings: false });
  });

  it('lists the tickets that the API finds for an email address, until the text changes', async () => {
    const known = createTicket('Anna Costa');
    await download(known);
    const certificates = [known, createTicket('Rui Costa')].map((ticket) => ({
      ...ticket,
      version: 100,
      revision: 1,
    }));
    scanner.network.fault = { status: 200, body: { err: 0, data: { certificates } } };
    const search = new AttendeeSearch(scanner.session);

    expect(await search.findOnline('a.c@example.org')).toBeNull();

    expect((await search.find('a.c@example.org'))?.attendees).toHaveLength(2);
    expect((await search.find('a.c@example.or'))?.attendees).toEqual([]);
  });

  it('finds the namesakes of a walk-in, in any case and order', async () => {
    await download(createTicket('ROUX-BLANC Odette'), createTicket('Odette Roux-Blanchard'));

    const found = await new AttendeeSearch(scanner.session).findNamesakes('Odette Roux-Blanc', false);

    expect(found.map(({ data }) => data?.name)).toEqual(['ROUX-BLANC Odette']);
  });

  it.each([
    ['offline', 'offline'],
    [{ status: 429 }, 'limited'],
    [{ status: 503 }, 'no-answer'],
    [{ status: 200, body: { err: 0, data: { certificates: [] } } }, 'not-found'],
  ] as const)('tells why an online search has no result (%j)', async (fault, problem) => {
    scanner.network.fault = fault;
    expect(await new AttendeeSearch(scanner.session).findOnline('a.c@example.org')).toBe(problem);
  });

  it.each(['Y0004', ' y0004 '])('lists the ticket with the typed barcode "%s" offline', async (text) => {
    await download(createTicket('Zoé', { barcodes: [await hashBarcode(lookupKey, 'Y0004')] }));
    const search = new AttendeeSearch(scanner.session);
    const askApi = () => Promise.resolve('unsynced-barcode' as const);

    expect(await search.findBarcode('Y0005', askApi)).toBe('unsynced-barcode');
    expect(await search.findBarcode(text, askApi)).toBeNull();
    expect((await search.find(text))?.attendees).toMatchObject([{ answer: 'admitted' }]);
  });

  it('asks the API once for a typed barcode that the phone does not hold', async () => {
    const askApi = vi.fn(() => Promise.resolve(scanOf(crypto.randomUUID()).certificate));
    const search = new AttendeeSearch(scanner.session);

    await search.findBarcode('12345670', askApi);

    expect((await search.find('12345670'))?.attendees).toHaveLength(1);
    expect(askApi).toHaveBeenCalledOnce();
  });

  it('shows a replaced ticket once, and a revoked ticket that has no replacement', async () => {
    const replacement = createTicket('Anna Costa');
    const lost = createTicket('Anna Costa');
    await download(lost, createTicket('Rui Costa', { revoked: true, replacedBy: crypto.randomUUID() }));
    await change({ ...lost, revoked: true, replacedBy: replacement.certificate }, replacement);

    expect((await find('costa')).attendees).toMatchObject([
      { certificate: { certificate: replacement.certificate }, answer: 'admitted' },
      { answer: 'revoked' },
    ]);
  });

  it('puts a short name before the many longer ones that start with it', async () => {
    await download(...Array.from({ length: 100 }, () => createTicket('Lisa Nadal')), createTicket('Na Li'));
    const { attendees, hasMore } = await find('li na');
    expect([attendees[0]?.certificate.data?.name, attendees.length, hasMore]).toEqual(['Na Li', 20, true]);
  });

  it('tells who is inside', async () => {
    const ticket = createTicket('Anna Costa');
    const entry = { event: crypto.randomUUID(), type: 'seen', timestamp: 1000, answer: 'admitted' };
    scanner.door.receive(south, { ...entry, certificate: ticket.certificate });
    await download(ticket);
    expect((await find('anna')).attendees).toMatchObject([
      { answer: 'duplicate', isInside: true, lastEntryAt: 1000 },
    ]);
  });

  it('drops the result of a search that a later one has replaced', async () => {
    await download(createTicket('Anna Costa'));
    const search = new AttendeeSearch(scanner.session);
    const [first, second] = await Promise.all([search.find('a'), search.find('an')]);
    expect([first, second?.attendees.length]).toEqual([null, 1]);
  });
});

describe('a barcode of another shop', () => {
  const barcode = 'zZ-9/k4tdgcacx6bb3bgemq69cxj';
  const scan = (text: string, alternatives?: string[]) => scanner.evaluator.evaluateCode(text, alternatives);
  const createSoldTicket = async (code = barcode) =>
    createTicket('Anna', { barcodes: [await hashBarcode(lookupKey, code)] });

  it('is the same ticket as the certificate', async () => {
    const ticket = await createSoldTicket();
    await download(ticket);
    expect(await scan(barcode)).toMatchObject({ tone: 'admitted' });
    expect(await scanner.evaluator.evaluateCertificate(scanOf(ticket.certificate).certificate)).toMatchObject(
      {
        tone: 'duplicate',
      },
    );
  });

  it('is case sensitive, but other readings of the keystrokes are tried', async () => {
    await download(await createSoldTicket());
    expect(await scan(barcode.toUpperCase())).toEqual({ tone: 'unchecked', reason: 'unsynced-barcode' });
    expect(await scan(barcode.replace('zZ', 'yY'), [barcode])).toMatchObject({ tone: 'admitted' });
  });

  it('stops working when the shop has issued a new one', async () => {
    const ticket = await createSoldTicket();
    await download(ticket);
    await change({ ...(await createSoldTicket('a-new-code')), certificate: ticket.certificate });
    expect(await scan(barcode)).toMatchObject({ tone: 'unchecked' });
    expect(await scan('a-new-code')).toMatchObject({ tone: 'admitted' });
  });

  it('is looked up online if this device does not know it', async () => {
    scanner.session.isApiDown = false;
    expect(await scan(barcode)).toEqual({ tone: 'refused', reason: 'unknown-barcode' });
    scanner.session.tickets.findByBarcode = () => Promise.resolve(scanOf(crypto.randomUUID()).certificate);
    expect(await scan(barcode)).toMatchObject({ tone: 'admitted', local: false });
  });

  it.each([
    [true, { name: 'Anna' }, 1],
    [false, null, 0],
  ])(
    'gets its name after the result if the scanner searches online (%s)',
    async (searchesOnline, data, lookups) => {
      const ticket = await createSoldTicket();
      await download({ certificate: ticket.certificate, barcodes: ticket.barcodes ?? [] });
      const found = { ...scanOf(ticket.certificate).certificate, data: { name: 'Anna' } };
      const lookUp = vi.fn(() => Promise.resolve(found));
      scanner.session.tickets.findByBarcode = lookUp;
      scanner.session.reader = { ...scanner.session.reader, searchesOnline };

      const result = await scan(barcode);
      expect(lookUp).not.toHaveBeenCalled();
      await scanner.evaluator.downloadName(result);
      const again = await scan(barcode);
      await scanner.evaluator.downloadName(again);

      expect(again.certificate?.data).toEqual(data);
      expect(lookUp).toHaveBeenCalledTimes(lookups);
    },
  );

  it('waits for a connected shop only once, however many readings it has', async () => {
    const lookups: boolean[] = [];
    scanner.session.tickets.findByBarcode = (_, immediate) => {
      lookups.push(immediate);
      return Promise.resolve('unknown-barcode');
    };
    await scanner.evaluator.evaluateCode('qwerty', ['azerty', 'QWERTY']);
    expect(lookups).toEqual([false, true, true]);
  });

  it('can be a long signed secret in Base64', async () => {
    const signed = `==${'Qk+/9z'.repeat(42)}`;
    await download(await createSoldTicket(signed));
    expect(await scan(signed)).toMatchObject({ tone: 'admitted' });
  });

  it('is neither stored nor uploaded, whether it is known or not', async () => {
    await download(await createSoldTicket());
    await scan(barcode);
    scanner.session.isApiDown = false;
    await scan(`${barcode}-unknown`);
    await sync();
    const stores = await Promise.all([...scanner.db.objectStoreNames].map((name) => scanner.db.getAll(name)));
    expect(scanner.door.log).toHaveLength(2);
    expect(JSON.stringify([stores, scanner.network.posts])).not.toContain(barcode);
  });
});

describe('a walk-in', () => {
  async function addAndCheckIn(): Promise<string> {
    const details = {
      certificate: crypto.randomUUID(),
      firstName: 'Beatriz',
      surname: 'Costa',
      email: 'b@example.org',
      type: null,
    };
    const certificate = await recordWalkIn(scanner.db, scanner.session.reader, details);
    expect(await scanner.evaluator.evaluateCertificate(certificate)).toMatchObject({
      tone: 'admitted',
      local: true,
    });
    return certificate.certificate;
  }

  it('is found and counts as checked in before the API knows it', async () => {
    await addAndCheckIn();
    expect((await new AttendeeSearch(scanner.session).find('beat'))?.attendees).toMatchObject([
      { isInside: true },
    ]);
  });

  it('is stored once if saving it is repeated', async () => {
    const details = {
      certificate: crypto.randomUUID(),
      firstName: 'Rui',
      surname: '',
      email: null,
      type: null,
    };
    const first = await recordWalkIn(scanner.db, scanner.session.reader, details);
    expect(await recordWalkIn(scanner.db, scanner.session.reader, details)).toEqual(first);
    expect(await scanner.db.count('walkIns')).toBe(1);
  });

  it('holds back its own scan, but no other, until its ticket is issued', async () => {
    const { door, evaluator, session, network, db } = scanner;
    session.isApiDown = false;
    const walkIn = await addAndCheckIn();
    session.isApiDown = true;
    await evaluator.evaluateCertificate(scanOf(south).certificate);

    door.walkInOutcome = { outcome: 'unconfirmed' };
    expect(await sync()).toEqual({ kind: 'synced', unconfirmedCount: 1 });
    expect(door.log.map(({ certificate }) => certificate)).toEqual([south]);
    expect(network.posts.at(-1)?.more).toBe(true);

    door.walkInOutcome = { outcome: 'issued' };
    expect(await sync()).toEqual({ kind: 'synced', unconfirmedCount: 0 });
    expect(door.log.map(({ certificate }) => certificate)).toEqual([south, walkIn]);
    expect(await db.count('walkIns')).toBe(0);
  });

  it('is sent again if it is cancelled during its upload', async () => {
    const { db } = scanner;
    const walkIn = (await db.get('walkIns', await addAndCheckIn()))!;
    const send = fetch;
    const spy = vi.spyOn(globalThis, 'fetch').mockImplementationOnce(async (...request) => {
      await recordCancellation(db, walkIn);
      return send(...request);
    });

    await sync();
    spy.mockClear();
    await sync();

    expect(spy.mock.calls[0]?.[1]?.body).toContain('"cancelled":true');
    expect(await db.count('walkIns')).toBe(0);
    expect(await db.get('certificates', walkIn.certificate)).toMatchObject({ revoked: true });
  });

  it('is requested again under the same UUID if the reply was lost', async () => {
    const walkIn = await addAndCheckIn();
    scanner.network.fault = 'answer-lost';
    await sync();
    scanner.network.fault = null;
    await sync();
    expect(scanner.door.walkIns).toEqual([walkIn, walkIn]);
    expect(scanner.door.log).toHaveLength(1);
  });

  it('that the API rejects is listed for review with the reason', async () => {
    const { db, door, session } = scanner;
    await addAndCheckIn();
    door.walkInOutcome = { outcome: 'rejected', code: 'walk_ins_not_allowed' };
    door.undecided = true;
    await sync();
    const [scan] = await db.getAll('pointage');
    await recordReplies(db, session.reader, [
      [scan!.event_uuid, { status: 'stored', answer: 'unknown', first: null }],
    ]);

    expect(await loadReviewItems(db, session.reader)).toMatchObject([
      { kind: 'walk-in-rejected', code: 'walk_ins_not_allowed' },
    ]);
  });
});

it('lists the recent scans of this device, newest first, with what can be undone', async () => {
  const { db, door, evaluator, session } = scanner;
  const [first, second] = [createTicket('Anna'), createTicket('Rui')];
  door.receive(south, {
    certificate: south,
    event: crypto.randomUUID(),
    type: 'seen',
    timestamp: 1,
    answer: 'admitted',
  });
  await sync();
  await download(first, second);
  for (const [index, { certificate }] of [first, second, second].entries()) {
    session.reader = { ...session.reader, clockOffset: index };
    await evaluator.evaluateCertificate(scanOf(certificate).certificate);
  }
  const oldest = (await listRecentScans(db, session.reader, 10)).at(-1)!;
  await recordUndo(db, session.reader, oldest.record.event_uuid);

  expect(await listRecentScans(db, session.reader, 10)).toMatchObject([
    { answer: 'duplicate', canUndo: false },
    { answer: 'admitted', canUndo: true, certificate: { data: { name: 'Rui' } } },
    { answer: 'admitted', canUndo: false, isUndone: true },
  ]);
});
