import { L, P } from '../i18n';
import { byId, create, setText, setIcon } from '../ui/dom';
import { formatShortId, splitNameFromData } from './attendee-name';
import { describeScanProblem } from './error-messages';
import { isAcceptedScan, isAcceptedWithIncompleteData, type ScanResult } from './scan-evaluator';
import { formatAgo, formatTime } from './time-format';

const dismissAfterMs = 2_500;
const offlineDismissAfterMs = 4_000;
const metadataDismissAfterMs = 6_000;
/** How long a warning or error stays on the screen in kiosk mode, where no operator can dismiss it. */
const kioskDismissAfterMs = 5_000;
/** The minimum time for which an accepted scan is displayed before the next result replaces it. */
const acceptedMinDisplayMs = 700;
/** The minimum time for which a warning or rejection is displayed, so that the operator can read it. */
const problemMinDisplayMs = 2_000;

/**
 * Shows a scan result full screen, with a colour, icon and text. Accepted scans are dismissed automatically.
 */
export class ScanResultView {
  result: ScanResult | null = null;
  /** In kiosk mode, all results are dismissed automatically and undo is hidden. */
  isKioskMode = false;
  private readonly dialog = byId<HTMLDialogElement>('answer');
  private dismissTimer = 0;
  private isAutoDismissing = false;
  private shownAt = 0;

  constructor(
    /** Returns the warning to show with an accepted entry, if any. */
    private readonly getCapacityWarning: () => string,
    /** Returns the names of the doors that are directly linked to this phone. */
    private readonly getLinkedDoorNames: () => readonly string[],
    onDismissed: () => void,
    onUndo: (event: string) => void,
  ) {
    byId('answer-undo').addEventListener('click', () => {
      if (this.result && isAcceptedScan(this.result)) onUndo(this.result.event);
    });
    this.dialog.addEventListener('click', () => this.dismiss());
    this.dialog.addEventListener('close', () => {
      this.dismissAfter(null);
      this.result = null;
      onDismissed();
    });
  }

  /** Resolves when the next result may replace the current one. */
  async waitUntilReplaceable(): Promise<void> {
    if (!this.result) return;
    const isAccepted =
      (isAcceptedScan(this.result) || this.result.tone === 'valid') &&
      !isAcceptedWithIncompleteData(this.result);
    const remainingMs =
      (isAccepted ? acceptedMinDisplayMs : problemMinDisplayMs) - (performance.now() - this.shownAt);
    if (remainingMs <= 0) return;
    await new Promise<void>((resolve) => {
      self.setTimeout(resolve, remainingMs);
      this.dialog.addEventListener('close', () => resolve(), { once: true });
    });
  }

  show(result: ScanResult, now: number): void {
    this.result = result;
    this.shownAt = performance.now();
    const { tone, certificate } = result;
    const isLocal = isAcceptedScan(result) && result.local;
    const isUnreliable = isAcceptedWithIncompleteData(result);
    Object.assign(this.dialog.dataset, {
      tone,
      unreliable: isUnreliable,
      local: isLocal,
      reason: tone === 'refused' ? result.reason : '',
      certificate: certificate?.certificate ?? '',
    });
    setIcon(byId('answer-use'), isUnreliable ? 'unconfirmed' : tone);
    const linked = this.getLinkedDoorNames();
    setText(byId('answer-word'), getTitle(result, isLocal && linked.length === 0));
    setText(byId('answer-mark'), isLocal ? describeOfflineCheck(linked) : '');
    byId('answer-reason').replaceChildren(
      ...getReasonLines(result, now).map((line) => create('p', '', line)),
    );
    const { name, entries } = splitNameFromData(certificate?.data);
    const fallbackName = certificate ? L('Ticket {id}', { id: formatShortId(certificate) }) : '';
    setText(byId('answer-name'), name || fallbackName);
    byId('answer-data').replaceChildren(...createDefinitionRows(entries));
    const lines = [tone === 'first' ? this.getCapacityWarning() : '', ...getNoteLines(result)];
    setText(byId('answer-notes'), lines.filter(Boolean).join('\n'));
    byId('answer-undo').hidden = this.isKioskMode || !isAcceptedScan(result);
    byId('answer-metadata').replaceChildren();
    if (!this.dialog.open) this.dialog.showModal();
    byId('answer-dismiss').focus();
    this.dialog.querySelector('.answer-body')!.scrollTop = 0;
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
    if (metadata && this.isAutoDismissing) this.dismissAfter(metadataDismissAfterMs);
    byId('answer-metadata').replaceChildren(
      create('p', '', metadata ? L('Staff-only details') : L('Staff-only details are unavailable right now')),
      ...(metadata ? [create('dl', '', ...createDefinitionRows(entries))] : []),
    );
  }

