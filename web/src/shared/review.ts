import type { TallyRecord } from './database';
import { isScanProblem } from './outcomes';
import type { ReaderLastSeen } from './reader-api';
import { currentVisit } from './tally';

/**
 * What a person should look at, for nothing is lost silently: a certificate seen first by one and let in again by another, a
 * yes said offline that the server refused afterwards, or a scan that it will never take.
 */
export type ReviewItem = { readonly certificate: string; readonly record: TallyRecord } & (
  | { readonly kind: 'conflict'; readonly first: TallyRecord }
  | { readonly kind: 'refused-later' | 'not-taken' }
);

/** As the server has it: received later than this after it was made, a scan was made offline. */
const lateAfterSeconds = 5;

export function review(records: readonly TallyRecord[]): ReviewItem[] {
  const byCertificate = new Map<string, TallyRecord[]>();
  for (const record of records) {
    const scans = byCertificate.get(record.certificate_uuid);
    if (scans) scans.push(record);
    else byCertificate.set(record.certificate_uuid, [record]);
  }
  const conflicts = [...byCertificate].flatMap(([certificate, scans]) => {
    const [first, ...others] = currentVisit(scans).filter((record) => !wasAnsweredSeen(record));
    return first ? others.map((record) => ({ kind: 'conflict' as const, certificate, first, record })) : [];
  });
  const closed = new Set(
    records.filter(({ type }) => type === 'resolve' || type === 'undo').map(({ related }) => related),
  );
  return [...conflicts, ...records.flatMap(ownTrouble)]
    .filter(({ kind, record }) => kind === 'not-taken' || !closed.has(record.event_uuid))
    .sort((a, b) => b.record.time - a.record.time);
}

/** Whoever was told "already seen" at once let nobody in. Of old clients' scans only their times tell it. */
function wasAnsweredSeen({ own, answer, offline, received, time, outcome }: TallyRecord): boolean {
  if (own) return answer === 'seen';
  const wasOnline = !offline && received !== undefined && received - time <= lateAfterSeconds;
  return wasOnline && outcome === 'duplicate';
}

function ownTrouble(record: TallyRecord): ReviewItem[] {
  const { own, certificate_uuid: certificate, type, refusal, outcome, answer } = record;
  if (own && refusal) return [{ kind: 'not-taken', certificate, record }];
  const needsReview = type === 'seen' || outcome === 'direction';
  const isRefusedLater = own && needsReview && answer === 'local' && isScanProblem(outcome);
  return isRefusedLater ? [{ kind: 'refused-later', certificate, record }] : [];
}

export interface OtherReader {
  readonly reader: string;
  readonly name: string;
  /** When the server got the newest of its events that this device knows, seconds of true time. */
  readonly scan: number | null;
  /** When it was last seen at all: connected, synchronising or scanning. */
  readonly at: number;
}

/** The other readers that this device knows of; the longest silent first. */
export function otherReaders(
  records: readonly TallyRecord[],
  contacts: readonly ReaderLastSeen[],
  isOwn: (reader: string) => boolean,
): OtherReader[] {
  const readers = new Map<string, OtherReader>();
  for (const { reader, reader_name: name, received, time, type } of records) {
    // no scan, and perhaps by the staff
    if (type === 'resolve' || type === 'undo') continue;
    const at = received ?? time;
    if (at > (readers.get(reader)?.at ?? -Infinity)) readers.set(reader, { reader, name, scan: at, at });
  }
  for (const { reader, name, contact } of contacts) {
    const scan = readers.get(reader)?.scan ?? null;
    readers.set(reader, { reader, name, scan, at: Math.max(contact, scan ?? 0) });
  }
  return [...readers.values()].filter(({ reader }) => !isOwn(reader)).sort((a, b) => a.at - b.at);
}
