/**
 * The client of `/pointage/` and the readers' hub. Their responses also have Passerelle's `outcome` for each event.
 * Only this file reads it, for the few facts that an answer does not give.
 */
import type { Answer, OverridableRefusal } from '../admission/answers';
import { parseAnswer, parseOverride, parseRules, parseTerms } from '../admission/parsing';
import { mainZone } from '../admission/rules';
import type { Terms } from '../admission/terms';
import { getClockOrigin } from '../../shared/browser/clock-jumps';
import type { SigningKey } from '../certificates/certificate';
import type {
  FirstScan,
  PendingWalkIn,
  Signed,
  StoredCertificate,
  StoredReader,
  TallyRecord,
} from '../storage/database';
import {
  asNumberOrNull,
  asObjectList,
  asString,
  asStringList,
  isJsonObject,
  parseMap,
  parseUnixSeconds,
  type JsonObject,
} from '../common/json';

/** With this protocol version, the API sends answers, terms and the whole scan log of all zones. */
export const protocolVersion = 2;

/** The result of an API request. Error responses and network failures are returned as values, not thrown. */
export type ApiReply<T> = { readonly kind: 'ok'; readonly value: T } | ApiFailure;
export type ApiFailure =
  | { readonly kind: 'refused'; readonly status: number; readonly code: string; readonly description: string }
  /** The request failed with a network error. */
  | { readonly kind: 'offline' }
  /** The request may have been processed, but there was no usable response. */
  | { readonly kind: 'unknown'; readonly retryAfterSeconds: number | null; readonly isRateLimited?: true };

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

interface Counts {
  readonly inside: number;
  readonly entries: number;
  readonly exits: number;
  /** The capacity, or null if there is no limit. */
  readonly limit: number | null;
}

export interface ZoneCounters extends Counts {
  /** At the time `at` (Unix seconds), `count` of the attendees inside are checked out automatically. */
  readonly checkOuts: readonly { readonly at: number; readonly count: number }[];
}

/** The occupancy counters, as computed by the API. The top-level counts are those of the main zone. */
export interface Counters extends Counts {
  readonly gates: readonly { readonly gate: string; readonly entries: number; readonly exits: number }[];
  readonly zones: ReadonlyMap<string, ZoneCounters>;
}

/** When a reader was last online. `contact` is that time, in Unix seconds (API clock). */
export interface ReaderLastSeen {
  readonly reader: string;
  readonly name: string;
  readonly contact: number;
}

/** A certificate as the API returns it: its version, type, status, validity dates and data. */
export type CertificateRecord = Omit<StoredCertificate, 'campaign'>;

export interface CertificatePage {
  readonly cursor: string;
  readonly more: boolean;
  readonly certificates: readonly CertificateRecord[];
}

/** The API's decision on a walk-in. `outcome` is `issued`, `rejected` (with an error code) or `unconfirmed`. */
export interface WalkInOutcome {
  readonly outcome: string;
  readonly code: string;
}

/** A session that walk-ins have overbooked. `awaited` counts the places of people who have not come. */
export interface FullSession {
  readonly places: number;
  readonly taken: number;
  readonly awaited: number;
}

interface IssuedWalkIns {
  /** The outcomes by certificate UUID. */
  readonly outcomes: ReadonlyMap<string, WalkInOutcome>;
  readonly fullSession: FullSession | null;
}

export interface SyncOptions {
  /** The maximum number of log events in the response. */
  readonly limit: number;
  /**
   * Tells the API that more scans will follow. They may be older than the scans in this request, and the API
   * should not treat them as late.
   */
  readonly more: boolean;
  /** The number of unsent scans that are not in this request. It is shown to staff. */
  readonly unsent?: number;
  /** The receipt of an earlier response, or an empty text to request the first one. */
  readonly receipt?: string;
  readonly timeoutMs?: number | undefined;
}

