import { isolate, isolatePhoneNumbers, L, N, P } from '../../../shared/i18n';
import { getZoneFor } from '../../admission/rules';
import type { StoredCertificate, StoredReader } from '../../storage/database';
import { hasOutdatedData } from '../../storage/certificates';
import { readHolder } from '../../certificates/ticket-holder';
import { byId, create, setText, setIcon } from '../../../shared/ui/dom';
import { describeRelianceOnClock, explainFault } from './fault-texts';
import { isPermit, listLabelledFields } from './permit-ticket';
import {
  describeNextVisit,
  describeSession,
  describeUsage,
  explainDuplicate,
  explainRefusal,
  formatEventEnd,
  formatEventTime,
  getZoneName,
  isReplacedByTicketType,
  type RefusalContext,
} from './refusal-texts';
import {
  createOverrideAttempt,
  isAcceptedScan,
  isAcceptedTick,
  isAcceptedWithIncompleteData,
  type EarlierEntry,
  type ScanAttempt,
  type ScanResult,
} from '../evaluation/scan-result';
import { createTicketTypeLabel } from '../ui/ticket-type-label';
import { formatAgo } from '../ui/time-format';

const dismissAfterMs = 2_500;
const offlineDismissAfterMs = 4_000;
const metadataDismissAfterMs = 6_000;
const bookingDismissAfterMs = 10_000;
/** How long a warning or error stays on the screen in kiosk mode, where no operator can dismiss it. */
const kioskDismissAfterMs = 5_000;
/** The minimum time for which an accepted scan is displayed before the next result replaces it. */
const acceptedMinDisplayMs = 700;
/** The minimum time for which an operator sees a refusal. A longer one makes the screen lag behind a hand scanner. */
const refusedMinDisplayMs = 1_000;
/** The minimum time for which a warning, or a refusal at a kiosk, is displayed, so that it can be read. */
const problemMinDisplayMs = 2_000;
/** How long the buttons are disabled after a choice has led to another result. */
const doubleTapMs = 500;
/** A hidden page paints nothing, so the wait for a frame needs a limit. */
const maxPaintWaitMs = 100;

/**
 * Shows a scan result full screen, with a colour, icon and text. Accepted scans are dismissed automatically.
 * A ticket's note stays until the operator confirms it or turns the visitor away.
 */
export class ScanResultView {
  result: ScanResult | null = null;
  /** In kiosk mode, all results are dismissed automatically and undo, override and notes are hidden. */
  isKioskMode = false;
  private readonly dialog = byId<HTMLDialogElement>('answer');
  private dismissTimer = 0;
  private isAutoDismissing = false;
  private shownAt = 0;
  /** Whether the operator has chosen how to continue the displayed scan. */
  private hasChosen = false;
  private onReplaceable: (() => void) | null = null;

  constructor(
    /** Returns the warning to show with an accepted entry, if any. */
    private readonly getCapacityWarning: () => string,
    /** Returns the names of the doors that are directly linked to this phone. */
    private readonly getLinkedDoorNames: () => readonly string[],
    onDismissed: () => void,
    onUndo: (event: string) => void,
    private readonly onContinue: (attempt: ScanAttempt) => void,
  ) {
    byId('answer-undo').addEventListener('click', () => {
      if (this.result && isAcceptedScan(this.result)) onUndo(this.result.event);
    });
    this.dialog.addEventListener('click', () => {
      if (this.result?.tone !== 'note' && !this.hasChosen) this.dismiss();
    });
    this.dialog.addEventListener('cancel', (event) => {
      if (this.result?.tone === 'note') event.preventDefault();
    });
    this.dialog.addEventListener('close', () => {
      // The event is delivered late. The next result may already have opened the dialog again.
      if (this.dialog.open) return;
      this.dismissAfter(null);
      this.result = null;
      this.onReplaceable?.();
      onDismissed();
    });
  }

