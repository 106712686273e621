import { isRefusal, type Answer } from '../admission/answers';
import { parseAnswer, parseOverride, parseTerms } from '../admission/parsing';
import { computeTerms } from '../admission/terms';
import type { FormerZone, StoredReader, TallyRecord } from '../storage/database';
import type { JsonObject } from '../common/json';
import { isScan } from '../scans/records';

/**
 * A peer credential (`pass` on the wire): the API's signed statement that a phone acts as one of this
 * campaign's readers. Times are Unix seconds (API clock).
 */
export interface PeerCredential {
  readonly phone: string;
  /** The reader's public ID. */
  readonly reader: string;
  readonly name: string;
  readonly key: string;
  readonly issued: number;
  readonly expires: number;
  readonly direction: StoredReader['direction'];
  readonly zone: string;
  /** All zones of the reader. Read them with `listZones`. */
  readonly zones?: readonly string[] | undefined;
  /** Whether the reader may override refusals. */
  readonly supervisor: boolean;
  /** When the reader was created. A scan with an earlier timestamp gets this time instead. */
  readonly notBefore?: number | null;
}

/** Reads the zones of a pass or a reader. One without a list has only its default zone. */
export const listZones = ({ zone, zones }: Pick<PeerCredential, 'zone' | 'zones'>): readonly string[] =>
  zones ?? [zone];

/** The place of a scan in the sequence of its phone. */
interface ScanPosition {
  readonly phone: string;
  readonly number: number;
  /** The time of the same phone's previous scan, in Unix seconds. */
  readonly after: number;
}

/** The fields of a scan that are sent to other phones. `toPeerRecord` validates the last four. */
export interface SharedScan extends ScanPosition {
  readonly event: string;
  readonly certificate: string;
  readonly timestamp: number;
  readonly type: string;
  readonly related?: string | undefined;
  /** True if the API had not confirmed the scan when the phone signed it. */
  readonly offline: boolean;
  readonly answer?: unknown;
  readonly zone?: unknown;
  readonly override?: unknown;
  readonly terms?: unknown;
}

/** The maximum length of a signed scan's JSON text. Peers reject longer texts, so it is part of the protocol. */
export const maxScanTextLength = 500;

export function createSharedScan(record: TallyRecord, position: ScanPosition): SharedScan {
  const scan: SharedScan = {
    ...position,
    event: record.event_uuid,
    certificate: record.certificate_uuid,
    timestamp: record.time,
    type: record.type,
    related: record.related,
    offline: record.sent === 0,
    answer: record.decision,
    zone: record.zone,
    override: record.override,
  };
  if (!record.terms) return scan;
  const terms = Object.fromEntries(Object.entries(record.terms).filter(([, value]) => value !== null));
  // If the terms do not fit, the receiver computes them from its own rules.
  const fits = JSON.stringify({ kind: 'scan', ...scan, terms }).length <= maxScanTextLength;
  return fits ? { ...scan, terms } : scan;
}

const isUuid = (value: unknown): boolean =>
  typeof value === 'string' && /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(value);

export function parseSharedScan(payload: JsonObject): SharedScan | null {
  const { number, after, event, certificate, timestamp, type, related, offline } = payload;
  const isValid =
    Number.isSafeInteger(number) &&
    [after, timestamp].every((time) => typeof time === 'number' && time >= 0) &&
    [event, certificate].every(isUuid) &&
    typeof offline === 'boolean' &&
    (type === 'undo' || type === 'resolve'
      ? isUuid(related)
      : (type === 'seen' || type === 'exit') && related === undefined);
  return isValid ? (payload as JsonObject & SharedScan) : null;
}

interface Sender {
  readonly pass: PeerCredential;
  readonly formerZone?: FormerZone | undefined;
}

/**
 * Converts a peer's scan to a record. Returns null if its answer is invalid, or if the peer's pass does not allow
 * its direction or zone.
 * @param now The time of reception. A scan cannot be dated later.
 */
export function toPeerRecord(
  scan: SharedScan,
  sender: Sender,
  reader: StoredReader,
  now: number,
): TallyRecord | null {
  const { pass } = sender;
  const time = Math.min(Math.max(scan.timestamp, pass.notBefore ?? 0), now);
  const record: TallyRecord = {
    event_uuid: scan.event,
    certificate_uuid: scan.certificate,
    sent: 1,
    timestamp: time,
    time,
    offline: scan.offline,
    awaited: scan.offline,
    reader: pass.reader,
    reader_name: pass.name,
    campaign: reader.campaign.slug,
    type: scan.type,
    own: false,
    related: scan.related,
  };
  if (!isScan(scan)) return record;

  const zone = findAllowedZone(scan, sender, time);
  const decision = parseAnswer(scan.answer);
  if (zone === undefined || !allowsDirection(pass, scan.type) || !isValidAnswer(scan.type, decision))
    return null;
  if (scan.type === 'exit') return { ...record, zone, decision };
  return {
    ...record,
    zone,
    decision,
    override: pass.supervisor ? parseOverride(scan.override) : undefined,
    terms: parseTerms(scan.terms) ?? estimateTerms(reader, zone, time),
  };
}

/** Returns whether the API accepts the answer for this type of scan. */
function isValidAnswer(type: string, answer: Answer | undefined): boolean {
  if (answer === 'ask' || answer === 'unconfirmed') return true;
  if (type === 'exit') return answer === 'left' || answer === 'absent';
  return answer === 'admitted' || isRefusal(answer);
}

function findAllowedZone(scan: SharedScan, { pass, formerZone }: Sender, time: number): string | undefined {
  const zones = [...listZones(pass)];
  if (formerZone && time < formerZone.until) zones.push(...listZones(formerZone));
  return zones.find((zone) => zone === scan.zone);
}

const allowsDirection = ({ direction }: PeerCredential, type: string): boolean =>
  type === 'exit' ? direction !== 'entry' : direction !== 'exit';

/** Computes terms from this phone's rules. Any objection to the ticket arrives later, with the API's row. */
function estimateTerms(reader: StoredReader, zone: string, time: number) {
  const anyTicket = { revoked: false, validityStart: null, validityEnd: null };
  return { ...computeTerms(reader.rules, anyTicket, { zone, time }), objection: null };
}