/** A connection offer or answer that the API forwards from one phone to another. */
export interface PeerSignal {
  /** The ID of the other phone: the recipient in a request, or the sender in a response. */
  readonly phone: string;
  /** The sender's WebRTC connection details, as a formatted `LinkCode`. */
  readonly code: string;
  /** In an answer, the `code` of the offer being answered. It is not set in an offer. */
  readonly answers?: string | null | undefined;
  /** The public ID of the sender's reader. Set only in responses. */
  readonly reader?: string | null;
}

/** The response to `POST /pointage/peers`, which phones poll to set up direct links to each other. */
export interface PeersResponse {
  /** The credential with which this phone authenticates to other phones. */
  readonly pass: Signed;
  /** The public key that verifies the API's signature on passes and revocation lists. */
  readonly passKey: string;
  readonly revocations: Signed;
  /** The IDs of the phones that this phone may connect to, best candidates first. */
  readonly phones: readonly string[];
  /** The connection offers and answers that other phones have sent to this phone. */
  readonly calls: readonly PeerSignal[];
}

const defaultTimeoutMs = 15_000;
/** The timeout for requests that an operator is waiting for. */
const interactiveTimeoutMs = 5_000;
/** After this long without a response, the page says so. */
export const silenceMs = 3_000;

let overdueCount = 0;

/** Returns whether a request has been waiting for its response for longer than `silenceMs`. */
export const isResponseOverdue = (): boolean => overdueCount > 0;

/** Returns whether the API rejected the scanner's link. Such a reply says nothing about what was asked. */
export const isLinkRejection = (reply: ApiFailure): boolean =>
  reply.kind === 'refused' && /^(reader|campaign)_/.test(reply.code);

export async function fetchReaderConfiguration(reader: string): Promise<ApiReply<StoredReader>> {
  const sentAt = Date.now() / 1000;
  return request(`/pointage/configuration?uuid=${reader}`, (body) => {
    const duration = Date.now() / 1000 - sentAt;
    // The timeout does not run while the phone sleeps. Half of the sleep would count as an error of its clock.
    if (duration < 0 || duration * 1000 > defaultTimeoutMs) return null;
    return parseReaderConfiguration(body, sentAt + duration / 2);
  });
}

export const fetchReadersLastSeen = (reader: string): Promise<ApiReply<ReaderLastSeen[]>> =>
  request(`/pointage/readers?uuid=${reader}`, parseReadersLastSeen);

export const fetchCertificates = (
  reader: string,
  cursor: string | undefined,
): Promise<ApiReply<CertificatePage>> =>
  request(
    `/pointage/certificates?${new URLSearchParams({ uuid: reader, ...(cursor === undefined ? {} : { cursor }) })}`,
    parseCertificatePage,
  );

export const fetchCertificateByShortCode = (
  reader: string,
  code: string,
): Promise<ApiReply<CertificateRecord>> =>
  request(`/pointage/code/${code}?uuid=${reader}`, parseCertificate, silenceMs);

/** Looks up another shop's barcode. It is sent in the body, because it is a secret and URLs are logged. */
export const fetchCertificateByBarcode = (
  reader: string,
  lookup: { readonly barcode: string; readonly immediate: boolean },
  timeoutMs: number,
): Promise<ApiReply<CertificateRecord>> =>
  request(`/pointage/barcode?uuid=${reader}`, parseCertificate, timeoutMs, createJsonPost(lookup));

/** Downloads the current data of a ticket. The text of its QR code proves that it was presented. */
export const fetchCertificateByQrCode = (
  reader: string,
  text: string,
): Promise<ApiReply<CertificateRecord>> =>
  request(`/pointage/qr-code?uuid=${reader}`, parseCertificate, silenceMs, createJsonPost({ text }));

export interface FoundCertificates {
  readonly certificates: readonly CertificateRecord[];
  /** Whether more certificates match than are listed. */
  readonly more: boolean;
  /** The UUIDs of the walk-ins of earlier visits, if this reader may renew their tickets. */
  readonly renewable?: readonly unknown[];
}

/** Finds certificates by name, or by a whole email address or ticket number. */
export const searchCertificates = (reader: string, search: string): Promise<ApiReply<FoundCertificates>> =>
  request(
    `/pointage/search?uuid=${reader}`,
    parseSearchResult,
    interactiveTimeoutMs,
    createJsonPost({ search }),
  );

