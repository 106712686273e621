import { openDB, type DBSchema, type IDBPDatabase, type IDBPTransaction, type StoreNames } from 'idb';
import type { SigningKey } from './certificate';
import type { FirstScan, Outcome } from './outcomes';

/** A scan, own or learned from the server. Names are those of the first tallying clients. */
export interface TallyRecord {
  readonly event_uuid: string;
  readonly certificate_uuid: string;
  /** 0 until the server has decided this very event. */
  readonly sent: 0 | 1;
  /** The scanning device's clock, seconds; for scans of others the corrected time. */
  readonly timestamp: number;
  /** Best known true time, seconds; orders scans. */
  readonly time: number;
  /** The clock's origin at the scan, if the offset was measured on that same clock: `time` is then certain. */
  readonly clockOrigin?: number | undefined;
  /** When the server got it, where it has said so; long after `time` for a scan made offline. */
  readonly received?: number | undefined;
  /** Of others' scans: answered by their pages alone. */
  readonly offline?: boolean;
  readonly reader: string;
  readonly reader_name: string;
  readonly campaign: string;
  readonly type: string;
  /** Made on this device. */
  readonly own: boolean;
  readonly outcome?: Outcome | undefined;
  readonly first?: FirstScan;
  /** Of an own entry: the bearer had left before. */
  readonly returning?: boolean;
  /** What the page told its operator about a scan of its own. */
  readonly answer?: 'confirmed' | 'local' | 'unconfirmed' | 'seen' | 'refused';
  /** Of an own event, by how much it changes the number inside, as far as this device knew. */
  readonly insideChange?: number;
  /** The error code with which the API rejected this event for good. Version 0.1.0 stored the message. */
  readonly refusal?: string;
  /** Of an undo, the event that is taken back; of a resolve, the scan that is dealt with. */
  readonly related?: string | undefined;
  /** Of a refused code, why. */
  readonly reason?: string;
  /** Of an own event, its reader, until it is signed for other phones. */
  readonly unshared?: string | undefined;
  /** Of an event heard from another phone, by how much it changes the number inside, until the server has told of it. */
  readonly peerChange?: number | undefined;
  /** Of such an event, that the server lacks it: later scans of its certificate are not sent before it. */
  readonly awaited?: boolean | undefined;
}

/** A JSON text, and its signature in base64: ECDSA with P-256 and SHA-256. */
export interface Signed {
  readonly text: string;
  readonly signature: string;
}

/** A scan as its phone signed it, kept to be passed on. */
export interface PeerScan {
  readonly phone: string;
  readonly number: number;
  readonly campaign: string;
  readonly event: string;
  readonly time: number;
  readonly signed: Signed;
  /** From when on it is to be handed to the server; missing when the server has it. */
  readonly due: number | undefined;
}

/** A phone of a campaign, this one included, and how far its scans are here. */
export interface StoredPhone {
  readonly phone: string;
  readonly campaign: string;
  readonly pass: Signed;
  readonly count: number;
  readonly last: number;
  readonly knownAt: number;
}

/** What a reader's scans are; its operator chooses where it says both. */
export type Direction = 'entry' | 'exit';

export interface StoredReader {
  /** Its key: only the server and this device know it. */
  readonly uuid: string;
  /** What others call it, in the log. */
  readonly id?: string;
  readonly name: string;
  readonly tally: boolean;
  readonly direction?: Direction | 'both';
  readonly readableMetadata: readonly string[];
  readonly validityStart: number | null;
  readonly validityEnd: number | null;
  readonly campaign: { readonly slug: string; readonly name: string };
  readonly keys: readonly SigningKey[];
  /** Server clock minus device clock, seconds. */
  readonly clockOffset: number;
  /** The clock's origin when the server last gave its time. */
  readonly clockOrigin?: number;
  /** When the server last gave it, by the device's clock. */
  readonly openedAt: number;
}

/** Whether a scan is this reader's own: made here, or made with its link on another device and learned from the log. */
export const isOwn = (reader: StoredReader, id: string): boolean => id === reader.uuid || id === reader.id;

export interface StoredCursor {
  readonly reader: string;
  readonly events: string | null;
  readonly certificates: string | null;
  /** When the log was last read to its end. Server clock, seconds; null before the first time. */
  readonly lastSync: number | null;
  /** False or missing while pages of the log are known to be waiting. */
  readonly hasAllEvents?: boolean;
  /** The same for certificates and their revocations. */
  readonly hasAllCertificates?: boolean;
  /** When certificates were last received. Server clock, seconds. */
  readonly certificatesAt?: number;
  /** Why the server refuses this reader's scans, until it takes them again. */
  readonly refusal: { readonly code: string } | null;
}

