/**
 * Converts between `TallyRecord` and the form that a scan has in `/pointage/` and on the readers' hub. The responses
 * also have Passerelle's `outcome` for each event. Only this file reads it, for the few facts that an answer does not
 * give.
 */
import { isRefusal, type Answer, type OverridableRefusal } from '../admission/answers';
import { parseAnswer, parseOverride, parseTerms } from '../admission/parsing';
import { mainZone } from '../admission/rules';
import type { Terms } from '../admission/terms';
import {
  asObjectList,
  asString,
  isJsonObject,
  parseUnixSeconds,
  parseStringMap,
  type JsonObject,
} from '../common/json';
import type { FirstScan, TallyRecord } from '../storage/database';
import { parseCertificateState, type CertificateRecord } from './certificate-format';
import { parseCounters, type Counters } from './counter-format';
import { parseCursor } from './request';

/** With this protocol version, the API sends answers, terms and the whole scan log of all zones. */
export const protocolVersion = 2;

/** The API's reply to one uploaded event. */
export interface EventReply {
  /**
   * - `stored`: the event is in the scan log.
   * - `unconfirmed`: the event may not have been stored, and must be uploaded again.
   * - `id-taken`: the event was not stored, because an event of another certificate has its ID.
   */
  readonly status: 'stored' | 'unconfirmed' | 'id-taken';
  /** For a duplicate, the earlier entry with the same certificate. */
  readonly first: FirstScan | null;
  /** Whether this is a re-entry after an exit. */
  readonly returning?: boolean;
  /** The stored answer. This and the following properties are set only for a stored event. */
  readonly answer?: Answer | undefined;
  readonly zone?: string | undefined;
  /** The stored time, in Unix seconds. */
  readonly time?: number | undefined;
  readonly terms?: Terms | undefined;
  readonly override?: readonly OverridableRefusal[] | undefined;
  /** The current state of the scanned certificate. */
  readonly ticket?: Omit<CertificateRecord, 'certificate'> | undefined;
}

/** What became of a relayed scan. `reader-ended` means that the reader which made it may no longer record scans. */
export type RelayStatus = 'stored' | 'unconfirmed' | 'reader-ended';

/** A scan event from the API's log of the campaign. */
export type LoggedEvent = Omit<TallyRecord, 'campaign'>;

/**
 * The response to a sync. `events` are new in the scan log. `replies` holds the API's reply to each
 * uploaded event, by its ID.
 */
export interface SyncResponse {
  readonly cursor: string;
  readonly more: boolean;
  /** Whether events are missing from this response because the API could not read the log. */
  readonly gap: boolean;
  readonly events: readonly LoggedEvent[];
  readonly replies: ReadonlyMap<string, EventReply>;
  readonly counters: Counters | null;
  /** See `EpochState`. */
  readonly epoch?: string | undefined;
  readonly receipt?: string | undefined;
}

/** The events that the hub has pushed. */
export interface PushedEvents {
  readonly events: readonly LoggedEvent[];
  /** Whether a sync is needed to get the remaining events. */
  readonly more: boolean;
}

/** Converts an own event to the form in which it is uploaded, over HTTP or the hub. */
export function toUploadedEvent(record: TallyRecord) {
  const { certificate_uuid, event_uuid, timestamp, type, related, zone, override, decision } = record;
  // A forged code has no certificate ID.
  const event = { certificate: certificate_uuid || undefined, event: event_uuid, timestamp, type, related };
  if (record.questionExpiresAt !== undefined) return { ...event, zone, override, answer: 'ask' };
  return { ...event, zone, override, answer: decision, offline: record.offline };
}

/** Converts an event to a fact: the time that the API stored, and the answer that the door showed. */
export function toResentEvent(record: TallyRecord) {
  const { certificate_uuid, event_uuid, time, related, zone, override, offline, decision: answer } = record;
  return {
    certificate: certificate_uuid || undefined,
    event: event_uuid,
    timestamp: time,
    type: isRefusal(answer) ? 'refused' : record.type,
    answer,
    related,
    zone,
    override,
    offline,
  };
}

