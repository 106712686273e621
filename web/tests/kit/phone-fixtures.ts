/** Loads what each release's scanner page has stored. `fixtures/phone` records it. */
import { openDB } from 'idb';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DatabaseDump, TaggedValue } from '../../fixtures/phone/browser-storage';
import type { PhoneFixture } from '../../fixtures/phone/record-phone';
import { databaseName } from '../../src/tallying/storage/database';
import { freshDatabase } from './readers';

const folder = join(import.meta.dirname, '../../../tests/Fixtures');

export const releases = readdirSync(folder).filter((name) => /^\d+\.\d+$/.test(name));

export const readPhoneFixture = (release: string): PhoneFixture =>
  JSON.parse(readFileSync(join(folder, release, 'phone.json'), 'utf8')) as PhoneFixture;

export const getScannerDump = ({ databases }: PhoneFixture): DatabaseDump =>
  databases.find(({ name }) => name === databaseName)!;

/** Replaces the scanner's database. */
export async function restoreDump({ version, stores }: DatabaseDump): Promise<void> {
  await freshDatabase();
  const decoded = (await decode(stores)) as typeof stores;
  const db = await openDB(databaseName, version, {
    upgrade(created) {
      for (const { name, keyPath, autoIncrement, indexes, records } of decoded) {
        const store = created.createObjectStore(name, { keyPath, autoIncrement });
        for (const index of indexes) store.createIndex(index.name, index.keyPath, index);
        for (const { key, value } of records)
          void store.add(value, keyPath ? undefined : (key as IDBValidKey));
      }
    },
  });
  db.close();
}

async function decode(value: unknown): Promise<unknown> {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Promise.all(value.map(decode));
  if ('$type' in value) return decodeTagged(value as TaggedValue);
  return Object.fromEntries((await decode(Object.entries(value))) as [string, unknown][]);
}

async function decodeTagged(value: TaggedValue): Promise<unknown> {
  switch (value.$type) {
    case 'undefined':
      return undefined;
    case 'number':
      return Number(value.text);
    case 'Map':
      return new Map((await decode(value.entries)) as [unknown, unknown][]);
    case 'Uint8Array':
      return Uint8Array.from(value.bytes);
    case 'CryptoKey':
      return (await crypto.subtle.generateKey(value.algorithm, value.extractable, value.usages)).privateKey;
  }
}
