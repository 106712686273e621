/**
 * Computes the roll from everything on this device: the snapshot, and the tickets and scans stored since,
 * including those of linked phones. It works in short steps, and takes none while a scan is being answered.
 */
import { fold } from '../../admission/fold';
import {
  createRollRule,
  findLastSeen,
  getSurnameKey,
  toStay,
  type RollState,
  type Stay,
} from '../../admission/roll';
import type { Ticket } from '../../admission/rules';
import { readHolder } from '../../certificates/ticket-holder';
import { yieldThread, yieldToScans } from '../../common/scan-priority';
import { toAdmissionEvents } from '../../scans/records';
import { mergeHistories } from '../../scans/visits';
import { parseTicketLine } from '../../snapshot/format';
import type { Snapshot } from '../../snapshot/snapshot';
import { loadSnapshot } from '../../snapshot/storage';
import { mergeWithSnapshot, readStoredCertificates } from '../../storage/certificates';
import type {
  ActorsDb,
  SnapshotPage,
  StoredCertificate,
  StoredReader,
  TallyRecord,
} from '../../storage/database';
import { DetailCollector, isSameDetail, listDetails, type Detail } from './roll-details';

/** Selects the attendees to list. The counts cover every state and ticket type. */
export interface RollQuery {
  readonly state: RollState;
  /** A ticket type, an empty string for the tickets without one, or null for all. */
  readonly type: string | null;
  /** A shown detail that the listed and counted attendees must have. */
  readonly detail?: Detail | undefined;
  readonly limit: number;
  /** Whether to only count the tickets without a name. A phone that stores no names has mostly such tickets. */
  readonly omitsUnnamed?: boolean;
  /** The UUIDs of the rows on the screen. They stay listed, in this order, whatever their state has become. */
  readonly kept?: readonly string[];
}

export type RollCounts = Record<RollState, number>;

export const createCounts = (): RollCounts => ({ present: 0, 'not-checked-out': 0, missing: 0, away: 0 });

export interface Roll {
  /** The key for the tickets without a type is an empty string. */
  readonly countsByType: ReadonlyMap<string, RollCounts>;
  /** The counts without any filter. */
  readonly totals: RollCounts;
  /** The details by which the roll can be narrowed. */
  readonly details: readonly Detail[];
  /** The UUIDs of the kept tickets, and then of the first others that match the query, by surname. */
  readonly certificates: readonly string[];
  /** The lines of those tickets that are still on the roll. */
  readonly lines: ReadonlyMap<string, RollLine>;
  /** Whether the limit has left out tickets that match the query. */
  readonly hasMore: boolean;
  /** How many tickets match the query, but are left out by `omitsUnnamed`. */
  readonly unnamedCount: number;
}

export interface RollLine {
  readonly state: RollState;
  /** The stay with the attendee's last passage in any zone. */
  readonly lastSeen: Stay | undefined;
}

type Stays = readonly Stay[];

/** What the roll needs of a ticket. It depends neither on the rules nor on the time, so it can be cached. */
interface RollEntry extends Ticket {
  readonly certificate: string;
  readonly sortKey: string;
  readonly details: readonly Detail[];
  readonly replacedBy: string | undefined;
  /** According to the snapshot. Null if that has no events of the ticket. */
  readonly stays: Stays | null;
}

/** A scan that arrives during a step waits for about this long. */
const timeSliceMs = 6;
const itemsPerClockCheck = 16;
const recordsPerRead = 100;
/** Sorts after every name. */
const unnamedKey = '\uffff';

/** Parsing is most of the work, so it is done once. An erasure replaces the page, which drops its entries. */
const entriesByPage = new WeakMap<SnapshotPage, readonly RollEntry[]>();

