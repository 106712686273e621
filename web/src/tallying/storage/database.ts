import { openDB, type DBSchema, type IDBPDatabase, type IDBPObjectStore, type StoreNames } from 'idb';
import { databaseVersion, upgradeDatabase } from '../../migrations/chain';
import type { Answer, OverridableRefusal } from '../admission/answers';
import type { Rules, Ticket } from '../admission/rules';
import type { Terms } from '../admission/terms';
import type { SigningKey } from '../certificates/certificate';
import { DatabaseConnection, type DatabaseOpener, type DatabaseTrouble } from './database-connection';

/** The earlier entry that makes a scan a duplicate. */
export interface FirstScan {
  readonly event: string | null;
  readonly reader: string;
  readonly readerName: string;
  readonly time: number;
}

/**
 * A scan event, made on this device or received from the API or a linked phone. The snake_case names come from
 * Passerelle's reader page. Times are Unix seconds.
 */
export interface TallyRecord {
  readonly event_uuid: string;
  /** Empty for a forged or foreign code. */
  readonly certificate_uuid: string;
  /** 0 while this device must still upload the event. */
  readonly sent: 0 | 1;
  /** For an own event, the time by the device clock. Otherwise the same as `time`. */
  readonly timestamp: number;
  /** The best known time by the API clock. It determines the order of events. */
  readonly time: number;
  /** The clock origin at the scan. Set only if the clock offset was measured with the same origin. */
  readonly clockOrigin?: number | undefined;
  /** When the API received the event. Set once the event's row has arrived from the scan log. */
  readonly received?: number | undefined;
  /** Whether the door answered without the API. */
  readonly offline?: boolean | undefined;
  /** The reader's UUID for an own event. Otherwise usually its public ID. */
  readonly reader: string;
  readonly reader_name: string;
  /** Whether staff made the event in the console or through the API. */
  readonly staff?: boolean | undefined;
  readonly campaign: string;
  /** `seen` (an entry), `exit`, `refused`, `undo` or `resolve`. */
  readonly type: string;
  /** Whether the event was made on this device. */
  readonly own: boolean;
  /** Missing for an undo or a resolution that is known only from a linked phone. */
  readonly zone?: string | undefined;
  /** The answer to a scan, called `answer` on the wire. An undo or a resolution has none. */
  readonly decision?: Answer | undefined;
  readonly terms?: Terms | undefined;
  readonly override?: readonly OverridableRefusal[] | undefined;
  /** The target of an undo or a "mark as resolved". */
  readonly related?: string | undefined;
  /** Whether the API did not know the target of an undo when it received the undo. */
  readonly isTargetUnknown?: true | undefined;
  /** For a duplicate, the earlier entry that the API reported. */
  readonly first?: FirstScan | undefined;
  /** Whether an own entry followed an exit. */
  readonly returning?: boolean | undefined;
  /** Whether this device let the attendee through without the API. */
  readonly acceptedLocally?: boolean | undefined;
  /** The error code with which the API permanently rejected this event. */
  readonly refusal?: string;
  /** Set while the operator has not seen the answer to a question. See `scans/questions.ts`. */
  readonly questionExpiresAt?: number | undefined;
  /** Set on a question whose reply brought a note, which the operator has to confirm. */
  readonly hasShownNote?: true;
  /** For an undo that withdraws a question, the question's ID. It remains if the API drops `related`. */
  readonly withdrawnQuestion?: string | undefined;
  /**
   * What the door decided, kept from the API's reply until its row arrives. Only the row shows whether the reply
   * was about another reader's event with the same ID.
   */
  readonly doorDecision?: Pick<TallyRecord, 'decision' | 'time' | 'zone' | 'terms' | 'override'> | undefined;
  /** Whether an own event got a new ID, because its first one appeared to be taken. */
  readonly hasNewId?: boolean | undefined;
  /** The reader's UUID, until an own event has been signed for linked phones. */
  readonly unshared?: string | undefined;
  /** Whether the event came from an offline linked phone and is not in the API's log yet. */
  readonly awaited?: boolean | undefined;
  /** How the event changed the occupancy when it was stored. It is cleared once the API's counters include it. */
  readonly occupancyChanges?: readonly OccupancyChange[] | undefined;
  /** The campaign's slug, if the event's certificate may need review. */
  readonly reviewIn?: string | undefined;
  /** Derived by `withIndexKeys`: the reader's UUID, for a scan that was made on this device. */
  readonly scannedBy?: string | undefined;
  /** Derived by `withIndexKeys`: the direction of an event that took an attendee through the door. */
  readonly passage?: Direction | undefined;
  /** Derived by `withIndexKeys`: when a refusal may be deleted. */
  readonly discardAt?: number | undefined;
}