export const postWalkIns = (
  reader: string,
  pending: readonly PendingWalkIn[],
  timeoutMs?: number,
): Promise<ApiReply<IssuedWalkIns>> => {
  const walkIns = pending.map(
    ({ certificate, firstName, surname, email, type, sessionId, timestamp, cancelled }) => ({
      certificate,
      firstName,
      surname,
      email: email || undefined,
      type: type || undefined,
      sessionId,
      timestamp,
      cancelled,
    }),
  );
  return request(
    `/pointage/walk-ins?uuid=${reader}`,
    parseIssuedWalkIns,
    timeoutMs,
    createJsonPost({ walkIns, now: Date.now() / 1000 }),
  );
};

/** Makes a returning walk-in's ticket valid for this visit. Repeating the request changes nothing. */
export const postWalkInRenewal = (reader: string, certificate: string): Promise<ApiReply<IssuedWalkIns>> =>
  request(
    `/pointage/walk-ins/renew?uuid=${reader}`,
    parseIssuedWalkIns,
    interactiveTimeoutMs,
    createJsonPost({ certificate }),
  );

function parseIssuedWalkIns(data: unknown): IssuedWalkIns | null {
  if (!isJsonObject(data)) return null;
  const outcomes = parseMap(data.outcomes, ({ outcome, code }) => ({
    outcome: asString(outcome),
    code: asString(code),
  }));
  return {
    outcomes,
    fullSession: isJsonObject(data.fullSession) ? parseFullSession(data.fullSession) : null,
  };
}

const parseFullSession = ({ places, taken, awaited }: JsonObject): FullSession => ({
  places: asNumberOrNull(places) ?? 0,
  taken: asNumberOrNull(taken) ?? 0,
  awaited: asNumberOrNull(awaited) ?? 0,
});

/** Asks for a badge at the reader's print terminal. Repeating a request ID prints nothing more. */
export const postBadge = (reader: string, certificate: string, requestId: string): Promise<ApiReply<true>> =>
  request(
    `/pointage/badge?uuid=${reader}`,
    (data) => (isJsonObject(data) ? true : null),
    defaultTimeoutMs,
    createJsonPost({ certificate, requestId }),
  );

/** @param scanned The SHA-256 hash of the scanned text. A reader that may not search needs it, or its own check-in. */
export const fetchCertificateMetadata = (
  campaign: string,
  reader: string,
  certificate: string,
  scanned: string,
): Promise<ApiReply<Record<string, string>>> =>
  request(
    `/qrcode/${encodeURIComponent(campaign)}/read-metadata/${reader}?certificate=${certificate}&scanned=${scanned}`,
    parseStringMap,
    interactiveTimeoutMs,
  );

/** Converts an own event to the form in which it is uploaded, over HTTP or the hub. */
export function toUploadedEvent(record: TallyRecord) {
  const { certificate_uuid, event_uuid, timestamp, type, related, zone, override, decision } = record;
  // A forged code has no certificate ID.
  const event = { certificate: certificate_uuid || undefined, event: event_uuid, timestamp, type, related };
  if (record.questionExpiresAt !== undefined) return { ...event, zone, override, answer: 'ask' };
  return { ...event, zone, override, answer: decision, offline: record.offline };
}

/** Uploads scans and fetches the events logged since the cursor. */
export async function postSync(
  reader: string,
  records: readonly TallyRecord[],
  since: string | undefined,
  { limit, more, unsent, receipt, timeoutMs }: SyncOptions,
): Promise<ApiReply<SyncResponse>> {
  const events = records.map(toUploadedEvent);
  // Undefined properties are omitted from the JSON.
  const body = {
    protocol: protocolVersion,
    events,
    since,
    now: Date.now() / 1000,
    limit,
    more: more || undefined,
    unsent,
    receipt,
  };
  const keepalive = events.length > 0 && events.length <= 50;
  return request(`/pointage/?uuid=${reader}`, parseSyncResponse, timeoutMs, {
    ...createJsonPost(body),
    keepalive,
  });
}