  /** Resolves when the next result may replace the current one. */
  async waitUntilReplaceable(): Promise<void> {
    const { result } = this;
    if (!result || this.hasChosen) return;
    const remainingMs = this.getMinDisplayMs(result) - (performance.now() - this.shownAt);
    if (remainingMs <= 0 && result.tone !== 'note') return;
    await new Promise<void>((resolve) => {
      this.onReplaceable = resolve;
      if (result.tone !== 'note') self.setTimeout(resolve, remainingMs);
    });
  }

  /** Resolves in a task after the next frame. */
  waitUntilPainted(): Promise<void> {
    return new Promise((resolve) => {
      self.requestAnimationFrame(() => self.setTimeout(resolve));
      self.setTimeout(resolve, maxPaintWaitMs);
    });
  }

  show(result: ScanResult, reader: StoredReader, now: number): void {
    if (isAcceptedTick(result)) {
      // The note or question of this tick is settled. The refusal of an earlier tick stays until it has been read.
      const isSameTicket = this.result?.certificate?.certificate === result.certificate?.certificate;
      if (this.hasChosen || isSameTicket) this.dismiss();
      this.hasChosen = false;
      return;
    }
    this.result = result;
    this.shownAt = performance.now();
    // A tick's result opens under a finger that is already on its way to the next name.
    if (this.hasChosen || result.attempt?.isTick) this.ignoreDoubleTap();
    this.hasChosen = false;
    const { tone, certificate, zone = reader.zone } = result;
    const context = { rules: reader.rules, zone, ticket: certificate, now };
    const isLocal = isAcceptedScan(result) && result.local;
    const isUnreliable = isAcceptedWithIncompleteData(result);
    Object.assign(this.dialog.dataset, {
      tone,
      unreliable: isUnreliable,
      local: isLocal,
      upcoming: isUpcomingPermit(result),
      reason: 'reason' in result ? result.reason : '',
      certificate: certificate?.certificate ?? '',
    });
    const icon = isUpcomingPermit(result) ? 'alert' : tone;
    setIcon(byId('answer-use'), isUnreliable || tone === 'unchecked' ? 'unconfirmed' : icon);
    const linked = this.getLinkedDoorNames();
    setText(byId('answer-word'), getTitle(result, context, isLocal && linked.length === 0));
    setText(byId('answer-zone'), reader.zones ? getZoneName(reader.rules, zone) : '');
    setText(byId('answer-mark'), isLocal ? describeOfflineCheck(linked) : '');
    const needsStaff = this.isKioskMode && tone === 'refused' && result.reason === 'declined';
    const reasons = needsStaff ? [L('Please see a member of staff')] : getReasonLines(result, context);
    if (tone === 'unchecked' && result.reason === 'unsynced-barcode' && reader.barcodes?.hasOnlineOnly)
      reasons.unshift(L('Short barcodes can only be checked online.'));
    const session = tone === 'unchecked' ? null : describeSession(context);
    if (session && !reasons.includes(session)) reasons.push(session);
    byId('answer-reason').replaceChildren(...reasons.filter(Boolean).map((line) => create('p', '', line)));
    byId('answer-type').replaceChildren(...createTicketTypeLabel(context.rules, certificate));
    const showsNote = !this.isKioskMode && ['note', 'refused', 'duplicate', 'unchecked'].includes(tone);
    setText(byId('answer-ticket-note'), showsNote ? isolatePhoneNumbers(certificate?.note ?? '') : '');
    this.renderAttendee(result, context);
    this.renderButtons(result, reader);
    byId('answer-metadata').replaceChildren();
    if (!this.dialog.open) this.dialog.showModal();
    // Do not focus a choice. A stray Enter or Space from a hand scanner must not admit a visitor.
    byId(tone === 'note' ? 'answer-body' : 'answer-dismiss').focus();
    byId('answer-body').scrollTop = 0;
    if (isAcceptedScan(result) && !isUnreliable)
      this.dismissAfter(isLocal ? offlineDismissAfterMs : dismissAfterMs);
    else this.dismissAfter(this.isKioskMode ? kioskDismissAfterMs : null);
  }

