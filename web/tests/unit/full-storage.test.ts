import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ScanEvaluator } from '../../src/tallying/scanner/evaluation/scan-evaluator';
import type { ScanAttempt } from '../../src/tallying/scanner/evaluation/scan-result';
import { fold, getVisit } from '../../src/tallying/admission/fold';
import { parseRules } from '../../src/tallying/admission/parsing';
import { syncReader } from '../../src/tallying/sync/sync';
import { questionLifetimeSeconds } from '../../src/tallying/scans/questions';
import { localData } from '../../src/shared/browser/site-data';
import { toAdmissionEvent } from '../kit/door';
import { north, scanOf } from '../kit/readers';
import { createScanner, type Scanner } from '../kit/scanner';

const ticket = '33333333-3333-4333-8333-333333333333';
let scanner: Scanner;
/** How many more transactions may write. */
let room: number;

beforeEach(async () => {
  localData.removeItem(`actors.unsaved-scans.${north}`);
  scanner = await createScanner();
  room = 0;
  const transaction = Reflect.get(IDBDatabase.prototype, 'transaction');
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (
    this: IDBDatabase,
    ...parameters
  ) {
    if (parameters[1] === 'readwrite' && room-- <= 0) throw new DOMException('Full.', 'QuotaExceededError');
    return transaction.apply(this, parameters);
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const scan = (change: Partial<ScanAttempt> = {}) =>
  scanner.evaluator.evaluateAttempt({ ...scanOf(ticket), ...change });
const expireQuestions = () => vi.setSystemTime(Date.now() + (questionLifetimeSeconds + 1) * 1000);
const upload = () => scanner.evaluator.unsavedScans.upload(scanner.db);

function countEntries(certificate = ticket): number {
  const events = scanner.door.log.filter((row) => row.certificate === certificate);
  return getVisit(fold(events.map(toAdmissionEvent)), 'main').entries;
}

function setOffline(isOffline: boolean): void {
  scanner.session.isApiDown = isOffline;
  scanner.network.fault = isOffline ? 'offline' : null;
}

async function syncWithRoom(): Promise<void> {
  room = Infinity;
  await scanner.evaluator.unsavedScans.moveTo(scanner.db);
  await scanner.evaluator.interruptedScan.undoIfStored(scanner.db);
  await syncReader(scanner.db, scanner.session.reader);
}

describe('a phone whose storage is full', () => {
  it('shows the answers of the API', async () => {
    expect(await scan()).toMatchObject({ tone: 'admitted', local: false, isUnsaved: true });
    expect(await scan()).toMatchObject({ tone: 'duplicate' });
    expect(await scan({ direction: 'exit' })).toMatchObject({ tone: 'left' });
  });

  it('decides nothing offline', async () => {
    setOffline(true);
    expect(await scan()).toMatchObject({ tone: 'unchecked', reason: 'storage-full' });
    setOffline(false);
    expireQuestions();
    await syncWithRoom();
    expect(countEntries()).toBe(0);
  });

  it('decides nothing offline while only a small write fits, and then warns that its data is old', async () => {
    room = Infinity;
    scanner.session.isStorageFull = true;
    setOffline(true);
    const put = Reflect.get(IDBObjectStore.prototype, 'put');
    const largeWrites = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
      this: IDBObjectStore,
      ...parameters
    ) {
      if (parameters[1] === 'room') throw new DOMException('Full.', 'QuotaExceededError');
      return put.apply(this, parameters);
    });
    expect(await scan()).toMatchObject({ tone: 'unchecked', reason: 'storage-full' });
    largeWrites.mockRestore();
    expect(await scan()).toMatchObject({ tone: 'admitted', incomplete: true });
  });

  it('knows its entries offline once it has room, even after a reload', async () => {
    await scan();
    room = Infinity;
    setOffline(true);
    scanner.evaluator = new ScanEvaluator(scanner.session);
    expect(await scan()).toMatchObject({ tone: 'duplicate' });
  });

  it('sends an unsent entry with the question about the same ticket, and the others with the next sync', async () => {
    const other = crypto.randomUUID();
    room = Infinity;
    setOffline(true);
    await scan();
    await scan(scanOf(other));
    room = 0;
    setOffline(false);
    expect(await scan()).toMatchObject({ tone: 'duplicate' });
    await upload();
    expect([countEntries(), countEntries(other)]).toEqual([1, 1]);
  });

  it('repeats a question whose reply was lost', async () => {
    scanner.network.fault = 'answer-lost';
    expect(await scan()).toMatchObject({ tone: 'unchecked' });
    scanner.network.fault = null;
    expect(await scan()).toMatchObject({ tone: 'admitted' });
    expect(scanner.door.log).toHaveLength(1);
  });

  it('withdraws an admission that the operator never saw', async () => {
    scanner.network.fault = 'answer-lost';
    await scan();
    scanner.network.fault = null;
    expect(countEntries()).toBe(1);
    expireQuestions();
    await upload();
    expect(countEntries()).toBe(0);
  });

  it.each([1, 2, 3, 4, 5])(
    'counts one entry if the storage fills up after %i writes of a scan',
    async (writes) => {
      room = writes;
      expect(await scan()).toMatchObject({ tone: 'admitted' });
      expireQuestions();
      await syncWithRoom();
      expect(countEntries()).toBe(1);
      expect(await scan()).toMatchObject({ tone: 'duplicate' });
    },
  );

  it.each([
    [{ confirmedNote: 'Check the ID' }, 'admitted', 1],
    [{ isDeclined: true }, 'refused', 0],
  ])('shows a note that only the API knows (%j)', async (choice, tone, entries) => {
    scanner.door.tickets.set(ticket, { version: 1, revision: 2, note: 'Check the ID' });
    expect(await scan()).toMatchObject({ tone: 'note', certificate: { note: 'Check the ID' } });
    expect(await scan(choice)).toMatchObject({ tone });
    expireQuestions();
    await upload();
    expect(countEntries()).toBe(entries);
  });

  it('does not charge a card twice by mistake', async () => {
    scanner.door.rules = parseRules({ zones: { main: { policy: 'limited', max: 10 } } });
    scanner.session.reader = { ...scanner.session.reader, rules: scanner.door.rules };
    expect(await scan()).toMatchObject({ tone: 'admitted', usage: null });
    expect(await scan()).toMatchObject({ tone: 'repeat' });
    expect(await scan({ isRepeatConfirmed: true })).toMatchObject({ tone: 'admitted' });
  });
});
