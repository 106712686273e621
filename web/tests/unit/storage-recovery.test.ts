import { forceCloseDatabase } from 'fake-indexeddb';
import { unwrap, wrap } from 'idb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ReaderSessionView } from '../../src/tallying/scanner/evaluation/reader-session-view';
import { ScanEvaluator } from '../../src/tallying/scanner/evaluation/scan-evaluator';
import { isInMemory, openStorage } from '../../src/tallying/scanner/device/storage';
import { reopenDatabase } from '../../src/tallying/scanner/device/storage-recovery';
import { onDatabaseTrouble, openDatabase } from '../../src/tallying/storage/database';
import { DatabaseConnection } from '../../src/tallying/storage/database-connection';
import { sendQuestion, syncReader } from '../../src/tallying/sync/sync';
import { countPending } from '../../src/tallying/sync/outbox';
import { Door } from '../kit/door';
import { fakeNetwork } from '../kit/fake-fetch';
import { freshDatabase, north, scanOf, storedReader } from '../kit/readers';
import { askOverHub } from '../kit/scans';

const reader = { ...storedReader(north, 'Nord'), id: 'public-north' };
const lostError = new DOMException('Connection to Indexed Database server lost.', 'UnknownError');
const openForReal = indexedDB.open.bind(indexedDB);

beforeEach(async () => {
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  await freshDatabase();
});

afterEach(() => {
  onDatabaseTrouble(() => {});
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const useFakeTimeouts = () => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });

const failOpening = (error = lostError) =>
  vi.spyOn(indexedDB, 'open').mockImplementation(() => {
    throw error;
  });

type Fault = 'before the transaction' | 'after the commit';

/** Loses the connection at a transaction, counted from now. Returns a function that ends the fault. */
function loseConnection(fault: Fault, position: number, onLoss = () => {}): () => boolean {
  const transaction = Reflect.get(IDBDatabase.prototype, 'transaction');
  let count = 0;
  const spy = vi.spyOn(IDBDatabase.prototype, 'transaction');
  spy.mockImplementation(function (this: IDBDatabase, ...parameters) {
    if (fault === 'after the commit' && parameters[1] !== 'readwrite')
      return transaction.apply(this, parameters);
    if (++count !== position) return transaction.apply(this, parameters);
    onLoss();
    if (fault === 'before the transaction') throw lostError;
    const tx = transaction.apply(this, parameters);
    // Report the commit to the listener that waits for an abort.
    const listen = tx.addEventListener.bind(tx);
    tx.addEventListener = (type: string, listener: EventListener) => {
      if (type === 'abort') listen('complete', listener);
    };
    wrap(tx).done.catch(() => {});
    return tx;
  });
  return () => {
    spy.mockRestore();
    return count >= position;
  };
}