  /**
   * Adds a certificate's metadata (fields that are not in the QR code) to the result on the screen, and
   * allows more time to read it.
   * @param metadata Null if it could not be fetched. The screen then says so.
   */
  showMetadata(certificate: string, metadata: Readonly<Record<string, string>> | null): void {
    if (this.result?.certificate?.certificate !== certificate) return;
    const entries = Object.entries(metadata ?? {});
    if (metadata && entries.length === 0) return;
    if (metadata && this.isAutoDismissing && byId('answer-booking').hidden)
      this.dismissAfter(metadataDismissAfterMs);
    byId('answer-metadata').replaceChildren(
      create('p', '', metadata ? L('Staff-only details') : L('Staff-only details are unavailable right now')),
      ...(metadata ? [create('dl', '', ...createDefinitionRows(entries))] : []),
    );
  }

  /** Shows the name and the data that arrived after the result, if that ticket is still on the screen. */
  showName(ticket: StoredCertificate, reader: StoredReader, now: number): void {
    const { result } = this;
    if (result?.certificate?.certificate !== ticket.certificate) return;
    this.renderAttendee(
      result,
      { rules: reader.rules, zone: result.zone ?? reader.zone, ticket, now },
      ticket,
    );
  }

  /** @param ticket The state to take the data from, which may be newer than the result's. */
  private renderAttendee(result: ScanResult, context: RefusalContext, ticket = result.certificate): void {
    setText(byId('answer-name'), readHolder(ticket?.data).name);
    const fields = listLabelledFields(ticket?.data).filter(
      (entry) => !isReplacedByTicketType(entry, context),
    );
    byId('answer-data').replaceChildren(...createDefinitionRows(fields));
    const capacityWarning = result.tone === 'admitted' ? this.getCapacityWarning() : '';
    setText(
      byId('answer-notes'),
      [capacityWarning, ...getRemarks(result, context, ticket)].filter(Boolean).join('\n'),
    );
  }

  /** Adds the button for the rest of the booking, if the result is still on the screen. */
  offerBooking(result: ScanResult, count: number, onChosen: () => void): void {
    if (this.result !== result) return;
    const button = byId('answer-booking');
    setText(button, L('Check in others of this booking ({count})', { count }));
    button.hidden = false;
    button.onclick = () => {
      this.dismiss();
      onChosen();
    };
    if (this.isAutoDismissing) this.dismissAfter(bookingDismissAfterMs);
  }

  /** Marks the displayed result as older than the last scan, so that it is not taken for that scan's answer. */
  showWaitingCount(count: number): void {
    this.dialog.dataset.waiting = String(count > 0);
    const text = N('{count} more scan waiting', '{count} more scans waiting', count);
    setText(byId('answer-waiting'), count > 0 ? text : '');
  }

  /** Removes the attendee's details. They stay in the page after a result has been dismissed. */
  clearAttendee(): void {
    for (const id of ['answer-name', 'answer-data', 'answer-metadata', 'answer-ticket-note']) {
      byId(id).replaceChildren();
    }
  }

  /** Restarts the time after which a kiosk dismisses a refusal. */
  keepShowing(): void {
    if (this.isKioskMode) this.dismissAfter(kioskDismissAfterMs);
  }

  dismiss(): void {
    if (this.dialog.open) this.dialog.close();
  }

  private getMinDisplayMs(result: ScanResult): number {
    if (isAcceptedWithIncompleteData(result)) return problemMinDisplayMs;
    if (isAcceptedScan(result) || result.tone === 'valid') return acceptedMinDisplayMs;
    const isRefused = result.tone === 'refused' || result.tone === 'duplicate';
    return isRefused && !this.isKioskMode ? refusedMinDisplayMs : problemMinDisplayMs;
  }

