import type { Answer, OverridableRefusal } from '../admission/answers';
import { decide, type DecidedEvent } from '../admission/decide';
import { answerExit, exceedsPolicy, isInside, isPassage, type Visit } from '../admission/fold';
import { getZone, mainZone } from '../admission/rules';
import { estimateApiTime } from '../common/clock';
import type {
  ActorsDb,
  Direction,
  Store,
  StoredCertificate,
  StoredReader,
  TallyRecord,
} from '../storage/database';
import type { Snapshot } from '../snapshot/snapshot';
import { loadSnapshot } from '../snapshot/storage';
import { loadOccupancy } from '../storage/counters';
import { createRecord, withIndexKeys, withTime } from './records';
import { computeVisit, readVisitRecords, withEffects } from './visits';

/** A genuine ticket that is presented at this door. */
export interface Scan {
  readonly certificate: StoredCertificate;
  readonly direction: Direction;
  /** The refusals that a supervisor has waived. */
  readonly override: readonly OverridableRefusal[];
  /** The text of the ticket's note, once the operator has confirmed it. */
  readonly confirmedNote?: string | undefined;
}

export const hasUnconfirmedNote = ({ confirmedNote }: Scan, { note }: StoredCertificate): boolean =>
  Boolean(note) && note !== confirmedNote;

/** A note can say who may come in, or who may collect a child. Every other answer shows it without asking. */
export const requiresNoteConfirmation = (answer: Answer | undefined): boolean =>
  answer === 'admitted' || answer === 'left';

/**
 * The options of a transaction that must reach the disk before the operator sees a result. Data from the API is
 * written without them, because it can be downloaded again.
 */
export const durable = { durability: 'strict' } as const;

/** Creates the record of an entry or exit that has no answer yet. */
export const createScanRecord = (
  reader: StoredReader,
  { certificate, direction, override }: Scan,
): TallyRecord => ({
  ...createRecord(reader, direction === 'exit' ? 'exit' : 'seen', certificate.certificate),
  override: override.length > 0 ? override : undefined,
});

function decideScan(reader: StoredReader, scan: Scan, visit: Visit, occupancy: number): DecidedEvent {
  const { event_uuid: id, type, time, override } = createScanRecord(reader, scan);
  const event = { id, type, time, override, reader: reader.uuid, zone: reader.zone };
  return decide(reader.rules, scan.certificate, visit, event, occupancy);
}

/** Returns the occupancy of the reader's zone if the answer depends on it, and otherwise 0. */
export async function loadOccupancyIfEnforced(db: ActorsDb, reader: StoredReader): Promise<number> {
  if (!getZone(reader.rules, reader.zone).refuseWhenFull) return 0;
  return (await loadOccupancy(db, reader, estimateApiTime(reader))).inside;
}

/**
 * Returns the answer that this device would give, without recording it. `dependsOnPeers` is true if the API could
 * answer wrongly, because it lacks scans of this ticket that linked phones have reported.
 * @param known The result of `readVisitRecords` for the ticket and the reader's zone.
 */
export function previewScan(
  reader: StoredReader,
  scan: Scan,
  known: readonly TallyRecord[],
  occupancy: number,
): { readonly answer: Answer; readonly dependsOnPeers: boolean } {
  const { zone } = reader;
  const visit = computeVisit(reader, known, zone);
  const event = decideScan(reader, scan, visit, occupancy);

  const withoutAwaited = known.filter(({ awaited }) => !awaited);
  const apiVisit = computeVisit(reader, withoutAwaited, zone);
  const isApiBehind = apiVisit.last?.id !== visit.last?.id || apiVisit.entries !== visit.entries;
  const isAffected =
    scan.direction === 'exit' || exceedsPolicy(visit, event) || exceedsPolicy(apiVisit, event);
  return { answer: event.answer, dependsOnPeers: isApiBehind && isAffected };
}

/** A ticket's state in the reader's zone. Times are Unix seconds. */
export interface EntryPreview {
  readonly certificate: StoredCertificate;
  /** The answer that this device would give to an entry now, if the zone is not full. */
  readonly answer: Answer;
  readonly isInside: boolean;
  /** Whether the attendee is present or not checked out. */
  readonly awaitsExit: boolean;
  readonly lastEntryAt: number | null;
  /** Set only if the last passage is an exit. */
  readonly lastExitAt: number | null;
}