export function parseSyncResponse(value: unknown): SyncResponse | null {
  if (!isJsonObject(value)) return null;
  const cursor = parseCursor(value.timestamp);
  if (cursor === null) return null;
  const replies = new Map<string, EventReply>();
  for (const [event, entry] of Object.entries(isJsonObject(value.outcomes) ? value.outcomes : {})) {
    const reply = parseEventReply(entry);
    if (reply) replies.set(event, reply);
  }
  const counters = parseCounters(value.counters);
  return {
    cursor,
    more: value.more === true,
    gap: value.gap === true,
    events: parseEvents(value.events),
    replies,
    counters,
    epoch: asString(value.epoch) || undefined,
    receipt: asString(value.receipt) || undefined,
  };
}

/** An unreadable message may have had events, so it asks for a sync. */
export function parsePushedEvents(message: unknown): PushedEvents {
  if (!isJsonObject(message)) return { events: [], more: true };
  return { events: parseEvents(message.events), more: message.more === true };
}

export function parseEventReply(value: unknown): EventReply | null {
  if (!isJsonObject(value) || !asString(value.outcome)) return null;
  return {
    status: parseReplyStatus(value),
    first: parseFirstScan(value.first),
    returning: value.returning === true,
    answer: parseAnswer(value.answer),
    zone: asString(value.zone) || undefined,
    time: parseUnixSeconds(value.timestamp) ?? undefined,
    terms: parseTerms(value.terms),
    override: parseOverride(value.override),
    ticket: isJsonObject(value.ticket) ? parseCertificateState(value.ticket) : undefined,
  };
}

function parseReplyStatus({ outcome, answer, timestamp }: JsonObject): EventReply['status'] {
  if (outcome === 'unconfirmed') return outcome;
  const describesStoredEvent = answer !== undefined || timestamp !== undefined;
  return outcome === 'unknown' && !describesStoredEvent ? 'id-taken' : 'stored';
}

/** Parses the earlier entry of a duplicate scan. The hub and the HTTP API use different property names. */
function parseFirstScan(value: unknown): FirstScan | null {
  if (!isJsonObject(value)) return null;
  const time = parseUnixSeconds(value.timestamp ?? value.time);
  const readerName = asString(value.reader_name ?? value.readerName);
  return time === null
    ? null
    : { event: asString(value.event) || null, reader: asString(value.reader), readerName, time };
}

const parseEvents = (value: unknown): LoggedEvent[] => asObjectList(value).flatMap(parseEvent);

function parseEvent(value: JsonObject): LoggedEvent[] {
  const { certificate, event } = value;
  const time = parseUnixSeconds(value.timestamp);
  if (!asString(certificate) || !asString(event) || time === null) return [];
  // A `reorder` event announces a conflict, which this page computes itself.
  if (value.type === 'reorder') return [];
  return [
    {
      event_uuid: asString(event),
      certificate_uuid: asString(certificate),
      sent: 1,
      timestamp: time,
      time,
      received: parseUnixSeconds(value.received) ?? undefined,
      offline: value.offline === true,
      reader: asString(value.reader),
      reader_name: asString(value.reader_name),
      type: asString(value.type) || 'seen',
      staff: value.staff === true,
      own: false,
      zone: asString(value.zone) || mainZone,
      decision: parseAnswer(value.answer),
      terms: parseTerms(value.terms),
      override: parseOverride(value.override),
      isTargetUnknown: (value.type === 'undo' && value.outcome === 'unknown') || undefined,
      related: asString(value.related) || undefined,
    },
  ];
}

export function parseRelayStatuses(data: unknown): Map<string, RelayStatus> | null {
  const outcomes = isJsonObject(data) ? parseStringMap(data.outcomes) : null;
  if (!outcomes) return null;
  return new Map(Object.entries(outcomes).map(([event, outcome]) => [event, toRelayStatus(outcome)]));
}

function toRelayStatus(outcome: string): RelayStatus {
  if (outcome === 'reader_ended') return 'reader-ended';
  return outcome === 'unconfirmed' ? outcome : 'stored';
}