  private renderButtons(result: ScanResult, reader: StoredReader): void {
    const isNote = result.tone === 'note';
    byId('answer-booking').hidden = true;
    byId('answer-undo').hidden = this.isKioskMode || !isAcceptedScan(result) || result.isUnsaved === true;
    byId('answer-dismiss').hidden = isNote;
    const isExit = reader.tally && result.attempt?.direction === 'exit';
    const confirm = isExit ? L('Confirm and check out') : L('Confirm and check in');
    setText(byId('answer-confirm'), reader.tally ? confirm : L('Confirm note'));
    setText(byId('answer-decline'), isExit ? L('Do not check out') : L('Turn away'));
    const confirmedNote = result.certificate?.note ?? undefined;
    this.offerChoice('answer-confirm', isNote ? { ...result.attempt, confirmedNote } : null);
    this.offerChoice('answer-decline', isNote ? { ...result.attempt, isDeclined: true } : null);
    // At a kiosk, the next visitor in the queue could spend the entry.
    const mayRepeat = result.tone === 'repeat' && !this.isKioskMode;
    this.offerChoice('answer-repeat', mayRepeat ? { ...result.attempt, isRepeatConfirmed: true } : null);
    this.offerChoice('answer-override', this.isKioskMode ? null : createOverrideAttempt(result, reader));
  }

  /** Prevents the second half of a double tap from waiving a refusal or confirming a note that was not read. */
  private ignoreDoubleTap(): void {
    for (const id of ['answer-override', 'answer-repeat', 'answer-decline', 'answer-confirm']) {
      const button = byId<HTMLButtonElement>(id);
      button.disabled = true;
      self.setTimeout(() => (button.disabled = false), doubleTapMs);
    }
  }

  /** Shows a button that continues the scan with `attempt`, or hides it if that is null. */
  private offerChoice(id: string, attempt: ScanAttempt | null): void {
    const button = byId(id);
    button.hidden = attempt === null;
    button.onclick = () => {
      // Ignore a double tap, which would record a second entry.
      if (!attempt || this.hasChosen) return;
      this.hasChosen = true;
      this.onContinue(attempt);
      this.onReplaceable?.();
    };
  }

  private dismissAfter(delayMs: number | null): void {
    self.clearTimeout(this.dismissTimer);
    this.isAutoDismissing = delayMs !== null;
    if (delayMs !== null) this.dismissTimer = self.setTimeout(() => this.dismiss(), delayMs);
  }
}

const createDefinitionRows = (entries: readonly (readonly [string, string])[]): HTMLElement[] =>
  entries.flatMap(([key, value]) => [
    create('dt', '', key === 'company' ? L('Company') : isolate(key)),
    create('dd', '', isolate(value)),
  ]);

const isUpcomingPermit = (result: ScanResult): boolean =>
  result.tone === 'refused' && result.reason === 'early' && isPermit(result.certificate?.data);

/** @param isThisDeviceOnly True if this phone accepted the scan alone, with no API and no linked phone. */
export function getTitle(
  result: ScanResult,
  { rules, zone, ticket }: RefusalContext,
  isThisDeviceOnly: boolean,
): string {
  if (isAcceptedWithIncompleteData(result)) return L('Not fully checked');
  const { policy } = getZoneFor(rules, zone, ticket);
  const countsEntries = policy === 'limited';
  const isNewVisit = countsEntries || policy === 'weekly' || policy === 'monthly';
  switch (result.tone) {
    case 'admitted':
      // A visit that uses up an allowance is not a return.
      if (result.returning && !isNewVisit) return L('Checked back in');
      return isThisDeviceOnly ? L('Checked in on this device') : P('scan result', 'Checked in');
    case 'left':
      return isThisDeviceOnly ? L('Checked out on this device') : P('scan result', 'Checked out');
    case 'valid':
      return L('Valid ticket');
    case 'duplicate':
      if (countsEntries) return P('scan result', 'No entries left');
      if (policy === 'weekly') return L('Already visited this week');
      if (policy === 'monthly') return L('Already visited this month');
      return P('scan result', 'Already checked in');
    case 'repeat':
      return P('scan result', 'Scanned twice');
    case 'note':
      return P('scan result', 'Read the note');
    case 'refused':
      if (result.reason === 'absent') return P('scan result', 'No current check-in');
      if (isUpcomingPermit(result)) return P('permit', 'Not valid today');
      if (ticket?.sessionId && result.reason === 'early') return P('scan result', 'Too early');
      if (ticket?.sessionId && result.reason === 'expired') return P('scan result', 'Too late');
      return P('scan result', 'Refused');
    case 'unconfirmed':
      return P('scan result', 'Not confirmed');
    case 'unchecked':
      if (result.reason === 'unsynced-barcode' || result.reason === 'offline-code')
        return L('Cannot be checked offline');
      return P('scan result', 'Not checked');
  }
}

