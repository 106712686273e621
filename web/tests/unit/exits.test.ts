import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { ScanEvaluator, type SubmitResult } from '../../src/reader/scan-evaluator';
import { KioskModeLock } from '../../src/reader/kiosk-mode-lock';
import { formatOccupancy } from '../../src/reader/occupancy-view';
import {
  openDatabase,
  type ActorsDb,
  type Direction,
  type StoredReader,
  type TallyRecord,
} from '../../src/shared/database';
import { otherReaders } from '../../src/shared/review';
import { parseCounters } from '../../src/shared/reader-api';
import { syncReader } from '../../src/shared/sync';
import {
  currentVisit,
  judgeLocally,
  loadCounters,
  pendingOf,
  recordOutcome,
  recordScan,
  recordUndo,
} from '../../src/shared/tally';
import { Issuer } from '../kit/issuer';
import { freshDatabase, north, record, storedReader } from '../kit/readers';

const certificate = '33333333-3333-4333-8333-333333333333';

describe('a visit', () => {
  it('ignores an undone scan', () => {
    const scan = record({ time: 1 });
    const undo = record({ type: 'undo', related: scan.event_uuid, time: 2 });
    expect(currentVisit([scan, undo])).toEqual([]);
    expect(judgeLocally([scan, undo], north)).toEqual({ kind: 'new' });
    // The API did not know the scan.
    expect(currentVisit([scan, { ...undo, outcome: 'unknown' }])).toEqual([scan]);
  });

  it('ends when its entry is undone, even after a duplicate scan', () => {
    const scan = record({ time: 1, received: 1, outcome: 'first' });
    const again = record({ time: 2, received: 3, outcome: 'duplicate' });
    const undo = record({ type: 'undo', related: scan.event_uuid, time: 1, received: 4, outcome: 'undone' });
    expect(judgeLocally([scan, again, undo], north)).toEqual({ kind: 'new' });
    expect(currentVisit([scan, { ...again, received: 5 }, undo])).toHaveLength(1);
    expect(currentVisit([scan, again, { ...undo, outcome: 'unchanged' }])).toEqual([again]);
  });

  it('continues after an undone exit or an exit without an entry', () => {
    const scan = record({ time: 1 });
    const exit = record({ type: 'exit', time: 2 });
    expect(currentVisit([scan, exit, record({ type: 'undo', related: exit.event_uuid, time: 3 })])).toEqual([
      scan,
    ]);
    expect(currentVisit([scan, { ...exit, outcome: 'absent' }])).toEqual([scan]);
  });
});

describe('a reader at an exit', () => {
  let issuer: Issuer;
  let code: string;
  let db: ActorsDb;
  let reader: StoredReader;
  let direction: Direction;
  let server: (scan: TallyRecord) => SubmitResult;
  let judge: ScanEvaluator;

  beforeAll(async () => {
    issuer = await Issuer.create();
    code = await issuer.sign({ certificate, issuedAt: 100, expires: 200 });
  });

  beforeEach(async () => {
    await freshDatabase();
    db = await openDatabase();
    reader = storedReader(north, 'Nord', [issuer.jwk]);
    direction = 'exit';
    server = () => ({ kind: 'decided', outcome: { outcome: 'left', first: null } });
    judge = new ScanEvaluator({
      get reader() {
        return reader;
      },
      get direction() {
        return direction;
      },
      refreshKeys: () => Promise.resolve(false),
      submitScan: async (scan) => {
        const answer = server(scan);
        if (answer.kind === 'decided') await recordOutcome(db, scan.event_uuid, answer.outcome);
        return answer;
      },
    });
  });

  it('allows an exit with an expired certificate', async () => {
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'left', local: false });
    direction = 'entry';
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'refused', reason: 'expired' });
  });

  it('reports an exit without an entry', async () => {
    server = () => ({ kind: 'decided', outcome: { outcome: 'absent', first: null } });
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'refused', reason: 'absent' });
  });

  it('records exits offline and retries an unconfirmed one', async () => {
    server = () => ({ kind: 'offline' });
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'left', local: true });
    server = () => ({ kind: 'unknown' });
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'unconfirmed' });
    expect(await judge.evaluateQrCode(code)).toMatchObject({ tone: 'unconfirmed' });
    expect(await pendingOf(db, north)).toHaveLength(2);
  });
});

