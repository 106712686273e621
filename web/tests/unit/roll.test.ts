import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { loadRoll, type RollQuery } from '../../src/tallying/scanner/roll/roll-loader';
import { describeAge } from '../../src/tallying/scanner/roll/roll-texts';
import { parseRules } from '../../src/tallying/admission/parsing';
import { parseUnixSeconds } from '../../src/tallying/common/json';
import { parseCertificateState } from '../../src/tallying/api/certificate-format';
import { runWithPriority, yieldThread } from '../../src/tallying/common/scan-priority';
import { downloadSnapshot } from '../../src/tallying/snapshot/download';
import { loadSnapshot } from '../../src/tallying/snapshot/storage';
import { syncReader } from '../../src/tallying/sync/sync';
import { findCertificate } from '../../src/tallying/storage/certificates';
import { recordLocalScan, recordUndo } from '../../src/tallying/scans/scans';
import { recordWalkIn } from '../../src/tallying/scans/walk-ins';
import { PassOffice, TestPhone, until } from '../kit/phones';
import { record, scanOf, south } from '../kit/readers';
import { createScanner, type Scanner } from '../kit/scanner';

interface CaseTicket {
  readonly name: string;
  readonly session?: string;
  readonly scope?: string;
  readonly validFrom?: string;
  readonly validUntil?: string;
  readonly replaced?: boolean;
  readonly events?: readonly { type: string; time: string; zone?: string; undone?: boolean }[];
}

interface Case {
  readonly name: string;
  readonly rules: object;
  readonly sessions?: readonly object[];
  readonly tickets: readonly CaseTicket[];
  readonly rolls: readonly {
    at: string;
    zone: string;
    present: string[];
    missing: string[];
    lastSeen?: string[];
  }[];
}

const file = new URL('../../../tests/admission/roll-cases.json', import.meta.url);
const { cases } = JSON.parse(readFileSync(file, 'utf8')) as { cases: Case[] };
const allMissing: RollQuery = { state: 'missing', type: null, limit: 100 };
let scanner: Scanner;
let loading: AbortController;

