import type { IDBPTransaction } from 'idb';

/** Has no schema, because the database is not in its current form yet. */
export type UpgradeTransaction = IDBPTransaction<unknown, string[], 'versionchange'>;

/** Converts the previous version. It may await only requests of `tx`, which otherwise commits early. */
export type Step = (tx: UpgradeTransaction) => void | Promise<void>;

/** A phone may hold 100,000 scans. A cursor would wait for each in turn, and one read would need too much memory. */
const recordsPerRead = 1_000;

/** Replaces the values of a store. If `convert` returns undefined, the value stays and costs no write. */
export async function rewrite<Value>(
  tx: UpgradeTransaction,
  storeName: string,
  convert: (value: Value, key: IDBValidKey) => object | undefined,
): Promise<void> {
  const store = tx.objectStore(storeName);
  let range: IDBKeyRange | null = null;
  while (true) {
    const [keys, values]: [IDBValidKey[], unknown[]] = await Promise.all([
      store.getAllKeys(range, recordsPerRead),
      store.getAll(range, recordsPerRead),
    ]);
    const writes = keys.map(async (key, index) => {
      const converted = convert(values[index] as Value, key);
      if (converted) await store.put(converted, store.keyPath === null ? key : undefined);
    });
    await Promise.all(writes);
    if (keys.length < recordsPerRead) return;
    range = IDBKeyRange.lowerBound(keys.at(-1), true);
  }
}