/**
 * A change in the number of attendees in a zone. It lapses at `until`, the automatic check-out, which is `Infinity`
 * if there is none. It is a tuple because it is an index key, so that changes can be counted without being read.
 */
export type OccupancyChange = [campaign: string, zone: string, count: 1 | -1, until: number];

/** A JSON text and its signature (ECDSA with P-256 and SHA-256, in base64). */
export interface Signed {
  readonly text: string;
  readonly signature: string;
}

/** A scan as its phone signed it. It is stored for forwarding to other phones and to the API. */
export interface PeerScan {
  readonly number: number;
  readonly event: string;
  readonly time: number;
  readonly signed: Signed;
  /** When to check that the API has the scan, and upload it if not. Undefined once that is settled. */
  readonly due: number | undefined;
  /** Whether the API has confirmed an upload of the scan. */
  readonly isUploaded?: boolean;
}

/** Consecutive scans of one phone. They are stored together, because the cost of IndexedDB is per record. */
export interface PeerScanBatch {
  readonly phone: string;
  readonly campaign: string;
  /** The number of the last scan. */
  readonly number: number;
  /** The latest `time` of the scans. */
  readonly time: number;
  /** The earliest `due` of the scans. */
  readonly due: number | undefined;
  readonly scans: readonly PeerScan[];
}

/** The zones in which a phone scanned until its reader lost one of them. */
export interface FormerZone {
  readonly zone: string;
  readonly zones?: readonly string[] | undefined;
  readonly until: number;
}

/** A phone of a campaign, which may be this one, and how many of its scans are stored here. */
export interface StoredPhone {
  readonly phone: string;
  readonly campaign: string;
  readonly pass: Signed;
  readonly formerZone?: FormerZone | undefined;
  readonly count: number;
  readonly last: number;
  readonly knownAt: number;
}

export type Direction = 'entry' | 'exit';

export interface StoredReader {
  /** The reader's secret. Only the API and this device know it. */
  readonly uuid: string;
  /** The public ID, which identifies the reader in the scan log. */
  readonly id: string;
  readonly name: string;
  readonly tally: boolean;
  /** With `both`, the operator selects the direction. */
  readonly direction: Direction | 'both';
  /** The zone of the next scan. The API sends the default, which the scanner replaces with the chosen one. */
  readonly zone: string;
  /** The zones between which the operator switches, if there are several. */
  readonly zones?: readonly string[];
  /** Whether the reader may override refusals. */
  readonly supervisor: boolean;
  readonly rules: Rules;
  /** Whether the reader may download the attendees' names. */
  readonly holdsNames: boolean;
  /** Whether the reader may search through the API although it holds no names. */
  readonly searchesOnline?: boolean;
  /** Whether the reader may add walk-ins. */
  readonly walkIns: boolean;
  /** Whether the reader is paired with a print terminal, at which it can reprint badges. */
  readonly printsBadges: boolean;
  /** Whether the API can email a ticket to a walk-in. */
  readonly sendsTickets: boolean;
  /** The key of the hashes in `CertificateAliases`, in base64url. */
  readonly lookupKey?: string | undefined;
  /** Set if tickets have barcodes of other shops. Phones get no hashes of the ones that are checked online only. */
  readonly barcodes: { readonly hasOnlineOnly: boolean } | null;
  /** Changes with what the reader's snapshot may contain. */
  readonly snapshotKind: string;
  /** Rises when the campaign is anonymised. */
  readonly dataGeneration: number;
  /** The epoch of the API's database when the configuration was downloaded. See `sync/epoch.ts`. */
  readonly epoch?: string | undefined;
  readonly readableMetadata: readonly string[];
  /** The keys that a certificate's `details` can have. */
  readonly shownDetails?: readonly string[];
  readonly validityStart: number | null;
  readonly validityEnd: number | null;
  /** When a link without a `validityEnd` ends by itself, as the API last computed it. See `findLinkEnd`. */
  readonly linkEnd?: { readonly at: number; readonly secondsAfterScan: number } | undefined;
  readonly campaign: { readonly slug: string; readonly name: string };
  /** The Unix time until which scans precede the event, if it has dates. */
  readonly earlyUntil?: number | undefined;
  readonly keys: readonly SigningKey[];
  /** The API clock minus the device clock, in seconds. */
  readonly clockOffset: number;
  /** The clock origin when `clockOffset` was measured. */
  readonly clockOrigin?: number;
  /** When the configuration was last downloaded, by the device clock. */
  readonly openedAt: number;
  /** The same moment by the API clock. The real time cannot be earlier. */
  readonly configuredAt: number;
}