export interface StoredCertificate {
  readonly certificate: string;
  readonly campaign: string;
  /** The newest version known (claim iat). */
  readonly version: number;
  readonly revoked: boolean;
  readonly validityStart: number | null;
  readonly validityEnd: number | null;
  readonly data: Readonly<Record<string, string>> | null;
  /** The version that `data` belongs to. */
  readonly dataVersion: number;
}

interface ActorsSchema extends DBSchema {
  pointage: {
    key: string;
    value: TallyRecord;
    indexes: {
      certificate_uuid: string;
      event_uuid: string;
      sent: number;
      reader: string;
      outbox: [string, number];
      settled: [number, number];
      campaign: string;
      unshared: string;
      peerChange: [string, number];
    };
  };
  peerScans: { key: [string, number]; value: PeerScan; indexes: { due: [string, number]; time: number } };
  phones: { key: string; value: StoredPhone; indexes: { campaign: string } };
  readers: { key: string; value: StoredReader };
  cursors: { key: string; value: StoredCursor };
  certificates: { key: string; value: StoredCertificate; indexes: { campaign: string; code: string } };
  meta: { key: string; value: unknown };
}

export type ActorsDb = IDBPDatabase<ActorsSchema>;

export const databaseName = 'actors';

type Upgrade = IDBPTransaction<ActorsSchema, StoreNames<ActorsSchema>[], 'versionchange'>;

/** One step per version; a step only adds, is never changed once released and never drops scans that were not sent. */
const steps: readonly ((db: ActorsDb, tx: Upgrade) => void)[] = [
  (db) => {
    const tally = db.createObjectStore('pointage', { keyPath: 'event_uuid' });
    tally.createIndex('certificate_uuid', 'certificate_uuid');
    tally.createIndex('event_uuid', 'event_uuid', { unique: true });
    tally.createIndex('sent', 'sent');
    tally.createIndex('reader', 'reader');
    tally.createIndex('outbox', ['reader', 'sent']);
    tally.createIndex('campaign', 'campaign');
    db.createObjectStore('readers', { keyPath: 'uuid' });
    db.createObjectStore('cursors', { keyPath: 'reader' });
    const certificates = db.createObjectStore('certificates', { keyPath: 'certificate' });
    certificates.createIndex('campaign', 'campaign');
    // of typed codes when devices could tell whose they are; nothing has it any more
    certificates.createIndex('code', 'code');
    db.createObjectStore('meta');
  },
  (_db, tx) => {
    tx.objectStore('pointage').createIndex('settled', ['sent', 'time']);
  },
  (db, tx) => {
    tx.objectStore('pointage').createIndex('unshared', 'unshared');
    tx.objectStore('pointage').createIndex('peerChange', ['campaign', 'peerChange']);
    const scans = db.createObjectStore('peerScans', { keyPath: ['phone', 'number'] });
    scans.createIndex('due', ['campaign', 'due']);
    scans.createIndex('time', 'time');
    db.createObjectStore('phones', { keyPath: 'phone' }).createIndex('campaign', 'campaign');
  },
];

/** An older page keeps this one from opening its database; or the browser closed it. */
export type DatabaseTrouble = 'blocked' | 'terminated';

let opening: Promise<ActorsDb> | null = null;
let report: (trouble: DatabaseTrouble) => void = () => {};

export function onDatabaseTrouble(listener: typeof report): void {
  report = listener;
}

/** The one connection of this page or worker; a failed or lost one is opened again by the next call. */
export function openDatabase(): Promise<ActorsDb> {
  opening ??= open().catch((error: unknown) => {
    opening = null;
    throw error;
  });
  return opening;
}

async function open(): Promise<ActorsDb> {
  const callbacks = {
    blocked: () => report('blocked'),
    blocking(_current: number, _blocked: number | null, event: IDBVersionChangeEvent) {
      // a newer page waits for this connection: let go, the next call opens again
      (event.target as IDBDatabase).close();
      opening = null;
    },
    terminated() {
      opening = null;
      report('terminated');
    },
  };
  try {
    return await openDB<ActorsSchema>(databaseName, steps.length, {
      ...callbacks,
      upgrade(db, oldVersion, _newVersion, tx) {
        for (const step of steps.slice(oldVersion)) step(db, tx);
      },
    });
  } catch (error) {
    // a newer page of this site has upgraded it: steps only add, and somebody may be scanning here
    if (!(error instanceof Error) || error.name !== 'VersionError') throw error;
    return openDB<ActorsSchema>(databaseName, undefined, callbacks);
  }
}

export async function closeDatabase(): Promise<void> {
  const current = opening;
  opening = null;
  (await current)?.close();
}

/** The readers of this device, the last opened first. */
export async function listReaders(): Promise<StoredReader[]> {
  return (await (await openDatabase()).getAll('readers')).sort((a, b) => b.openedAt - a.openedAt);
}
