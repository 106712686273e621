import type { FullSession } from '../../api/walk-in-requests';
import { recordCancellation, recordWalkIn, uploadWalkIns, type WalkInDetails } from '../../scans/walk-ins';
import { openDatabase, runWithDatabase, type StoredCertificate } from '../../storage/database';
import type { SessionContext } from './session-context';
import type { TicketLookup } from './ticket-lookup';
import { httpTimeoutMs, withTimeout } from './timeouts';

/** Adds attendees at the door, and takes them back. */
export class WalkInDesk {
  /** The session that the last walk-in overbooked, or null. */
  fullSession: FullSession | null = null;
  /** The walk-ins that were added since the page was opened, by certificate. */
  private readonly addedWalkIns = new Map<string, WalkInDetails>();

  constructor(
    private readonly session: SessionContext,
    private readonly tickets: TicketLookup,
  ) {}

  /** Adds an attendee at the door. If the API cannot issue the ticket at once, a later sync requests it again. */
  async add(details: WalkInDetails): Promise<StoredCertificate> {
    const db = await openDatabase();
    const certificate = await recordWalkIn(db, this.session.reader, details);
    this.addedWalkIns.set(details.certificate, details);
    // The walk-in is stored. An error from here on must not make the operator add the attendee again.
    try {
      if (!this.session.isApiDown) await withTimeout(httpTimeoutMs, this.issueWalkIns());
      return (await this.tickets.findCertificate(certificate.certificate)) ?? certificate;
    } catch (error) {
      console.warn(error);
      return certificate;
    }
  }

  /** Returns the walk-in that a scan checked in, if this page added it or has yet to upload it. */
  async findByScan(event: string): Promise<WalkInDetails | undefined> {
    const db = await openDatabase();
    const scan = await db.get('pointage', event);
    if (scan?.decision !== 'admitted' || scan.returning) return undefined;
    return this.addedWalkIns.get(scan.certificate_uuid) ?? db.get('walkIns', scan.certificate_uuid);
  }

  async cancel(details: WalkInDetails): Promise<void> {
    await runWithDatabase((db) => recordCancellation(db, { ...details, reader: this.session.reader.uuid }));
    this.session.syncLoop.requestSync();
    this.session.notifyDatabaseChanged();
  }

  /** An answer that comes too late for the check-in still warns of a full session. */
  private async issueWalkIns(): Promise<void> {
    const reply = await uploadWalkIns(await openDatabase(), this.session.reader.uuid);
    this.fullSession = reply.kind === 'ok' ? reply.value : null;
    this.session.onChange();
  }
}
