import { wrap, type DBSchema, type IDBPDatabase } from 'idb';
import type { UpgradeTransaction } from '../../migrations/steps/step';

/**
 * - `blocked`: an older page prevents the upgrade of the database.
 * - `newer`: a newer page has upgraded the database, so this page must not use it.
 * - `terminated`: the browser closed the connection.
 * - `full`: a write failed for lack of space.
 */
export type DatabaseTrouble = 'blocked' | 'newer' | 'terminated' | 'full';

/** Starts opening a database, like `indexedDB.open`. */
export type DatabaseOpener = (name: string, version: number) => IDBOpenDBRequest;

/** Creates or converts the database. It may await only requests of `tx`, which otherwise commits early. */
type Upgrade = (tx: UpgradeTransaction, oldVersion: number) => Promise<void>;

/** Some versions of Safari never answer a request to open a database. */
const openTimeoutMs = 15_000;
/** The delay before each retry of work that lost its connection. */
const retryDelaysMs = [0, 500, 2_000];
/** The errors of requests that were running when the connection was lost, or that started after it. */
const connectionErrorNames = ['UnknownError', 'AbortError', 'InvalidStateError', 'TransactionInactiveError'];

/** The connection of a page or worker to an IndexedDB database. It reopens after the browser has closed it. */
export class DatabaseConnection<Schema extends DBSchema> {
  onTrouble: (trouble: DatabaseTrouble) => void = () => {};
  /** A second way to open the database, which is tried if `indexedDB.open` fails. */
  fallbackOpener: DatabaseOpener | null = null;
  private opening: Promise<IDBPDatabase<Schema>> | null = null;
  private current: IDBPDatabase<Schema> | null = null;

  constructor(
    private readonly name: string,
    private readonly version: number,
    private readonly upgrade: Upgrade,
  ) {}

  open(): Promise<IDBPDatabase<Schema>> {
    this.opening ??= this.openWithFallback().then(
      (db) => (this.current = db),
      (error: unknown) => {
        this.opening = null;
        if (isDatabaseNewer(error)) this.onTrouble('newer');
        throw error;
      },
    );
    return this.opening;
  }

  async close(): Promise<void> {
    if (this.opening) this.discard(await this.opening);
  }

  /**
   * Runs `work`, and runs it again on a new connection if the connection is lost meanwhile. A transaction that
   * reported the loss may have been committed, so `work` must be safe to repeat.
   */
  async runWithRetry<T>(
    work: (db: IDBPDatabase<Schema>) => Promise<T>,
    open = () => this.open(),
  ): Promise<T> {
    for (const delayMs of retryDelaysMs) {
      let db: IDBPDatabase<Schema> | null = null;
      try {
        db = await open();
        return await work(db);
      } catch (error) {
        if (!connectionErrorNames.includes(getErrorName(error))) throw error;
        console.warn(error);
        // The `close` event may arrive later, or never.
        if (db) this.handleLoss(db);
      }
      if (delayMs > 0) await new Promise((resolve) => setTimeout(resolve, delayMs));
    }
    return work(await open());
  }

  private handleLoss(db: IDBPDatabase<Schema>): void {
    if (db !== this.current) return;
    this.discard(db);
    this.onTrouble('terminated');
  }

  /** Closes a connection once its transactions have finished. The next call of `open` creates a new one. */
  private discard(db: IDBPDatabase<Schema>): void {
    db.close();
    if (db !== this.current) return;
    this.current = null;
    this.opening = null;
  }

  private async openWithFallback(): Promise<IDBPDatabase<Schema>> {
    try {
      return await this.connect(indexedDB.open(this.name, this.version));
    } catch (error) {
      if (!this.fallbackOpener || !isStorageProcessLost(error)) throw error;
      try {
        return await this.connect(this.fallbackOpener(this.name, this.version));
      } catch (fallbackError) {
        console.warn(fallbackError);
        throw isDatabaseNewer(fallbackError) ? fallbackError : error;
      }
    }
  }

  private async connect(request: IDBOpenDBRequest): Promise<IDBPDatabase<Schema>> {
    request.addEventListener('blocked', () => this.onTrouble('blocked'));
    request.addEventListener('upgradeneeded', ({ oldVersion }) => {
      const tx = wrap(request.transaction!) as unknown as UpgradeTransaction;
      // The request to open the database reports a failure.
      tx.done.catch(() => {});
      this.upgrade(tx, oldVersion).catch((error: unknown) => {
        console.warn(error);
        // Leave the database as it was. A failed request has already aborted the transaction.
        if (request.transaction && !tx.error) tx.abort();
      });
    });
    const connection = await waitUntilOpen(request);
    // Only WebKit creates the result of another frame's request in this page's realm, which `idb` depends on.
    if (!(connection instanceof IDBDatabase)) throw new TypeError('The connection belongs to another frame.');
    const db = wrap(connection) as unknown as IDBPDatabase<Schema>;
    // A newer page is waiting to upgrade the database.
    connection.addEventListener('versionchange', () => this.discard(db));
    connection.addEventListener('close', () => this.handleLoss(db));
    connection.addEventListener('abort', ({ target }) => {
      if (isStorageFull((target as IDBTransaction).error)) this.onTrouble('full');
    });
    return db;
  }
}

/** Returns whether a write failed for lack of space. Its transaction has then not been committed. */
export const isStorageFull = (error: unknown): boolean => getErrorName(error) === 'QuotaExceededError';

/** Returns whether opening failed because the database has a later version than this page knows. */
export const isDatabaseNewer = (error: unknown): boolean => getErrorName(error) === 'VersionError';

/** Handles the failure of a write that the scanner can do without. `onTrouble` reports the full storage. */
export function ignoreFullStorage(error: unknown): void {
  if (!isStorageFull(error)) throw error;
}

/** Returns whether opening failed because the browser's storage process has gone or does not answer. */
export const isStorageProcessLost = (error: unknown): boolean =>
  getErrorName(error) === 'TimeoutError' ||
  // Only the message tells WebKit's error from the `UnknownError` with which Chromium blocks site data.
  (error instanceof Error && error.message.includes('Indexed Database server'));

/** Does not use `instanceof`, because the error may come from another frame. */
const getErrorName = (error: unknown): string => (error as Partial<Error> | null)?.name ?? '';

function waitUntilOpen(request: IDBOpenDBRequest): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      // A connection that opened late and stayed open would block the next upgrade.
      request.addEventListener('success', () => request.result.close());
      reject(new DOMException('The database did not open in time.', 'TimeoutError'));
    }, openTimeoutMs);
    // Any event shows that the storage process is alive. An upgrade may take much longer than the timeout.
    for (const type of ['blocked', 'upgradeneeded', 'success', 'error']) {
      request.addEventListener(type, () => clearTimeout(timer));
    }
    request.addEventListener('success', () => resolve(request.result));
    request.addEventListener('error', () => reject(request.error ?? new Error('The database did not open.')));
  });
}