function describeOfflineCheck(linkedDoorNames: readonly string[]): string {
  if (linkedDoorNames.length === 0) return L('Offline: not checked with other doors');
  const names = linkedDoorNames.slice(0, 3).join(', ') + (linkedDoorNames.length > 3 ? '…' : '');
  return L('Offline: checked with {names}', { names });
}

function getReasonLines(result: ScanResult, context: RefusalContext): string[] {
  if (isAcceptedWithIncompleteData(result))
    return [L('This ticket may be used or revoked. The scanner’s data is incomplete.')];
  switch (result.tone) {
    case 'duplicate':
      return [
        explainDuplicate(result.first?.time ?? null, context),
        describeNextVisit(context) ?? '',
        ...describeEarlierEntry(result.first, context),
      ];
    case 'refused':
      if (result.reason === 'declined' && result.attempt?.direction === 'exit')
        return [L('Not checked out, because of the note on this ticket')];
      return [explainRefusal(result.reason, context)];
    case 'unchecked':
      return explainFault(result.reason, context.now);
    case 'repeat':
      return [L('This card was used less than a minute ago.'), L('No further entry has been used.')];
    case 'valid':
    case 'note':
      return [];
    case 'unconfirmed': {
      if (result.unconfirmedScanAt === null)
        return [L('Genuine ticket, but no reply from the server. Wait or scan again.')];
      const time = formatEventTime(result.unconfirmedScanAt, context);
      return [L('Your scan ({time}) is still waiting for the server.', { time })];
    }
    default: {
      const lines = result.usage ? [describeUsage(result.usage.used, result.usage.max)] : [];
      if (result.attempt.override.length > 0) lines.push(L('Let in by a supervisor'));
      if (result.unconfirmedScanAt === null) return lines;
      const time = formatEventTime(result.unconfirmedScanAt, context);
      return [...lines, L('Your scan ({time}) is now confirmed.', { time })];
    }
  }
}

function describeEarlierEntry(entry: EarlierEntry | null, context: RefusalContext): string[] {
  if (!entry || !(entry.mine || entry.readerName)) return [L('Scanned at another door')];
  const ago = formatAgo(Math.max(0, context.now - entry.time));
  const time = formatEventTime(entry.time, context);
  const scanned = entry.mine
    ? L('Scanned here {ago} ({time})', { ago, time })
    : L('Scanned {ago} by {scanner} ({time})', { ago, scanner: entry.readerName, time });
  return entry.pending ? [scanned, L('That scan has not synced yet.')] : [scanned];
}

function getRemarks(
  result: ScanResult,
  context: RefusalContext,
  ticket: StoredCertificate | undefined,
): string[] {
  const lines: string[] = [];
  if (isAcceptedScan(result) && result.local)
    lines.push(L('Scan saved. It will sync when you are back online.'));
  if (isAcceptedScan(result) && result.local && result.certificate.isAwaitingIssue)
    lines.push(L('The ticket will be issued at the next sync.'));
  if (result.tone === 'refused' && result.reason === 'absent')
    lines.push(L('Scan saved, but not counted as a check-out.'));
  if (result.incomplete && !isAcceptedWithIncompleteData(result))
    lines.push(L('This scanner has not downloaded all tickets and scans yet.'));
  if (result.reliesOnClock && result.tone !== 'unchecked') lines.push(describeRelianceOnClock(context.now));
  if (ticket && hasOutdatedData(ticket))
    lines.push(L('This ticket has changed. Its name and details may be out of date here.'));
  else if (result.outdated) lines.push(L('Old QR code. Showing the latest details.'));
  const end = result.certificate?.validityEnd ?? null;
  if (end !== null && !result.certificate?.sessionId && result.tone !== 'refused' && result.tone !== 'left') {
    lines.push(L('Expires: {time}', { time: formatEventEnd(end, context) }));
  }
  return lines;
}