/** A reader's download progress. Times are Unix seconds (API clock). */
export interface StoredCursor {
  readonly reader: string;
  /** The snapshot that the two positions continue from. Missing before the first download. */
  readonly snapshot?:
    | {
        readonly id: string;
        readonly kind: string;
        readonly entryLimit: number;
        readonly storedAt: number;
        readonly isOutdated?: boolean;
      }
    | undefined;
  /** Rises whenever personal data is removed from this device, so that copies in memory are dropped too. */
  readonly redactionCount?: number;
  /** The ID of the last snapshot whose erased attendees were removed from the `certificates` store. */
  readonly erasuresAppliedFor?: string;
  /** The position in the scan log. Missing before the first download. */
  readonly logPosition?: string | undefined;
  /** The position in the certificates feed. Missing before the first download. */
  readonly feedPosition?: string | undefined;
  /** When the scan log was last read to its end, or null for never. */
  readonly lastSync: number | null;
  /** Whether the last download reached the end of the scan log. */
  readonly hasAllEvents?: boolean;
  /** Whether the last download reached the end of the certificates feed. */
  readonly hasAllCertificates?: boolean;
  /** When certificates were last received. */
  readonly certificatesAt?: number;
  /** The error with which the API rejects this reader's uploads, or null. */
  readonly refusal: { readonly code: string } | null;
}

export interface StoredCertificate extends Ticket {
  readonly certificate: string;
  readonly campaign: string;
  /** When the newest known QR code was signed (the `iat` claim). */
  readonly version: number;
  /** Rises with every change. Missing if the certificate is known only from its QR code. */
  readonly revision?: number | undefined;
  /** A message that the operator must confirm before admitting the attendee. */
  readonly note?: string | null;
  readonly data: Readonly<Record<string, string>> | null;
  /** The metadata that the organiser has chosen to show beside the name. A QR code never has it. */
  readonly details?: Readonly<Record<string, string>> | undefined;
  /** Whether the attendee was erased. No personal data may be stored with the certificate again. */
  readonly erased?: true | undefined;
  /** The version that `data` belongs to. */
  readonly dataVersion: number;
  /** Missing unless the certificate came from the snapshot or the certificates feed. */
  readonly aliases?: CertificateAliases | undefined;
  /** Whether this is a walk-in that the API has not issued yet. */
  readonly isAwaitingIssue?: boolean | undefined;
  /** The error code with which the API rejected this walk-in. */
  readonly walkInError?: string | undefined;
}

/** The other ways to refer to a certificate's ticket. See `barcode-hash.ts`. */
export interface CertificateAliases {
  /** The certificate's revision when it had these aliases. */
  readonly revision: number;
  /** The hashes of its barcodes. */
  readonly barcodes: readonly string[];
  /** For a revoked certificate, the UUID that its replacement has or would have. */
  readonly replacedBy?: string | undefined;
  /** The opaque ID that the tickets of one booking share. */
  readonly booking?: string | undefined;
  /** When the last of a session ticket's QR codes expires. Missing for never. */
  readonly signedUntil?: number | undefined;
  /** What that time was at first, if it has risen since. Only the feed has it. */
  readonly firstSignedUntil?: number | undefined;
}

/** The first section of a snapshot. See `snapshot/format.ts`. */
export interface SnapshotHeader {
  readonly kind: string;
  readonly logCursor: string;
  readonly feedCursor: string;
  readonly pageCount: number;
  readonly ticketCount: number;
  /** A shortened history gives the right answers for zones that allow up to this many entries. */
  readonly entryLimit: number;
  /** How many passages of a shortened history can be undone before its answers may be wrong. */
  readonly spare: number;
  /** The tickets whose `signedUntil` precedes this time are left out. Missing if there are none. */
  readonly prunedBefore?: number | undefined;
  readonly readers: readonly { readonly id: string; readonly name: string; readonly staff: boolean }[];
  readonly terms: readonly (Terms | undefined)[];
  /** The certificates that most recently had a conflict. */
  readonly conflicts: readonly string[];
}