/** Uploads events that the API acknowledged in an earlier epoch. Only the response's replies are of use. */
export const postResentEvents = (
  reader: string,
  events: readonly object[],
  more: boolean,
): Promise<ApiReply<SyncResponse>> =>
  request(
    `/pointage/?uuid=${reader}`,
    parseSyncResponse,
    defaultTimeoutMs,
    createJsonPost({ protocol: protocolVersion, resent: true, events, more, limit: 1 }),
  );

/**
 * Renews this phone's pass and exchanges connection offers with other phones through the API.
 * @param key This phone's public key, for which the API issues the pass.
 */
export const postPeers = (
  reader: string,
  key: string,
  calls: readonly PeerSignal[],
): Promise<ApiReply<PeersResponse>> =>
  request(
    `/pointage/peers?uuid=${reader}`,
    (data) => (isJsonObject(data) && isJsonObject(data.pass) ? (data as JsonObject & PeersResponse) : null),
    defaultTimeoutMs,
    createJsonPost({ key, calls }),
  );

/**
 * Uploads scans on behalf of the phones that signed them. Returns the status of each validly signed scan, by
 * event ID.
 */
export const postRelay = (
  reader: string,
  passes: readonly Signed[],
  scans: readonly Signed[],
): Promise<ApiReply<Map<string, RelayStatus>>> =>
  request(
    `/pointage/relay?uuid=${reader}`,
    parseRelayStatuses,
    defaultTimeoutMs,
    createJsonPost({ passes, scans }),
  );

const createJsonPost = (body: object): RequestInit => ({
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(body),
});

function watchForSilence(response: Promise<Response>): Promise<Response> {
  let isOverdue = false;
  const timer = setTimeout(() => {
    isOverdue = true;
    overdueCount++;
  }, silenceMs);
  return response.finally(() => {
    clearTimeout(timer);
    if (isOverdue) overdueCount--;
  });
}

async function request<T>(
  url: string,
  parse: (data: unknown) => T | null,
  timeoutMs = defaultTimeoutMs,
  init: RequestInit = {},
): Promise<ApiReply<T>> {
  let response: Response;
  let body: unknown;
  try {
    response = await watchForSilence(
      fetch(url, { ...init, cache: 'no-store', signal: AbortSignal.timeout(timeoutMs) }),
    );
    body = await response.json().catch((error: unknown) => {
      // A body that is not JSON comes from a captive portal or proxy.
      if (error instanceof SyntaxError) return undefined;
      throw error;
    });
  } catch (error) {
    // Before version 124, Chrome reports a timeout as an AbortError.
    const timedOut = error instanceof DOMException && ['TimeoutError', 'AbortError'].includes(error.name);
    return timedOut ? { kind: 'unknown', retryAfterSeconds: null } : { kind: 'offline' };
  }
  const { ok, status, headers } = response;
  if (ok) {
    const value = parse(isJsonObject(body) && 'err' in body ? body.data : body);
    return value === null ? { kind: 'unknown', retryAfterSeconds: null } : { kind: 'ok', value };
  }
  if (status >= 400 && status < 500 && ![408, 425, 429].includes(status) && isJsonObject(body)) {
    const code = asString(body.err_class) || asString(body.code) || String(status);
    const description = asString(body.err_desc) || asString(body.detail) || asString(body.title);
    return { kind: 'refused', status, code, description };
  }
  const retryAfter = Number(headers.get('retry-after') ?? Number.NaN);
  const retryAfterSeconds = Number.isFinite(retryAfter) ? retryAfter : null;
  return { kind: 'unknown', retryAfterSeconds, ...(status === 429 && { isRateLimited: true }) };
}

/** Parses an object as a string map, converting numbers and booleans to strings. */
function parseStringMap(value: unknown): Record<string, string> | null {
  if (!isJsonObject(value)) return null;
  const pairs = Object.entries(value).filter(([, entry]) => entry !== null && typeof entry !== 'object');
  return Object.fromEntries(pairs.map(([key, entry]) => [key, String(entry)]));
}

