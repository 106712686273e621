import { L } from '../../../shared/i18n';
import { openDatabase, type StoredCertificate } from '../../storage/database';
import { previewEntries, type EntryPreview } from '../../scans/scans';
import { readHolder } from '../../certificates/ticket-holder';
import { byId, setText } from '../../../shared/ui/dom';
import { createAttendeeRow } from './attendee-row';
import { findOthersInBooking, isAwaited, nameOthers } from './booking-lookup';
import type { ReaderSession } from '../session/reader-session';
import type { ScanResult } from '../evaluation/scan-result';
import type { ScanResultView } from '../result/scan-result-view';
import type { Sheets } from '../ui/sheets';
import { updateRows } from '../ui/ticket-rows';

/** The sheet opens under the finger, so the second half of a double tap must not check an attendee in. */
const doubleTapMs = 500;

const hasName = ({ data }: StoredCertificate): boolean => readHolder(data).name !== '';

/**
 * Offers to check in the other tickets of a scanned ticket's booking. Each is an ordinary scan with its own answer.
 * Checking in all of them stops at the first that is not admitted, so that its answer stays on the screen.
 */
export class BookingSheet {
  private readonly dialog = byId<HTMLDialogElement>('booking-dialog');
  private readonly allButton = byId<HTMLButtonElement>('booking-all');
  private scanned: StoredCertificate | null = null;
  /** The tickets' IDs in the order in which they were first shown. A row must not move when its name arrives. */
  private order: readonly string[] = [];
  private awaited: readonly StoredCertificate[] = [];
  /** The tickets that are being checked in. The first one is waiting for its answer. */
  private pending: readonly StoredCertificate[] = [];

  constructor(
    private readonly session: ReaderSession,
    private readonly sheets: Sheets,
    private readonly resultView: ScanResultView,
    private readonly scan: (certificate: StoredCertificate) => void,
  ) {
    this.allButton.addEventListener('click', () => this.checkIn(this.awaited));
    byId('booking-close').addEventListener('click', () => this.dialog.close());
    this.dialog.addEventListener('close', () => {
      if (!this.dialog.open) byId('booking-list').replaceChildren();
    });
  }

  /** Call it after each result has been painted. */
  async handleResult(result: ScanResult): Promise<void> {
    if (this.dialog.open && result.certificate?.aliases?.booking === this.scanned?.aliases?.booking)
      return this.continueAfter(result);
    this.sheets.close(this.dialog);
    // A copy of a ticket that was used at another door must not lead to the rest of the booking.
    const isAtThisDoor = result.tone === 'admitted' || (result.tone === 'duplicate' && result.first?.mine);
    // A full storage does not know who of the booking has come.
    if (isAtThisDoor && !result.isUnsaved && !this.resultView.isKioskMode)
      await this.offer(result, result.certificate);
  }

  /** Updates the open sheet, and closes it when all attendees are inside. */
  async refresh(): Promise<void> {
    const { scanned } = this;
    if (!this.dialog.open || !scanned) return;
    const others = await this.loadOthers(scanned);
    if (!this.dialog.open || scanned !== this.scanned) return;
    this.render(others);
    if (this.awaited.length === 0 && others.every(({ isInside }) => isInside)) this.sheets.close(this.dialog);
  }

  /** Starts no further check-ins. */
  stop(): void {
    this.pending = [];
  }

  private async offer(result: ScanResult, certificate: StoredCertificate): Promise<void> {
    // A QR code does not name its booking, so a ticket that is newer than the last sync must be downloaded first.
    const scanned = certificate.aliases
      ? certificate
      : await this.session.tickets.downloadNewTicket(certificate.certificate);
    if (scanned?.aliases?.booking === undefined) return;
    const others = await this.loadOthers(scanned);
    const count = this.selectAwaited(others).length;
    if (count > 0) this.resultView.offerBooking(result, count, () => this.open(scanned, others));
  }

  private open(scanned: StoredCertificate, others: readonly EntryPreview[]): void {
    this.scanned = scanned;
    this.pending = [];
    this.order = [];
    this.render(others);
    this.sheets.openDialog(this.dialog);
    // Do not focus a button. A stray Enter from a hand scanner must not admit a visitor.
    byId('booking-title').focus();
    this.dialog.classList.add('booking-opening');
    self.setTimeout(() => this.dialog.classList.remove('booking-opening'), doubleTapMs);
    if (!others.every(({ certificate }) => hasName(certificate))) void this.showNames().catch(console.warn);
  }

  private async showNames(): Promise<void> {
    const booking = this.scanned?.aliases?.booking;
    if (booking === undefined || this.session.isApiDown) return;
    await this.session.search.downloadNames(booking);
    await this.refresh();
  }

  private checkIn(tickets: readonly StoredCertificate[]): void {
    if (this.pending.length > 0 || !tickets[0]) return;
    this.pending = tickets;
    byId('booking-title').focus();
    this.scan(tickets[0]);
  }

  private async continueAfter({ tone, certificate }: ScanResult): Promise<void> {
    if (tone === 'note') return;
    const isOther = (ticket: StoredCertificate) => ticket.certificate !== certificate?.certificate;
    const [current] = this.pending;
    if (tone === 'admitted') this.pending = this.pending.filter(isOther);
    else if (current && !isOther(current)) this.stop();
    const [next] = this.pending;
    if (next && next !== current) this.scan(next);
    await this.refresh();
  }

  private async loadOthers(scanned: StoredCertificate): Promise<EntryPreview[]> {
    const db = await openDatabase();
    const { reader } = this.session;
    return previewEntries(db, reader, await findOthersInBooking(db, reader, scanned));
  }

  private selectAwaited(others: readonly EntryPreview[]): StoredCertificate[] {
    return others.filter((other) => isAwaited(other, this.session.now)).map(({ certificate }) => certificate);
  }

  private render(previews: readonly EntryPreview[]): void {
    const { reader, now, hasDeviceFault } = this.session;
    const context = { rules: reader.rules, zone: reader.zone, now, hasDeviceFault };
    const previewsById = new Map(previews.map((other) => [other.certificate.certificate, other]));
    this.order = [...new Set([...this.order, ...previewsById.keys()])];
    const others = this.order.flatMap((id) => previewsById.get(id) ?? []);
    const names = nameOthers(others.map(({ certificate }) => certificate));
    const rows = others.map((other, index) =>
      createAttendeeRow(other, 'entry', context, () => this.checkIn([other.certificate]), names[index]),
    );
    updateRows(byId('booking-list'), rows);
    this.awaited = this.selectAwaited(others);
    // Without names, the operator cannot tell whose ticket a row is.
    byId('booking-hint').hidden = this.awaited.every(hasName);
    this.allButton.hidden = this.awaited.length < 2;
    setText(this.allButton, L('Check in all ({count})', { count: this.awaited.length }));
  }
}