/** Returns the roll of the reader's zone. Rejects once `signal` is aborted. */
export async function loadRoll(
  db: ActorsDb,
  reader: StoredReader,
  now: number,
  query: RollQuery,
  signal: AbortSignal,
): Promise<Roll> {
  const steps = new Steps(signal);
  await steps.pause();
  const snapshot = await loadSnapshot(db, reader);
  // The first parse can take seconds, so read the stores after it, to include the scans made meanwhile.
  const pages = await parsePages(reader, snapshot, steps);
  const changed = await readChangedEntries(db, reader, snapshot, steps);
  const recordsByCertificate = await readRecords(db, reader, steps);
  const getState = createRollRule(reader.rules, reader.zone, now);
  const builder = new RollBuilder(query);

  for (const entries of pages) {
    await steps.forEach(entries, (entry) => {
      if (!changed.has(entry.certificate)) add(entry);
    });
  }
  await steps.forEach(changed.values(), add);
  return builder.build();

  function add(entry: RollEntry): void {
    const stays = isReplaced(entry) ? [] : (getStays(entry) ?? []);
    const state = getState(entry, stays);
    if (state) builder.add(entry, { state, lastSeen: findLastSeen(stays) });
  }

  function getStays({ certificate, stays }: RollEntry): Stays | null {
    const stored = recordsByCertificate.get(certificate);
    if (!stored) return stays;
    return computeStays(reader, stays ? mergeHistories(snapshot.findHistory(certificate), stored) : stored);
  }

  function isReplaced({ replacedBy }: RollEntry): boolean {
    if (!replacedBy) return false;
    return changed.has(replacedBy) || snapshot.findCertificate(replacedBy) !== undefined;
  }
}

async function parsePages(
  reader: StoredReader,
  snapshot: Snapshot,
  steps: Steps,
): Promise<(readonly RollEntry[])[]> {
  for (const page of snapshot.pages) {
    if (entriesByPage.has(page)) continue;
    const entries: RollEntry[] = [];
    const lines = page.tickets.split('\n').filter(Boolean);
    await steps.forEach(lines, (line) => entries.push(parseLine(reader, snapshot, line)));
    entriesByPage.set(page, entries);
  }
  return snapshot.pages.map((page) => entriesByPage.get(page)!);
}

function parseLine(reader: StoredReader, { header }: Snapshot, line: string): RollEntry {
  const { certificate, state, replacedBy, records } = parseTicketLine(line, header!, reader.campaign.slug);
  return createEntry(certificate, state, replacedBy, computeStays(reader, records));
}

async function readChangedEntries(
  db: ActorsDb,
  reader: StoredReader,
  snapshot: Snapshot,
  steps: Steps,
): Promise<Map<string, RollEntry>> {
  const entries = new Map<string, RollEntry>();
  for await (const batch of readStoredCertificates(db)) {
    await steps.forEach(batch, (stored) => {
      const { certificate, campaign } = stored;
      if (campaign !== reader.campaign.slug) return;
      const ticket = mergeWithSnapshot(snapshot, certificate, stored) ?? stored;
      const stays = computeStays(reader, snapshot.findHistory(certificate).records);
      entries.set(certificate, createEntry(certificate, ticket, ticket.aliases?.replacedBy, stays));
    });
  }
  return entries;
}

/** Reads the stored events by certificate. Each read is a transaction of its own, because a scan must wait for it. */
async function readRecords(
  db: ActorsDb,
  reader: StoredReader,
  steps: Steps,
): Promise<Map<string, TallyRecord[]>> {
  const byCertificate = new Map<string, TallyRecord[]>();
  let range: IDBKeyRange | null = null;
  while (true) {
    await steps.pause();
    const batch: TallyRecord[] = await db.getAll('pointage', range, recordsPerRead);
    for (const record of batch.filter(({ campaign }) => campaign === reader.campaign.slug)) {
      const records = byCertificate.get(record.certificate_uuid);
      if (records) records.push(record);
      else byCertificate.set(record.certificate_uuid, [record]);
    }
    const last = batch[recordsPerRead - 1];
    if (!last) return byCertificate;
    range = IDBKeyRange.lowerBound(last.event_uuid, true);
  }
}

function computeStays(reader: StoredReader, records: readonly TallyRecord[]): Stays | null {
  if (records.length === 0) return null;
  const { visits } = fold(toAdmissionEvents(reader, records));
  return [...visits].map(([zone, visit]) => toStay(zone, visit));
}