  dismiss(): void {
    if (this.dialog.open) this.dialog.close();
  }

  private dismissAfter(delayMs: number | null): void {
    self.clearTimeout(this.dismissTimer);
    this.isAutoDismissing = delayMs !== null;
    if (delayMs !== null) this.dismissTimer = self.setTimeout(() => this.dismiss(), delayMs);
  }
}

const createDefinitionRows = (entries: readonly (readonly [string, string])[]): HTMLElement[] =>
  entries.flatMap(([key, value]) => [create('dt', '', key), create('dd', '', value)]);

/** @param isThisDeviceOnly True if this phone accepted the scan alone, with no API and no linked phone. */
function getTitle(result: ScanResult, isThisDeviceOnly: boolean): string {
  if (isAcceptedWithIncompleteData(result)) return L('Not fully checked');
  switch (result.tone) {
    case 'first':
      if (result.returning) return L('Checked back in');
      return isThisDeviceOnly ? L('Checked in on this device') : P('scan result', 'Checked in');
    case 'left':
      return isThisDeviceOnly ? L('Checked out on this device') : P('scan result', 'Checked out');
    case 'valid':
      return L('Valid ticket');
    case 'seen':
      return P('scan result', 'Already checked in');
    case 'refused':
      return P('scan result', 'Refused');
    case 'unconfirmed':
      return P('scan result', 'Not confirmed');
  }
}

function describeOfflineCheck(linkedDoorNames: readonly string[]): string {
  if (linkedDoorNames.length === 0) return L('Offline: not checked with other doors');
  const names = linkedDoorNames.slice(0, 3).join(', ') + (linkedDoorNames.length > 3 ? '…' : '');
  return L('Offline: checked with {names}', { names });
}

function getReasonLines(result: ScanResult, now: number): string[] {
  if (isAcceptedWithIncompleteData(result))
    return [L('This ticket may be used or revoked. The scanner’s data is incomplete.')];
  switch (result.tone) {
    case 'seen': {
      const { first } = result;
      if (!first || !(first.mine || first.readerName)) return [L('Scanned at another door')];
      const ago = formatAgo(Math.max(0, now - first.time));
      const time = formatTime(first.time);
      const scanned = first.mine
        ? L('Scanned here {ago} ({time})', { ago, time })
        : L('Scanned {ago} by {scanner} ({time})', { ago, scanner: first.readerName, time });
      return first.pending ? [scanned, L('That scan has not synced yet.')] : [scanned];
    }
    case 'refused': {
      const problem = describeScanProblem(result.reason, result.time);
      return result.detail ? [problem, result.detail] : [problem];
    }
    case 'valid':
      return [];
    case 'unconfirmed':
      if (result.unconfirmedScanAt === null)
        return [L('Genuine ticket, scan saved, but no reply from the server. Wait or scan again.')];
      return [
        L('Your scan ({time}) is still waiting for the server.', {
          time: formatTime(result.unconfirmedScanAt),
        }),
      ];
    default:
      if (result.unconfirmedScanAt === null) return [];
      return [L('Your scan ({time}) is now confirmed.', { time: formatTime(result.unconfirmedScanAt) })];
  }
}

function getNoteLines(result: ScanResult): string[] {
  const lines: string[] = [];
  if (isAcceptedScan(result) && result.local)
    lines.push(L('Scan saved. It will sync when you are back online.'));
  if (result.incomplete && !isAcceptedWithIncompleteData(result))
    lines.push(L('This scanner has not downloaded all tickets and scans yet.'));
  if (result.outdated) lines.push(L('Old QR code. Showing the latest details.'));
  const end = result.certificate?.validityEnd ?? null;
  if (end !== null && result.tone !== 'refused' && result.tone !== 'left') {
    lines.push(L('Expires: {time}', { time: formatTime(end) }));
  }
  return lines;
}
