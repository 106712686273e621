import { describe, expect, it, vi } from 'vitest';
import { KioskModeLock } from '../../src/tallying/scanner/device/kiosk-mode-lock';
import { formatOccupancy } from '../../src/tallying/scanner/status/occupancy-view';
import { parseRules } from '../../src/tallying/admission/parsing';
import { openDatabase } from '../../src/tallying/storage/database';
import { parseCounters } from '../../src/tallying/api/counter-format';
import { listOtherReaders } from '../../src/tallying/storage/other-readers';
import { loadOccupancy, saveCounters } from '../../src/tallying/storage/counters';
import { recordLocalScan, recordUndo } from '../../src/tallying/scans/scans';
import { freshDatabase, north, record, scanOf, storedReader } from '../kit/readers';

describe('the occupancy of a zone while offline', () => {
  const rules = parseRules({ zones: { lab: { capacity: 30, refuseWhenFull: true, checkOut: true } } });
  const reader = { ...storedReader(north, 'Nord'), zone: 'lab', rules };

  it('adds unsent scans to the last counters, and subtracts automatic check-outs', async () => {
    await freshDatabase();
    const db = await openDatabase();
    const now = Date.now() / 1000;
    const checkOuts = [
      { at: now - 60, count: 11 },
      { at: now + 86_400, count: 29 },
    ];
    await saveCounters(
      db,
      reader,
      parseCounters({ inside: 500, zones: { lab: { inside: 40, limit: 30, checkOuts } } }),
    );
    const scan = async (certificate: string) => (await recordLocalScan(db, reader, scanOf(certificate)))!;

    const lastPlace = await scan('a');
    expect([lastPlace.decision, (await scan('b')).decision]).toEqual(['admitted', 'full']);
    await recordUndo(db, reader, lastPlace.event_uuid);
    expect((await scan('b')).decision).toBe('admitted');
    expect(await loadOccupancy(db, reader, now)).toMatchObject({ inside: 30, limit: 30 });
    expect(await loadOccupancy(db, reader, now + 2 * 86_400)).toMatchObject({ inside: 0 });
    expect(await loadOccupancy(db, { ...reader, zone: 'main' }, now)).toMatchObject({ inside: 500 });
  });
});

describe('the counter', () => {
  it('shows the age of its counts', () => {
    const counters = { inside: 812, entries: 900, exits: 88, limit: 1000, gates: [], heardAt: 100 };
    expect(formatOccupancy(counters, null)).toBe('Present: 812 of 1,000');
    expect(formatOccupancy(counters, 300)).toBe('Present: about 812 of 1,000 (other doors: 5 minutes ago)');
    expect(formatOccupancy({ ...counters, limit: null }, null)).toBe('Present: 812');
  });

  it('ignores malformed counters', () => {
    expect(parseCounters({ inside: 'many' })).toBeNull();
    expect(parseCounters(7)).toBeNull();
  });
});

describe('the other readers', () => {
  it('are sorted by time since their last contact', () => {
    const others = listOtherReaders(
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
    // The random salt and the hash can contain any four digits.
    expect([...stored.values()].join()).not.toMatch(/\b4711\b/);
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
