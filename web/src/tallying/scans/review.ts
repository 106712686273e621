import type { Refusal } from '../admission/answers';
import { fold } from '../admission/fold';
import type { StoredReader, TallyRecord } from '../storage/database';
import { findLaterRefusal, isPassageRecord, toAdmissionEvents } from './records';

/**
 * A scan that needs manual review.
 * - `conflict`: an entry that exceeded the zone's policy. `first` is the entry before it.
 * - `refused-later`: a scan that a door accepted offline, but that the API would have refused.
 * - `walk-in-rejected`: the scan of a walk-in for which the API did not issue a ticket.
 * - `not-taken`: an event that the API permanently rejected as invalid.
 * - `not-withdrawn`: a question that still counts as a passage, because the API rejected its withdrawal.
 */
export type ReviewItem = { readonly certificate: string; readonly record: TallyRecord } & (
  | { readonly kind: 'conflict'; readonly first: TallyRecord }
  | { readonly kind: 'refused-later'; readonly reason: Refusal }
  | { readonly kind: 'walk-in-rejected'; readonly code: string }
  | { readonly kind: 'not-taken' }
  | { readonly kind: 'not-withdrawn' }
);

/** Lists the open conflicts in the reader's zone and the problems with this device's scans, newest first. */
export function listReviewItems(reader: StoredReader, records: readonly TallyRecord[]): ReviewItem[] {
  const conflicts = groupByCertificate(records).flatMap((group) => listConflicts(reader, group));
  const closedEvents = new Set(
    records
      .filter(({ type, own }) => type === 'resolve' || (type === 'undo' && own))
      .map(({ related }) => related),
  );
  return [...conflicts, ...records.flatMap(listUploadProblems), ...listRejectedWithdrawals(records)]
    .filter(({ kind, record }) => kind === 'not-taken' || !closedEvents.has(record.event_uuid))
    .sort((a, b) => b.record.time - a.record.time);
}

function groupByCertificate(records: readonly TallyRecord[]): TallyRecord[][] {
  const groups = new Map<string, TallyRecord[]>();
  for (const record of records) {
    const group = groups.get(record.certificate_uuid);
    if (group) group.push(record);
    else groups.set(record.certificate_uuid, [record]);
  }
  return [...groups.values()];
}

/** Lists the conflicts among the events of one certificate. */
function listConflicts(reader: StoredReader, records: readonly TallyRecord[]): ReviewItem[] {
  const { zone } = reader;
  const conflicts = fold(toAdmissionEvents(reader, records)).conflicts.filter(
    ({ entry }) => entry.zone === zone,
  );
  if (conflicts.length === 0) return [];
  const recordsById = new Map(records.map((record) => [record.event_uuid, record]));
  return conflicts.map(({ entry, reason, previousEntry }) => {
    const record = recordsById.get(entry.id)!;
    const certificate = record.certificate_uuid;
    const first = previousEntry && recordsById.get(previousEntry.id);
    return reason === 'duplicate' && first
      ? { kind: 'conflict', certificate, record, first }
      : { kind: 'refused-later', certificate, record, reason };
  });
}

/** The API logs a rejected undo without its target. Staff can correct the result by undoing the question. */
function listRejectedWithdrawals(records: readonly TallyRecord[]): ReviewItem[] {
  const questions = new Set(
    records.flatMap(({ withdrawnQuestion, related }) => (related ? [] : (withdrawnQuestion ?? []))),
  );
  for (const { type, staff, related } of records) {
    if (type === 'undo' && staff && related) questions.delete(related);
  }
  return records
    .filter((record) => questions.has(record.event_uuid) && isPassageRecord(record))
    .map((record) => ({ kind: 'not-withdrawn', certificate: record.certificate_uuid, record }));
}

function listUploadProblems(record: TallyRecord): ReviewItem[] {
  if (!record.own) return [];
  const certificate = record.certificate_uuid;
  if (record.refusal) return [{ kind: 'not-taken', certificate, record }];
  const reason = findLaterRefusal(record);
  return reason ? [{ kind: 'refused-later', certificate, record, reason }] : [];
}