describe.each(['hub', 'HTTP', 'offline'])('a scan that loses its connection (%s)', (route) => {
  let door: Door;
  let evaluator: ScanEvaluator;
  const session: ReaderSessionView = {
    reader,
    direction: 'entry',
    isApiDown: route === 'offline',
    clockState: 'measured',
    isStorageFull: false,
    configuration: {
      refreshKeys: () => Promise.resolve(false),
      refreshRulesAndCertificates: () => Promise.resolve(),
    },
    tickets: {
      findByQrCode: () => Promise.resolve(null),
      findByShortCode: () => Promise.resolve('not-found'),
      findByBarcode: () => Promise.resolve('unknown-barcode'),
    },
    questions: {
      async ask(question) {
        // Like the page, use HTTP if an undo has to go with the question.
        if (route === 'hub' && (await countPending(await openDatabase(), north)) === 1)
          return askOverHub(door, question);
        await sendQuestion(await openDatabase(), reader, question, 60_000);
        return 'asked';
      },
    },
  };

  beforeEach(async () => {
    await openDatabase();
    door = new Door();
    door.addReader(north, 'Nord', 'public-north');
    fakeNetwork(door);
    evaluator = new ScanEvaluator(session);
  });

  async function countEntriesAfterSync(): Promise<number> {
    await syncReader(await openDatabase(), reader);
    const admissions = door.log.filter(({ answer }) => answer === 'admitted');
    return admissions.length - door.log.filter(({ type }) => type === 'undo').length;
  }

  it.each<Fault>(['before the transaction', 'after the commit'])('is admitted once: %s', async (fault) => {
    let wasLost = true;
    for (let position = 1; wasLost; position++) {
      const { certificate } = scanOf(crypto.randomUUID());
      const endFault = loseConnection(fault, position);
      const result = await evaluator.evaluateCertificate(certificate);
      wasLost = endFault();
      expect(result.tone, `transaction ${position}`).toBe('admitted');
      expect(await countEntriesAfterSync(), `transaction ${position}`).toBe(position);
      expect((await evaluator.evaluateCertificate(certificate)).tone).toBe('duplicate');
    }
  });

  it('is admitted at the next attempt if it was shown as not saved', async () => {
    let wasLost = true;
    for (let position = 1; wasLost; position++) {
      const { certificate } = scanOf(crypto.randomUUID());
      let isDown = false;
      const getDatabase = () => (isDown ? Promise.reject(new Error('down')) : openDatabase());
      const endFault = loseConnection('after the commit', position, () => (isDown = true));
      const result = await new ScanEvaluator(session, getDatabase).evaluateCertificate(certificate);
      wasLost = endFault();
      if (result.tone === 'admitted') continue;
      expect(result).toMatchObject({ reason: 'not-saved' });
      // Another evaluator stands for the page after a reload.
      expect((await evaluator.evaluateCertificate(certificate)).tone, `transaction ${position}`).toBe(
        'admitted',
      );
      expect(await countEntriesAfterSync()).toBe(position);
    }
  });

  it('is still refused if the ticket is revoked', async () => {
    const { certificate } = scanOf(crypto.randomUUID());
    await (await openDatabase()).put('certificates', { ...certificate, revision: 2, revoked: true });
    door.tickets.set(certificate.certificate, { version: 1, revision: 2, revoked: true });
    loseConnection('before the transaction', 1);
    expect(await evaluator.evaluateCertificate(certificate)).toMatchObject({ reason: 'revoked' });
  });
});

describe('DatabaseConnection', () => {
  const createConnection = () => new DatabaseConnection(crypto.randomUUID(), 1, () => Promise.resolve());

  it('reports a connection that the browser closed, and opens a new one', async () => {
    const connection = createConnection();
    const first = await connection.open();
    const trouble = new Promise((resolve) => (connection.onTrouble = resolve));
    forceCloseDatabase(unwrap(first) as never);
    expect(await trouble).toBe('terminated');
    expect(await connection.open()).not.toBe(first);
  });

  it('uses the fallback if the storage process is lost', async () => {
    const connection = createConnection();
    connection.fallbackOpener = openForReal;
    failOpening();
    expect((await connection.open()).version).toBe(1);
  });

  it('uses the fallback if the browser never answers', async () => {
    useFakeTimeouts();
    const connection = createConnection();
    connection.fallbackOpener = openForReal;
    vi.spyOn(indexedDB, 'open').mockReturnValue(new EventTarget() as IDBOpenDBRequest);
    const opening = connection.open();
    await vi.advanceTimersToNextTimerAsync();
    expect((await opening).version).toBe(1);
  });

  it('does not repeat work that failed because the disk is full', async () => {
    const work = vi.fn(() => Promise.reject(new DOMException('Full.', 'QuotaExceededError')));
    await expect(createConnection().runWithRetry(work)).rejects.toThrow('Full.');
    expect(work).toHaveBeenCalledOnce();
  });
});

describe('while the storage process is down', () => {
  beforeEach(() => {
    vi.stubGlobal('self', globalThis);
    vi.stubGlobal('document', { hidden: false });
  });

  it('the page does not open an empty database in memory', async () => {
    failOpening();
    await expect(openStorage()).rejects.toBe(lostError);
    expect(isInMemory).toBe(false);
  });

  it.each([
    [true, new Response()],
    [false, undefined],
  ])('the page reloads only if it is cached (%s)', async (isCached, cachedPage) => {
    useFakeTimeouts();
    vi.stubGlobal('caches', { match: () => Promise.resolve(cachedPage) });
    const failure = failOpening();
    const reload = vi.fn();
    const reopening = reopenDatabase(reload);
    await vi.advanceTimersByTimeAsync(3_000);
    expect(reload).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(2_000);
    expect(reload).toHaveBeenCalledTimes(isCached ? 1 : 0);

    failure.mockRestore();
    await vi.advanceTimersToNextTimerAsync();
    await reopening;
  });
});