beforeEach(async () => {
  scanner = await createScanner();
  loading = new AbortController();
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const download = () => downloadSnapshot(scanner.db, scanner.session.reader, () => {});
const load = (query: Partial<RollQuery> = {}, now = Date.now() / 1000) =>
  loadRoll(scanner.db, scanner.session.reader, now, { ...allMissing, ...query }, loading.signal);

async function listNames(query: Partial<RollQuery> = {}, now?: number) {
  const snapshot = await loadSnapshot(scanner.db, scanner.session.reader);
  const { certificates } = await load(query, now);
  return Promise.all(
    certificates.map(async (id) => (await findCertificate(scanner.db, snapshot, id))?.data?.name),
  );
}

async function listLastSeen(now: number) {
  const { certificates, lines } = await load({}, now);
  return certificates.map((id) => lines.get(id)?.lastSeen?.zone);
}

/** Adds a ticket and its scans to the fake API, and returns its UUID. */
function addTicket(ticket: CaseTicket, extra: object = {}): string {
  const { door } = scanner;
  const { name, session: sessionId, scope, validFrom, validUntil, replaced, events = [], ...rest } = ticket;
  const certificate = crypto.randomUUID();
  const session = door.rules.sessions?.find(({ id }) => id === sessionId);
  const validityStart = session?.validityStart ?? parseUnixSeconds(validFrom);
  const validityEnd = session?.validityEnd ?? parseUnixSeconds(validUntil);
  const state = {
    ...rest,
    ...extra,
    ...(scope === 'any' && { anySession: true }),
    sessionId,
    validityStart,
    validityEnd,
    version: 1,
    revision: 1,
  };
  door.tickets.set(certificate, state);
  door.snapshotTickets.push({ ...state, certificate, data: { name } });
  for (const { type, time, zone, undone } of events) {
    const scan = { certificate, event: crypto.randomUUID(), zone, timestamp: Date.parse(time) / 1000 };
    door.receive(south, { ...scan, type, answer: type === 'exit' ? 'left' : 'admitted' });
    if (undone)
      door.receive(south, { ...scan, type: 'undo', event: crypto.randomUUID(), related: scan.event });
  }
  // The old code keeps its passages until the API has finished moving them.
  if (replaced) addTicket({ ...ticket, replaced: false }, { revoked: true, replacedBy: certificate });
  return certificate;
}

async function storeWithoutSnapshot(): Promise<void> {
  for (const ticket of scanner.door.snapshotTickets) {
    const { certificate } = ticket;
    const aliases = { revision: 1, barcodes: [], replacedBy: ticket.replacedBy as string | undefined };
    await scanner.db.put('certificates', {
      ...parseCertificateState(ticket),
      certificate,
      campaign: 'fete',
      aliases,
    });
  }
  await syncReader(scanner.db, scanner.session.reader);
}

describe.each([
  ['a snapshot', download],
  ['stored tickets and scans', storeWithoutSnapshot],
  ['both', () => storeWithoutSnapshot().then(download)],
])('the rolls that the API is tested with, from %s', (_, store) => {
  it.each(cases)('$name', async ({ rules, sessions, tickets, rolls }) => {
    const { door, session } = scanner;
    door.rules = parseRules({ ...rules, sessions });
    for (const ticket of tickets) addTicket(ticket);
    await store();

    for (const expected of rolls) {
      const { at, zone } = expected;
      session.reader = { ...session.reader, rules: door.rules, zone };
      const present = await listNames({ state: 'present' }, Date.parse(at) / 1000);
      const missing = await listNames({ state: 'missing' }, Date.parse(at) / 1000);
      const notCheckedOut = await listNames({ state: 'not-checked-out' }, Date.parse(at) / 1000);
      const away = await listNames({ state: 'away' }, Date.parse(at) / 1000);
      const lastSeen = expected.lastSeen && (await listLastSeen(Date.parse(at) / 1000));
      const actual = { at, zone, present, missing, away, lastSeen, 'not-checked-out': notCheckedOut };
      expect(actual).toEqual({ 'not-checked-out': [], away: [], ...expected });
    }
  });
});

describe('the roll without a network', () => {
  it('follows a check-out of an attendee in the snapshot, and its undo', async () => {
    const ann = addTicket({ name: 'Ann', events: [{ type: 'seen', time: '2020-01-01T00:00:00Z' }] });
    await download();
    const { db, session } = scanner;

    const exit = await recordLocalScan(db, session.reader, scanOf(ann, 'exit'));
    expect(await listNames()).toEqual(['Ann']);
    await recordUndo(db, session.reader, exit!.event_uuid);
    expect(await listNames({ state: 'present' })).toEqual(['Ann']);
  });

  it('lists the names that a phone knows, and counts the others', async () => {
    const events = [{ type: 'seen', time: new Date(Date.now() - 60_000).toISOString() }];
    for (const name of ['Ada Byron', '', '']) addTicket({ name, events });
    addTicket({ name: '' });
    await download();

    const query = { state: 'present', omitsUnnamed: true } as const;

    expect(await listNames(query)).toEqual(['Ada Byron']);
    expect(await load(query)).toMatchObject({
      unnamedCount: 2,
      hasMore: false,
      totals: { present: 3, missing: 1 },
    });
  });

  it('includes a walk-in, but no ticket of another event', async () => {
    const { db, session } = scanner;
    const walkIn = {
      certificate: crypto.randomUUID(),
      firstName: 'Ann',
      surname: 'Lee',
      email: null,
      type: null,
    };
    await recordWalkIn(db, session.reader, walkIn);
    await recordLocalScan(db, session.reader, scanOf(walkIn.certificate));
    await db.put('certificates', { ...scanOf('other').certificate, campaign: 'other' });

    expect(await listNames({ state: 'present' })).toEqual(['Ann Lee']);
    expect(await listNames()).toEqual([]);
  });

  it('includes what a linked phone saw', async () => {
    const office = new PassOffice();
    const here = await TestPhone.open('A', office);
    const there = await TestPhone.open('B', office);
    const ticket = crypto.randomUUID();
    await here.db.put('certificates', scanOf(ticket).certificate);

    await there.scan(ticket);
    await there.link(here);
    await until(async () => (await here.heard()).length === 1);

    const roll = await loadRoll(here.db, here.reader, here.now, allMissing, loading.signal);
    expect(roll.countsByType.get('')).toEqual({ present: 1, 'not-checked-out': 0, away: 0, missing: 0 });
  });
});

describe('the rows on the screen', () => {
  it('keep their place when their state changes, and new ones follow them', async () => {
    const bob = addTicket({ name: 'Bob', events: [{ type: 'seen', time: '2020-01-01T00:00:00Z' }] });
    const cy = addTicket({ name: 'Cy' });
    const di = addTicket({ name: 'Di' }, { revoked: true });
    for (const name of ['Ann', 'Ed']) addTicket({ name });
    await download();
    const query = { kept: [bob, cy, di], limit: 4 };

    const { lines, hasMore } = await load(query);

    expect(await listNames(query)).toEqual(['Bob', 'Cy', 'Di', 'Ann']);
    expect(query.kept.map((id) => lines.get(id)?.state)).toEqual(['present', 'missing', undefined]);
    expect(hasMore).toBe(true);
    expect((await load({ ...query, limit: 5 })).hasMore).toBe(false);
  });
});

describe('the details of a roll', () => {
  beforeEach(async () => {
    for (const [index, Bus] of ['10', '2', '2', ''].entries())
      addTicket({ name: `Child ${index}` }, { details: { Bus, School: 'Curie', Phone: `555 ${index}` } });
    await download();
  });

  it('are offered if they divide the attendees into groups', async () => {
    expect((await load()).details).toEqual([
      ['Bus', '2'],
      ['Bus', '10'],
    ]);
  });

  it('narrow the list and its counts, but not the totals', async () => {
    const query = { detail: ['Bus', '2'] } as const;

    const { countsByType, totals } = await load(query);

    expect(await listNames(query)).toEqual(['Child 1', 'Child 2']);
    expect([countsByType.get('')?.missing, totals.missing]).toEqual([2, 4]);
  });
});

describe('the age of the roll', () => {
  const now = 4_000;
  const linked = { reader: 'b', name: 'Bus 2', route: 'linked', upToDateAt: now } as const;
  const silent = { reader: 'c', name: 'Bus 3', route: 'silent', upToDateAt: now - 3_600 } as const;
  const lacksSilent = 'Scans may be missing from: Bus 3 (last contact 1 hour ago).';

  it.each([
    ['online', true, [linked], ''],
    ['offline alone', false, [], 'Later scans on other phones are not included.'],
    ['offline with a linked phone', false, [linked], 'Scans on connected phones are included.'],
    ['offline with a door that fell silent before the sync', false, [linked, silent], lacksSilent],
    ['online with a silent door', true, [silent], lacksSilent],
  ])('is given %s', (_, isOnline, doors, remark) => {
    expect(describeAge({ syncedAt: now - 600, doors }, isOnline, now)).toEqual({
      text: `List synced 10 minutes ago. ${remark}`.trim(),
      isWarning: remark !== '',
    });
  });

  it('is not given before the download is complete', () => {
    expect(describeAge({ syncedAt: null, doors: [] }, true, now).text).toContain('has not downloaded all');
  });
});

describe('a large roll', () => {
  const ticketCount = 600;
  let tickets: string[];

  beforeEach(async () => {
    tickets = Array.from({ length: ticketCount }, (_, index) =>
      addTicket({ name: `Guest ${1_000 + index}` }, { type: index % 2 === 0 ? 'even' : 'odd' }),
    );
    await download();
  });

  /** Starts a load on a device so slow that every time slice is over at once, and waits for its first step. */
  async function startSlowLoad() {
    let clock = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => (clock += 1_000));
    const parsed = vi.spyOn(JSON, 'parse').mock.calls;
    const roll = load();
    while (parsed.length === 0) await yieldThread();
    return { roll, parsed };
  }

  it('counts all attendees, and lists only the first of the chosen type', async () => {
    for (const id of tickets.slice(0, 250))
      await scanner.db.add('pointage', record({ certificate_uuid: id }));
    const query = { type: 'odd', limit: 3 };

    expect(await listNames(query)).toEqual(['Guest 1251', 'Guest 1253', 'Guest 1255']);
    const counts = { present: 125, 'not-checked-out': 0, away: 0, missing: 175 };
    expect(Object.fromEntries((await load(query)).countsByType)).toEqual({ even: counts, odd: counts });
  });

  it('stands still while a scan is answered, and then includes that scan', async () => {
    const { roll, parsed } = await startSlowLoad();
    const parsedBeforeScan = parsed.length;

    await runWithPriority(async () => {
      for (let turn = 0; turn < 20; turn++) await yieldThread();
      expect(parsed).toHaveLength(parsedBeforeScan);
      await recordLocalScan(scanner.db, scanner.session.reader, scanOf(tickets[0]!));
    });

    expect(parsedBeforeScan).toBeLessThan(ticketCount / 10);
    expect((await roll).countsByType.get('even')?.present).toBe(1);
  });

  it('stops when it is closed', async () => {
    const { roll, parsed } = await startSlowLoad();

    loading.abort();

    await expect(roll).rejects.toMatchObject({ name: 'AbortError' });
    expect(parsed.length).toBeLessThan(ticketCount / 10);
  });

  it('parses the snapshot only once', async () => {
    await load();
    const parse = vi.spyOn(JSON, 'parse');

    await load({ state: 'present' });

    expect(parse).not.toHaveBeenCalled();
  });
});