/** Returns a cursor as an opaque string, or null if it is missing. */
const parseCursor = (value: unknown): string | null =>
  typeof value === 'number' ? String(value) : asString(value) || null;

function parseReaderConfiguration(body: unknown, deviceNow: number): StoredReader | null {
  if (!isJsonObject(body) || !isJsonObject(body.reader) || !isJsonObject(body.campaign)) return null;
  const { reader, campaign } = { reader: body.reader, campaign: body.campaign };
  const { direction } = reader;
  return {
    uuid: asString(reader.uuid),
    id: asString(reader.id),
    name: asString(reader.name),
    tally: reader.tally === true,
    direction: direction === 'exit' || direction === 'both' ? direction : 'entry',
    zone: asString(reader.zone) || mainZone,
    ...(Array.isArray(reader.zones) && { zones: asStringList(reader.zones) }),
    supervisor: reader.supervisor === true,
    rules: parseRules(body.rules),
    earlyUntil: parseUnixSeconds(campaign.earlyUntil) ?? undefined,
    holdsNames: reader.holdsNames === true,
    ...(reader.searchesOnline === true && { searchesOnline: true }),
    walkIns: reader.walkIns === true,
    printsBadges: reader.printsBadges === true,
    sendsTickets: body.sendsTickets === true,
    lookupKey: asString(body.lookupKey) || undefined,
    barcodes: isJsonObject(body.barcodes) ? { hasOnlineOnly: body.barcodes.hasOnlineOnly === true } : null,
    snapshotKind: asString(body.snapshotKind),
    dataGeneration: asNumber(body.dataGeneration),
    epoch: asString(body.epoch) || undefined,
    readableMetadata: asStringList(reader.readableMetadata),
    ...(Array.isArray(reader.shownDetails) && { shownDetails: asStringList(reader.shownDetails) }),
    validityStart: parseUnixSeconds(reader.validityStart),
    validityEnd: parseUnixSeconds(reader.validityEnd),
    linkEnd: parseLinkEnd(reader.linkEnd),
    campaign: { slug: asString(campaign.slug), name: asString(campaign.name) },
    keys: asObjectList(body.keys).filter(
      (key): key is JsonObject & SigningKey => typeof key.kid === 'string',
    ),
    clockOffset: (parseUnixSeconds(body.now) ?? deviceNow) - deviceNow,
    clockOrigin: getClockOrigin(),
    openedAt: deviceNow,
    configuredAt: parseUnixSeconds(body.now) ?? deviceNow,
  };
}

function parseLinkEnd(value: unknown): StoredReader['linkEnd'] {
  if (!isJsonObject(value)) return undefined;
  const at = parseUnixSeconds(value.at);
  return at === null ? undefined : { at, secondsAfterScan: asNumber(value.secondsAfterScan) };
}

function parseRelayStatuses(data: unknown): Map<string, RelayStatus> | null {
  const outcomes = isJsonObject(data) ? parseStringMap(data.outcomes) : null;
  if (!outcomes) return null;
  return new Map(Object.entries(outcomes).map(([event, outcome]) => [event, toRelayStatus(outcome)]));
}

function toRelayStatus(outcome: string): RelayStatus {
  if (outcome === 'reader_ended') return 'reader-ended';
  return outcome === 'unconfirmed' ? outcome : 'stored';
}

