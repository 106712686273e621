import { isRefusal, type Refusal } from '../admission/answers';
import { isPassage, staffReader, type AdmissionEvent } from '../admission/fold';
import { mainZone } from '../admission/rules';
import { isCurrentOrigin } from '../../shared/browser/clock-jumps';
import type { ActorsDb, StoredReader, TallyRecord } from '../storage/database';
import { isOwn } from './readers';

/** How long refusals are kept. Passages, undos and resolutions are kept as long as their campaign. */
export const refusalRetentionSeconds = 24 * 3600;

/** Returns whether a record is an entry, exit or refusal, as opposed to an undo or a resolution. */
export const isScan = ({ type }: Pick<TallyRecord, 'type'>): boolean =>
  type === 'seen' || type === 'exit' || type === 'refused';

/** Returns whether a record took an attendee through the door. Events that the API rejected do not count. */
export const isPassageRecord = (record: TallyRecord): boolean =>
  !record.refusal && isPassage({ type: record.type, answer: record.decision });

/** Returns why the API refused a scan that this device had accepted without it. */
export const findLaterRefusal = ({ acceptedLocally, decision }: TallyRecord): Refusal | undefined =>
  acceptedLocally && isRefusal(decision) ? decision : undefined;

/** Returns whether the API rejected an own event, refused it, or did not accept the withdrawal of a question. */
function hasUploadProblem(record: TallyRecord): boolean {
  const isRejectedWithdrawal = record.withdrawnQuestion !== undefined && !record.related;
  return Boolean(record.refusal) || isRejectedWithdrawal || findLaterRefusal(record) !== undefined;
}

/** Converts records for the admission model, leaving out those that the API rejected. */
export function toAdmissionEvents(reader: StoredReader, records: readonly TallyRecord[]): AdmissionEvent[] {
  return records
    .filter(({ refusal }) => !refusal)
    .map((record) => ({
      id: record.event_uuid,
      type: record.type,
      reader: record.staff ? staffReader : normaliseReaderId(reader, record.reader),
      zone: record.zone ?? mainZone,
      time: record.time,
      answer: record.decision,
      override: record.override,
      related: record.related,
      terms: record.terms,
    }));
}

/** This device knows its own reader by two IDs. Returns the same one for both. */
const normaliseReaderId = (reader: StoredReader, id: string): string =>
  isOwn(reader, id) ? reader.uuid : id;

/**
 * Returns whether two records with the same ID are the same event. Linked phones learn an event's ID before the
 * API does, so a rogue reader could reuse that ID to make the event disappear.
 */
export function isSameEvent(
  reader: StoredReader,
  stored: TallyRecord,
  received: Pick<TallyRecord, 'certificate_uuid' | 'reader' | 'staff'>,
): boolean {
  if (stored.certificate_uuid !== received.certificate_uuid) return false;
  // Staff have no reader. The API gives their events the nil UUID in a push, and its hash in a sync.
  if (stored.staff && received.staff) return true;
  // Another reader in this browser stores its events under its secret UUID, which cannot be compared.
  if (stored.own && stored.reader !== reader.uuid) return true;
  return normaliseReaderId(reader, stored.reader) === normaliseReaderId(reader, received.reader);
}

/** Sets the derived fields that the database indexes. Call it before every write of a record. */
export const withIndexKeys = (record: TallyRecord): TallyRecord =>
  withPassageKeys(record.own ? withOwnEventKeys(record) : record);

const withOwnEventKeys = (record: TallyRecord): TallyRecord => ({
  ...record,
  scannedBy: isScan(record) ? record.reader : undefined,
  reviewIn: hasUploadProblem(record) ? record.campaign : record.reviewIn,
});

function withPassageKeys(record: TallyRecord): TallyRecord {
  if (!isScan(record)) return record;
  if (!isPassageRecord(record)) {
    return { ...record, passage: undefined, discardAt: record.time + refusalRetentionSeconds };
  }
  const passage = record.type === 'exit' ? 'exit' : 'entry';
  return { ...record, passage, discardAt: undefined };
}

/** Creates an unsent event of this device, dated now. */
export function createRecord(reader: StoredReader, type: string, certificate: string): TallyRecord {
  const now = Date.now();
  return {
    event_uuid: createTimeOrderedUuid(now),
    certificate_uuid: certificate,
    sent: 0,
    timestamp: now / 1000,
    time: Math.round(now + reader.clockOffset * 1000) / 1000,
    clockOrigin: isCurrentOrigin(reader.clockOrigin) ? reader.clockOrigin : undefined,
    reader: reader.uuid,
    reader_name: reader.name,
    campaign: reader.campaign.slug,
    zone: reader.zone,
    type,
    own: true,
  };
}

/** Returns an own event with another time (API clock). */
export const withTime = (record: TallyRecord, time: number): TallyRecord => ({
  ...record,
  time,
  timestamp: record.timestamp + (time - record.time),
});

/** Creates a version 7 UUID (RFC 9562). Databases index ascending IDs more cheaply than random ones. */
function createTimeOrderedUuid(unixMs: number): string {
  const hex = unixMs.toString(16).padStart(12, '0');
  return `${hex.slice(0, 8)}-${hex.slice(8)}-7${crypto.randomUUID().slice(15)}`;
}

export async function updateRecord(db: ActorsDb, event: string, change: Partial<TallyRecord>): Promise<void> {
  const tx = db.transaction('pointage', 'readwrite');
  const record = await tx.store.get(event);
  if (record) await tx.store.put(withIndexKeys({ ...record, ...change }));
  await tx.done;
}