export async function previewEntries(
  db: ActorsDb,
  reader: StoredReader,
  certificates: readonly StoredCertificate[],
): Promise<EntryPreview[]> {
  const { zone } = reader;
  const snapshot = await loadSnapshot(db, reader);
  const { store } = db.transaction('pointage');
  const previews = certificates.map(async (certificate) => {
    const known = await readVisitRecords(store, reader, snapshot, certificate.certificate, zone);
    const visit = computeVisit(reader, known, zone);
    const { answer, time } = decideScan(reader, { certificate, direction: 'entry', override: [] }, visit, 0);
    return {
      certificate,
      answer,
      isInside: isInside(visit, time),
      awaitsExit: answerExit(visit, time) === 'left',
      lastEntryAt: visit.lastEntry?.time ?? null,
      lastExitAt: visit.last?.type === 'exit' ? visit.last.time : null,
    };
  });
  return Promise.all(previews);
}

/**
 * Answers a scan from the events on this device and stores it durably.
 * @param mayAccept If false, a scan that would be accepted is not stored, and the result is null.
 * @param onStoring Receives the event's ID before the write, which may be committed even if it reports an error.
 */
export async function recordLocalScan(
  db: ActorsDb,
  reader: StoredReader,
  scan: Scan,
  mayAccept = true,
  onStoring?: (event: string) => void,
): Promise<TallyRecord | null> {
  const { zone } = reader;
  const occupancy = await loadOccupancyIfEnforced(db, reader);
  const snapshot = await loadSnapshot(db, reader);
  // Read and write in one transaction, so that two tabs cannot both admit the ticket.
  const tx = db.transaction('pointage', 'readwrite', durable);
  const known = await readVisitRecords(tx.store, reader, snapshot, scan.certificate.certificate, zone);
  const visit = computeVisit(reader, known, zone);
  const event = decideScan(reader, scan, visit, occupancy);
  if (requiresNoteConfirmation(event.answer) && !mayAccept) return null;

  const answered = {
    ...withTime(createScanRecord(reader, scan), event.time),
    decision: event.answer,
    offline: true,
  };
  let record: TallyRecord = { ...answered, type: 'refused' };
  if (isPassage(event)) {
    const returning = visit.entries > 0 && visit.last?.type === 'exit';
    const passage = {
      ...answered,
      terms: event.terms,
      returning,
      acceptedLocally: true,
      unshared: reader.uuid,
    };
    record = withEffects(reader, passage, known, zone);
  }
  onStoring?.(record.event_uuid);
  await Promise.all([tx.store.add(withIndexKeys(record)), tx.done]);
  return record;
}

/** Creates the record of a refusal by this door. `certificate` is empty for a forged or foreign code. */
export const createRefusal = (reader: StoredReader, certificate: string, answer: Answer): TallyRecord =>
  withIndexKeys({ ...createRecord(reader, 'refused', certificate), decision: answer });

export async function recordRefusal(
  db: ActorsDb,
  reader: StoredReader,
  certificate: string,
  answer: Answer,
): Promise<void> {
  await db.add('pointage', createRefusal(reader, certificate, answer));
}

/** Undoes an entry or exit that was made on this device. */
export async function recordUndo(db: ActorsDb, reader: StoredReader, event: string): Promise<void> {
  const snapshot = await loadSnapshot(db, reader);
  const tx = db.transaction('pointage', 'readwrite', durable);
  const target = await tx.store.get(event);
  if (target?.own) await addUndo(tx.store, reader, snapshot, target);
  await tx.done;
}

/** Adds an undo of `target`, unless this device has already made one. */
export async function addUndo(
  store: Store<'pointage'>,
  reader: StoredReader,
  snapshot: Snapshot,
  target: TallyRecord,
  { withdrawnQuestion }: Pick<TallyRecord, 'withdrawnQuestion'> = {},
): Promise<void> {
  const { event_uuid: related, certificate_uuid: certificate, zone = mainZone } = target;
  const existing = await store.index('related').getAll(related);
  if (existing.some(({ type, own }) => type === 'undo' && own)) return;
  const undo = {
    ...createRecord(reader, 'undo', certificate),
    zone,
    related,
    withdrawnQuestion,
    unshared: reader.uuid,
  };
  const known = await readVisitRecords(store, reader, snapshot, certificate, zone);
  await store.add(withEffects(reader, undo, known, zone));
}

/** Marks a scan as resolved. A scan that the API rejected was kept only for review, so it is deleted instead. */
export async function recordResolve(db: ActorsDb, reader: StoredReader, scan: TallyRecord): Promise<void> {
  const { certificate_uuid: certificate, event_uuid: related } = scan;
  if (scan.refusal) await db.delete('pointage', related);
  else
    await db.add('pointage', {
      ...createRecord(reader, 'resolve', certificate),
      related,
      unshared: reader.uuid,
    });
}