function parseReplyStatus({ outcome, answer, timestamp }: JsonObject): EventReply['status'] {
  if (outcome === 'unconfirmed') return outcome;
  const describesStoredEvent = answer !== undefined || timestamp !== undefined;
  return outcome === 'unknown' && !describesStoredEvent ? 'id-taken' : 'stored';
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

/** Parses the earlier entry of a duplicate scan. The hub and the HTTP API use different property names. */
function parseFirstScan(value: unknown): FirstScan | null {
  if (!isJsonObject(value)) return null;
  const time = parseUnixSeconds(value.timestamp ?? value.time);
  const readerName = asString(value.reader_name ?? value.readerName);
  return time === null
    ? null
    : { event: asString(value.event) || null, reader: asString(value.reader), readerName, time };
}

export const parseEvents = (value: unknown): LoggedEvent[] => asObjectList(value).flatMap(parseEvent);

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

function parseSyncResponse(value: unknown): SyncResponse | null {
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

const asNumber = (value: unknown): number => asNumberOrNull(value) ?? 0;

const parseCounts = (value: JsonObject): Counts => ({
  inside: asNumber(value.inside),
  entries: asNumber(value.entries),
  exits: asNumber(value.exits),
  limit: asNumberOrNull(value.limit),
});

const parseZoneCounters = (value: JsonObject): ZoneCounters => ({
  ...parseCounts(value),
  checkOuts: asObjectList(value.checkOuts).map(({ at, count }) => ({
    at: parseUnixSeconds(at) ?? Infinity,
    count: asNumber(count),
  })),
});

export function parseCounters(value: unknown): Counters | null {
  if (!isJsonObject(value) || typeof value.inside !== 'number') return null;
  return {
    ...parseCounts(value),
    zones: parseMap(value.zones, parseZoneCounters),
    gates: asObjectList(value.gates).map(({ gate, entries, exits }) => ({
      gate: asString(gate),
      entries: asNumber(entries),
      exits: asNumber(exits),
    })),
  };
}

const parseReadersLastSeen = (value: unknown): ReaderLastSeen[] | null =>
  isJsonObject(value) && Array.isArray(value.readers)
    ? asObjectList(value.readers).map((row) => ({
        reader: asString(row.reader),
        name: asString(row.reader_name),
        contact: parseUnixSeconds(row.contact) ?? 0,
      }))
    : null;

function parseCertificate(value: unknown): CertificateRecord | null {
  if (!isJsonObject(value) || !asString(value.certificate)) return null;
  return { certificate: asString(value.certificate), ...parseCertificateState(value) };
}

const parseSearchResult = (value: unknown): FoundCertificates | null =>
  isJsonObject(value) && Array.isArray(value.certificates)
    ? {
        certificates: value.certificates.flatMap((item) => parseCertificate(item) ?? []),
        more: value.more === true,
        renewable: Array.isArray(value.renewable) ? value.renewable : [],
      }
    : null;

function parseFeedEntry(value: JsonObject): CertificateRecord[] {
  const certificate = parseCertificate(value);
  if (!certificate) return [];
  const aliases = {
    revision: asNumber(value.revision),
    barcodes: asStringList(value.barcodes),
    replacedBy: asString(value.replacedBy) || undefined,
    booking: asString(value.booking) || undefined,
    signedUntil: parseUnixSeconds(value.signedUntil) ?? undefined,
    firstSignedUntil: parseUnixSeconds(value.firstSignedUntil) ?? undefined,
  };
  return [{ ...certificate, aliases }];
}

export function parseCertificateState(value: JsonObject): Omit<CertificateRecord, 'certificate'> {
  const version = parseUnixSeconds(value.version) ?? 0;
  const data = parseStringMap(value.data);
  const details = parseStringMap(value.details);
  return {
    type: asString(value.type) || null,
    revoked: value.revoked === true,
    blocked: value.blocked === true,
    ...(typeof value.extraEntries === 'number' && { extraEntries: value.extraEntries }),
    ...(typeof value.sessionId === 'string' && { sessionId: value.sessionId }),
    ...(value.anySession === true && { anySession: true }),
    note: asString(value.note) || null,
    version,
    revision: asNumber(value.revision),
    validityStart: parseUnixSeconds(value.validityStart ?? value.validity_start),
    validityEnd: parseUnixSeconds(value.validityEnd ?? value.validity_end),
    data,
    dataVersion: data ? version : 0,
    ...(details && { details }),
    ...(value.erased === true && { erased: true }),
  };
}

function parseCertificatePage(value: unknown): CertificatePage | null {
  if (!isJsonObject(value)) return null;
  const cursor = parseCursor(value.cursor);
  const certificates = asObjectList(value.certificates).flatMap(parseFeedEntry);
  return cursor === null ? null : { cursor, more: value.more === true, certificates };
}