describe('the sync request', () => {
  interface Sent {
    readonly event: string;
    readonly type: string;
    readonly related?: string;
    readonly offline?: boolean;
  }

  it('holds an undo until its scan is sent, flags offline scans and stores the counters', async () => {
    await freshDatabase();
    const db = await openDatabase();
    const reader = storedReader(north, 'Nord');
    const { record: scan } = await recordScan(db, reader, certificate);
    await db.put('pointage', { ...scan, answer: 'local' });
    await recordUndo(db, reader, scan.event_uuid);
    await recordUndo(db, reader, scan.event_uuid);
    const bodies: { events: Sent[] }[] = [];
    vi.stubGlobal('fetch', (_url: string, init: { body: string }) => {
      bodies.push(JSON.parse(init.body) as { events: Sent[] });
      const { events } = bodies.at(-1)!;
      const outcomes = Object.fromEntries(
        events.map(({ event, type }) => [event, { outcome: type === 'undo' ? 'undone' : 'first' }]),
      );
      const counters = {
        inside: 3,
        entries: 4,
        exits: 1,
        limit: 5,
        gates: [{ gate: 'Nord', entries: 4, exits: 1 }],
      };
      return Promise.resolve(
        Response.json({ err: 0, data: { timestamp: 'p1', more: false, events: [], outcomes, counters } }),
      );
    });
    expect(await syncReader(db, reader)).toMatchObject({ kind: 'synced' });
    vi.unstubAllGlobals();
    const events = bodies.flatMap((body) => body.events);
    expect(events).toHaveLength(2);
    expect(events.find(({ type }) => type === 'seen')).toMatchObject({ offline: true });
    expect(events.find(({ type }) => type === 'undo')).toMatchObject({ related: scan.event_uuid });
    expect(await pendingOf(db, north)).toEqual([]);
    expect(await loadCounters(db, 'fete')).toMatchObject({ inside: 3, limit: 5 });
  });
});

describe('the counter', () => {
  it('shows the age of its counts', () => {
    const counters = { inside: 812, entries: 900, exits: 88, limit: 1000, gates: [], heardAt: 100 };
    expect(formatOccupancy(counters, null)).toBe('Inside: 812 of 1,000');
    expect(formatOccupancy(counters, 300)).toBe('Inside: about 812 of 1,000 (other doors: 5 minutes ago)');
    expect(formatOccupancy({ ...counters, limit: null }, null)).toBe('Inside: 812');
  });

  it('ignores malformed counters', () => {
    expect(parseCounters({ inside: 'many' })).toBeNull();
    expect(parseCounters(7)).toBeNull();
  });
});

describe('the other readers', () => {
  it('are sorted by time since their last contact', () => {
    const others = otherReaders(
      [
        record({ time: 10 }),
        record({ reader: 'b', reader_name: 'Est', own: false, time: 20, received: 300 }),
        record({ reader: 'b', reader_name: 'Est', own: false, time: 90, received: 91 }),
        record({ reader: 'a', reader_name: 'Sud', own: false, time: 100 }),
      ],
      [
        { reader: north, name: 'Nord', contact: 500 },
        { reader: 'a', name: 'Sud', contact: 400 },
        { reader: 'b', name: 'Est', contact: 250 },
        { reader: 'c', name: 'Ouest', contact: 50 },
      ],
      (id) => id === north,
    );
    expect(others).toEqual([
      { reader: 'c', name: 'Ouest', scan: null, at: 50 },
      { reader: 'b', name: 'Est', scan: 300, at: 300 },
      { reader: 'a', name: 'Sud', scan: 100, at: 400 },
    ]);
  });
});

describe('the kiosk', () => {
  it('unlocks only with its code and backs off after failed attempts', async () => {
    const stored = new Map<string, string>();
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => stored.get(key) ?? null,
      setItem: (key: string, value: string) => void stored.set(key, value),
      removeItem: (key: string) => void stored.delete(key),
    });
    vi.useFakeTimers({ now: 0, toFake: ['Date'] });
    const lock = () => new KioskModeLock();
    expect(await lock().lock('123')).toBe(false);
    expect(lock().isLocked).toBe(false);
    expect(await lock().lock('4711')).toBe(true);
    expect([...stored.values()].join()).not.toContain('4711');
    for (let guess = 1; guess < 5; guess++) expect(await lock().unlock('0000')).toBe('wrong');
    expect(await lock().unlock('0000')).toEqual({ waitSeconds: 30 });
    expect(await lock().unlock('4711')).toEqual({ waitSeconds: 30 });
    vi.setSystemTime(30_000);
    expect(await lock().unlock('0000')).toEqual({ waitSeconds: 60 });
    vi.setSystemTime(90_000);
    expect(await lock().unlock('4711')).toBe('unlocked');
    expect(lock().isLocked).toBe(false);
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
});
