import type { PeerCredential } from '../../src/tallying/peers/shared-scans';
import { decide } from '../../src/tallying/admission/decide';
import { fold, getVisit, type AdmissionEvent } from '../../src/tallying/admission/fold';
import { parseAnswer, parseOverride, parseTerms } from '../../src/tallying/admission/parsing';
import { defaultRules, type Ticket } from '../../src/tallying/admission/rules';
import { computeTerms } from '../../src/tallying/admission/terms';
import type { Signed } from '../../src/tallying/storage/database';
import { writeSnapshot, type SnapshotTicket } from './snapshot';

export interface UploadedEvent {
  readonly certificate?: string | undefined;
  readonly event: string;
  readonly timestamp: number;
  readonly type: string;
  readonly related?: string | undefined;
  readonly zone?: string | undefined;
  readonly answer?: string | undefined;
  readonly override?: unknown;
}

export interface DoorEvent extends UploadedEvent {
  readonly reader: string;
  readonly reader_name: string;
  readonly received?: number;
  readonly terms?: unknown;
}

/** Stands for all outcomes of stored events, which the page does not tell apart. */
const storedOutcome = 'stored';

const validTicket: Ticket = { revoked: false, validityStart: null, validityEnd: null };

/** An in-memory fake of the scan API, with an ordered event log and cursors. */
export class Door {
  readonly log: DoorEvent[] = [];
  readonly feed: object[] = [];
  /** The tickets that differ from a valid ticket without a type. */
  readonly tickets = new Map<
    string,
    Partial<Ticket> & { version: number; revision: number; note?: string }
  >();
  /** The tickets of the snapshot, in addition to those that have been scanned. */
  readonly snapshotTickets: SnapshotTicket[] = [];
  /** The UUIDs of the issued walk-ins. */
  readonly walkIns: string[] = [];
  /** The outcome of every request for a walk-in. */
  walkInOutcome: { outcome: string; code?: string } = { outcome: 'issued' };
  rules = defaultRules;
  epoch: string | undefined;
  /** Answers "unconfirmed" instead of deciding. */
  undecided = false;
  private readonly readers = new Map<string, { name: string; id: string }>();
  private readonly byEvent = new Map<string, DoorEvent>();
  private readonly byCertificate = new Map<string | undefined, DoorEvent[]>();
  private indexed = 0;

  addReader(uuid: string, name: string, id = uuid): void {
    this.readers.set(uuid, { name, id });
  }

  sync(reader: string, events: readonly UploadedEvent[], since: string | undefined, limit: number): unknown {
    const outcomes = Object.fromEntries(events.map((event) => [event.event, this.receive(reader, event)]));
    const from = since === undefined ? 0 : Number.parseInt(since.slice(1), 36);
    const page = this.log.slice(from, from + limit);
    const cursor = `p${(from + page.length).toString(36)}`;
    return {
      timestamp: cursor,
      more: from + page.length < this.log.length,
      events: page,
      outcomes,
      epoch: this.epoch,
    };
  }

  createSnapshot(): string {
    this.updateIndexes();
    const scanned = [...this.byCertificate.keys()].filter((certificate) => certificate !== undefined);
    const all = [...scanned.map((certificate) => ({ certificate })), ...this.snapshotTickets];
    const tickets = new Map(all.map((ticket) => [ticket.certificate, ticket]));
    const events = this.log.map((row) => ({
      ...toAdmissionEvent(row),
      certificate: row.certificate ?? '',
      readerName: row.reader_name,
    }));
    const conflicts = scanned.filter(
      (certificate) => fold(this.byCertificate.get(certificate)!.map(toAdmissionEvent)).conflicts.length > 0,
    );
    const cursors = { logCursor: `p${this.log.length.toString(36)}`, feedCursor: 'p1' };
    return writeSnapshot([...tickets.values()], events, cursors, conflicts);
  }

  issueWalkIns(certificates: readonly string[]): Record<string, object> {
    if (this.walkInOutcome.outcome === 'issued') this.walkIns.push(...certificates);
    return Object.fromEntries(certificates.map((certificate) => [certificate, this.walkInOutcome]));
  }

  /**
   * Stores scans for the readers that made them, without verifying signatures, and returns the outcomes by event
   * ID. A phone discards a relayed scan that gets no outcome.
   */
  relay(signedPasses: readonly Signed[], signedScans: readonly Signed[]): Record<string, string> {
    const passes = signedPasses.map(({ text }) => JSON.parse(text) as PeerCredential);
    const outcomes: Record<string, string> = {};
    for (const { text } of signedScans) {
      const scan = JSON.parse(text) as UploadedEvent & { phone: string };
      const pass = passes.find(({ phone }) => phone === scan.phone);
      const reader = [...this.readers].find(([, { id }]) => id === pass?.reader)?.[0];
      if (!reader) continue;
      const { certificate, event, timestamp, type, related, zone, answer, override } = scan;
      const uploaded = { certificate, event, timestamp, type, related, zone, answer, override };
      outcomes[event] = this.receive(reader, uploaded).outcome;
    }
    return outcomes;
  }

  /** Stores an event unless it is known, and returns its entry of `outcomes`. */
  receive(reader: string, event: UploadedEvent): { readonly outcome: string; readonly ticket?: unknown } {
    if (this.undecided) return { outcome: 'unconfirmed' };
    this.updateIndexes();
    const row = this.byEvent.get(event.event) ?? this.append(reader, event);
    return { ...row, outcome: storedOutcome, ticket: this.tickets.get(row.certificate ?? '') };
  }

  private append(reader: string, uploaded: UploadedEvent): DoorEvent {
    const { name = '', id = reader } = this.readers.get(reader) ?? {};
    const ticket = { ...validTicket, ...this.tickets.get(uploaded.certificate ?? '') };
    const report = { ...uploaded, reader: id, reader_name: name };
    let event = toAdmissionEvent(report);
    if (event.answer === 'ask') {
      const state = fold((this.byCertificate.get(uploaded.certificate) ?? []).map(toAdmissionEvent));
      event = decide(this.rules, ticket, getVisit(state, event.zone), { ...event, time: Date.now() / 1000 });
    }
    const { answer, time: timestamp } = event;
    const terms = answer === 'admitted' ? computeTerms(this.rules, ticket, event) : undefined;
    const row = { ...report, answer, timestamp, terms, received: Date.now() / 1000 };
    this.log.push(row);
    return row;
  }

  /** Tests append to the log directly, so the indexes catch up before each lookup. */
  private updateIndexes(): void {
    for (const entry of this.log.slice(this.indexed)) {
      const earlier = this.byCertificate.get(entry.certificate) ?? [];
      this.byCertificate.set(entry.certificate, [...earlier, entry]);
      this.byEvent.set(entry.event, entry);
    }
    this.indexed = this.log.length;
  }
}

export const toAdmissionEvent = (row: DoorEvent): AdmissionEvent => ({
  id: row.event,
  type: row.type,
  reader: row.reader,
  zone: row.zone ?? 'main',
  time: row.timestamp,
  answer: parseAnswer(row.answer),
  override: parseOverride(row.override),
  related: row.related,
  terms: parseTerms(row.terms),
});