/** The tickets whose UUIDs have the same page number. Both texts have one line per ticket, in the same order. */
export interface SnapshotPage {
  /** Each line is a UUID, a tab and a JSON object. */
  readonly tickets: string;
  /** Each line is a search key: the words of `createSearchWords`, and then a token for each barcode. */
  readonly keys: string;
}

/** A request to issue a ticket for an attendee who was added at the door. */
export interface PendingWalkIn {
  readonly certificate: string;
  /** The UUID of the reader that added the attendee. */
  readonly reader: string;
  readonly firstName: string;
  readonly surname: string;
  readonly email: string | null;
  readonly type: string | null;
  /** The session at the time of the visit, or null if there was none. If it is missing, the API chooses. */
  readonly sessionId?: string | null | undefined;
  /** The time of the visit by the phone's clock, in Unix seconds. A cancellation needs none. */
  readonly timestamp?: number | undefined;
  /** Whether the operator has taken the walk-in back, so that the API revokes its ticket. */
  readonly cancelled?: boolean;
}

interface ActorsSchema extends DBSchema {
  pointage: {
    key: string;
    value: TallyRecord;
    indexes: {
      certificate_uuid: string;
      event_uuid: string;
      sent: number;
      outbox: [string, number];
      settled: [number, number];
      campaign: string;
      unshared: string;
      passages: [string, string, Direction, number];
      related: string;
      questions: [string, number];
      occupancyChanges: OccupancyChange;
      discardAt: number;
      review: [string, number];
      recent: [string, number];
    };
  };
  peerScans: {
    key: [string, number];
    value: PeerScanBatch;
    indexes: { due: [string, number]; time: number };
  };
  phones: { key: string; value: StoredPhone; indexes: { campaign: string } };
  readers: { key: string; value: StoredReader };
  cursors: { key: string; value: StoredCursor };
  certificates: {
    key: string;
    value: StoredCertificate;
    indexes: { campaign: string; barcodes: string; booking: string };
  };
  /** The header of each reader's current snapshot, by the reader's UUID. */
  snapshotHeaders: { key: string; value: SnapshotHeader };
  snapshotPages: { key: [reader: string, snapshot: string, number: number]; value: SnapshotPage };
  walkIns: { key: string; value: PendingWalkIn; indexes: { reader: string } };
  meta: { key: string; value: unknown };
}

export type ActorsDb = IDBPDatabase<ActorsSchema>;

/** An object store in any transaction of the given mode. */
export type Store<
  Name extends StoreNames<ActorsSchema>,
  Mode extends IDBTransactionMode = 'readwrite',
> = IDBPObjectStore<ActorsSchema, ArrayLike<StoreNames<ActorsSchema>>, Name, Mode>;

export const databaseName = 'actors';

/** A change to a store, an index or the form of a value needs a step in `migrations`. */
const connection = new DatabaseConnection<ActorsSchema>(databaseName, databaseVersion, upgradeDatabase);

export function onDatabaseTrouble(listener: (trouble: DatabaseTrouble) => void): void {
  connection.onTrouble = listener;
}

export function setFallbackOpener(opener: DatabaseOpener): void {
  connection.fallbackOpener = opener;
}

/** Returns the connection of this page or worker. Reopens it if it failed or was closed. */
export const openDatabase = (): Promise<ActorsDb> => connection.open();

export const closeDatabase = (): Promise<void> => connection.close();

/** Opens the database in the version that it has, or returns null if there is none. The caller must close it. */
export async function openWithoutUpgrade(): Promise<IDBPDatabase | null> {
  let isMissing = false;
  try {
    return await openDB(databaseName, undefined, {
      upgrade(_db, _oldVersion, _newVersion, tx) {
        isMissing = true;
        tx.done.catch(() => {});
        tx.abort();
      },
    });
  } catch (error) {
    if (isMissing) return null;
    throw error;
  }
}

/** Runs `work`, which must be safe to repeat, and retries it if the connection is lost meanwhile. */
export const runWithDatabase = <T>(work: (db: ActorsDb) => Promise<T>, open = openDatabase): Promise<T> =>
  connection.runWithRetry(work, open);

/** Throws unless there is room for a sync and some scans. A tiny write could fit into a storage that is all but full. */
export async function checkRoom(db: ActorsDb): Promise<void> {
  await db.put('meta', crypto.getRandomValues(new Uint8Array(32_768)), 'room');
  await db.delete('meta', 'room');
}

/** Returns the readers on this device, most recently opened first. */
export async function listReaders(): Promise<StoredReader[]> {
  return (await (await openDatabase()).getAll('readers')).sort((a, b) => b.openedAt - a.openedAt);
}