function createEntry(
  certificate: string,
  ticket: Ticket & Pick<StoredCertificate, 'data' | 'details'>,
  replacedBy: string | undefined,
  stays: Stays | null,
): RollEntry {
  const { type = null, revoked, blocked = false, sessionId, validityStart, validityEnd } = ticket;
  const sortKey = getSurnameKey(readHolder(ticket.data).name) || unnamedKey;
  return {
    certificate,
    sortKey,
    details: listDetails(ticket),
    replacedBy,
    stays,
    type,
    revoked,
    blocked,
    extraEntries: ticket.extraEntries ?? 0,
    sessionId,
    anySession: ticket.anySession,
    validityStart,
    validityEnd,
  };
}

/** Divides work into time slices, between which scans go first. */
class Steps {
  private sliceStart = 0;
  private itemCount = 0;

  constructor(private readonly signal: AbortSignal) {}

  async forEach<T>(items: Iterable<T>, visit: (item: T) => unknown): Promise<void> {
    for (const item of items) {
      visit(item);
      this.itemCount++;
      if (this.itemCount % itemsPerClockCheck !== 0) continue;
      if (performance.now() - this.sliceStart >= timeSliceMs) await this.pause();
    }
  }

  async pause(): Promise<void> {
    await yieldThread();
    await yieldToScans();
    this.signal.throwIfAborted();
    this.sliceStart = performance.now();
  }
}

/** Counts all attendees, but keeps only the first ones, because a sort of all of them could not be interrupted. */
class RollBuilder {
  private readonly countsByType = new Map<string, RollCounts>();
  private readonly totals = createCounts();
  private readonly details = new DetailCollector();
  private readonly kept: ReadonlySet<string>;
  private readonly keptLines = new Map<string, RollLine>();
  private listed: { readonly entry: RollEntry; readonly line: RollLine }[] = [];
  private matchCount = 0;
  private unnamedCount = 0;
  /** An entry that sorts after this one cannot be among the first. */
  private cutOff: RollEntry | undefined;

  constructor(private readonly query: RollQuery) {
    this.kept = new Set(query.kept);
  }

  add(entry: RollEntry, line: RollLine): void {
    const { query, cutOff } = this;
    const { detail } = query;
    const isKept = this.kept.has(entry.certificate);
    if (isKept) this.keptLines.set(entry.certificate, line);
    this.totals[line.state]++;
    // A filter by a detail that only some tickets have here would hide people without counting them.
    if (!query.omitsUnnamed) this.details.add(entry.details);
    if (detail && !entry.details.some((own) => isSameDetail(own, detail))) return;

    const type = entry.type ?? '';
    const counts = this.countsByType.get(type) ?? createCounts();
    counts[line.state]++;
    this.countsByType.set(type, counts);

    if (isKept || line.state !== query.state || (query.type !== null && query.type !== type)) return;
    if (query.omitsUnnamed && entry.sortKey === unnamedKey) {
      this.unnamedCount++;
      return;
    }
    this.matchCount++;
    if (cutOff && compare(entry, cutOff) > 0) return;
    this.listed.push({ entry, line });
    if (this.listed.length >= 2 * query.limit) this.trim();
  }

  build(): Roll {
    this.trim();
    const added = this.listed.slice(0, Math.max(0, this.query.limit - this.kept.size));
    return {
      countsByType: this.countsByType,
      totals: this.totals,
      details: this.details.list(),
      certificates: [...this.kept, ...added.map(({ entry }) => entry.certificate)],
      lines: new Map([
        ...this.keptLines,
        ...added.map(({ entry, line }) => [entry.certificate, line] as const),
      ]),
      hasMore: this.matchCount > added.length,
      unnamedCount: this.unnamedCount,
    };
  }

  private trim(): void {
    this.listed = this.listed.sort((a, b) => compare(a.entry, b.entry)).slice(0, this.query.limit);
    this.cutOff = this.listed[this.query.limit - 1]?.entry;
  }
}

function compare(a: RollEntry, b: RollEntry): number {
  if (a.sortKey === b.sortKey) return a.certificate < b.certificate ? -1 : 1;
  return a.sortKey < b.sortKey ? -1 : 1;
}
