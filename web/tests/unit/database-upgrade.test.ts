import { openDB } from 'idb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { databaseName, openDatabase } from '../../src/shared/database';
import { freshDatabase } from '../kit/readers';

describe('a database from before the last release', () => {
  beforeEach(async () => {
    await freshDatabase();
    const db = await openDB(databaseName, 5, {
      upgrade(created) {
        void created.createObjectStore('readers', { keyPath: 'uuid' }).add({ uuid: 'old' });
      },
    });
    db.close();
  });

  afterEach(() => vi.restoreAllMocks());

  it('starts empty, with the current stores', async () => {
    const db = await openDatabase();

    expect([await db.count('readers'), await db.countFromIndex('certificates', 'booking')]).toEqual([0, 0]);
  });

  it('is unchanged after an upgrade that fails', async () => {
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    vi.spyOn(IDBObjectStore.prototype, 'createIndex').mockImplementationOnce(() => {
      throw new Error('A step failed.');
    });

    await expect(openDatabase()).rejects.toMatchObject({ name: 'AbortError' });

    const db = await openDB(databaseName);
    const [version, count] = [db.version, await db.count('readers')];
    db.close();
    expect([version, count]).toEqual([5, 1]);
  });
});
