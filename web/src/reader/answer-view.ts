import { byId, create, setText, setIcon } from '../ui/dom';
import { isAcceptedWithIncompleteData, type ScanResult } from './judge';
import { translator } from './messages';

const dismissAfterMs = 2_500;
const localDismissAfterMs = 4_000;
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
  isKiosk = false;
  private readonly dialog = byId<HTMLDialogElement>('answer');
  private timer = 0;
  private isAutoDismissing = false;
  private shownAt = 0;

  constructor(
    /** Returns the warning to show with an accepted entry, if any. */
    private readonly getWarning: () => string,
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
    const isUnlinkedLocal = isLocal && linked.length === 0;
    const titleKey = isUnlinkedLocal ? (`answer.${result.tone}-local` as const) : (`answer.${tone}` as const);
    const isReentry = tone === 'first' && result.returning;
    const reliableTitleKey = isReentry ? 'answer.returning' : titleKey;
    setText(byId('answer-word'), translator.text(isUnreliable ? 'answer.incomplete' : reliableTitleKey));
    const names = linked.slice(0, 3).join(', ') + (linked.length > 3 ? '…' : '');
    const mark = translator.text(isUnlinkedLocal ? 'answer.local-mark' : 'answer.linked-mark', { names });
    setText(byId('answer-mark'), isLocal ? mark : '');
    byId('answer-reason').replaceChildren(
      ...getReasonLines(result, now).map((line) => create('p', '', line)),
    );
    const { name, entries } = splitNameFromData(certificate?.data);
    const fallbackName = certificate
      ? translator.text('answer.nameless', { id: formatShortId(certificate) })
      : '';
    setText(byId('answer-name'), name || fallbackName);
    byId('answer-data').replaceChildren(...createDefinitionRows(entries));
    const lines = [tone === 'first' ? this.getWarning() : '', ...getNoteLines(result)];
    setText(byId('answer-notes'), lines.filter(Boolean).join('\n'));
    byId('answer-undo').hidden = this.isKiosk || !isAcceptedScan(result);
    byId('answer-metadata').replaceChildren();
    if (!this.dialog.open) this.dialog.showModal();
    byId('answer-dismiss').focus();
    this.dialog.querySelector('.answer-body')!.scrollTop = 0;
    if (isAcceptedScan(result) && !isUnreliable)
      this.dismissAfter(isLocal ? localDismissAfterMs : dismissAfterMs);
    else this.dismissAfter(this.isKiosk ? kioskDismissAfterMs : null);
  }

  /**
   * Adds a certificate's metadata (the fields stored on the server) to the displayed result, and keeps the
   * result on the screen for longer. If `metadata` is null, says that it is unavailable offline.
   */
  showMetadata(certificate: string, metadata: Readonly<Record<string, string>> | null): void {
    if (this.result?.certificate?.certificate !== certificate) return;
    const entries = Object.entries(metadata ?? {});
    if (metadata && entries.length === 0) return;
    if (metadata && this.isAutoDismissing) this.dismissAfter(metadataDismissAfterMs);
    byId('answer-metadata').replaceChildren(
      create('p', '', translator.text(metadata ? 'answer.metadata' : 'answer.metadata-offline')),
      ...(metadata ? [create('dl', '', ...createDefinitionRows(entries))] : []),
    );
  }

  dismiss(): void {
    if (this.dialog.open) this.dialog.close();
  }

  private dismissAfter(delayMs: number | null): void {
    self.clearTimeout(this.timer);
    this.isAutoDismissing = delayMs !== null;
    if (delayMs !== null) this.timer = self.setTimeout(() => this.dismiss(), delayMs);
  }
}

/** Returns whether the result is an accepted entry or exit, which can be undone. */
export const isAcceptedScan = (
  result: ScanResult,
): result is Extract<ScanResult, { tone: 'first' | 'left' }> =>
  result.tone === 'first' || result.tone === 'left';

const createDefinitionRows = (entries: readonly (readonly [string, string])[]): HTMLElement[] =>
  entries.flatMap(([key, value]) => [create('dt', '', key), create('dd', '', value)]);

function getReasonLines(result: ScanResult, now: number): string[] {
  if (isAcceptedWithIncompleteData(result)) return [translator.text('answer.incomplete-reason')];
  switch (result.tone) {
    case 'seen': {
      const { first } = result;
      if (!first || !(first.mine || first.readerName)) return [translator.text('answer.seen-unknown')];
      const ago = translator.formatAgo(Math.max(0, now - first.time));
      const values = { ago, time: translator.formatTime(first.time), reader: first.readerName };
      const seen = translator.text(first.mine ? 'answer.seen-by-you' : 'answer.seen-by', values);
      return first.pending ? [seen, translator.text('answer.seen-pending')] : [seen];
    }
    case 'refused': {
      const { reason, time, detail = '' } = result;
      const values = { time: time === null ? '' : translator.formatTime(time), reason: detail };
      return [translator.text(`refused.${reason}`, values)];
    }
    case 'valid':
      return [];
    default: {
      const { tone, ownScanAt } = result;
      if (ownScanAt === null)
        return tone === 'unconfirmed' ? [translator.text('answer.unconfirmed-note')] : [];
      const key = tone === 'unconfirmed' ? 'answer.unconfirmed-again' : 'answer.confirmed-own';
      return [translator.text(key, { time: translator.formatTime(ownScanAt) })];
    }
  }
}

function getNoteLines(result: ScanResult): string[] {
  const lines: string[] = [];
  if (isAcceptedScan(result) && result.local) lines.push(translator.text('answer.local-note'));
  if (result.incomplete && !isAcceptedWithIncompleteData(result))
    lines.push(translator.text('answer.incomplete-note'));
  if (result.outdated) lines.push(translator.text('answer.outdated'));
  const end = result.certificate?.validityEnd ?? null;
  if (end !== null && result.tone !== 'refused' && result.tone !== 'left') {
    lines.push(translator.text('answer.valid-until', { time: translator.formatTime(end) }));
  }
  return lines;
}

const nameFieldPattern = /^(name|nom complet|full name|fullname|display_name|nom|last_name|title|titre)$/i;
const givenNameFieldPattern = /^(prénom|prenom|first_name|firstname|given_name|given name)$/i;

/**
 * Splits the fields of a certificate's QR code into the attendee's name and the other fields. If no field
 * looks like a name, the first field is used.
 */
export function splitNameFromData(data: Readonly<Record<string, string>> | null | undefined) {
  const all = Object.entries(data ?? {}).filter(([, value]) => value.trim() !== '');
  const given = all.find(([key]) => givenNameFieldPattern.test(key.trim()));
  const family = all.find(([key]) => nameFieldPattern.test(key.trim())) ?? (given ? undefined : all[0]);
  const parts = [given?.[1], family?.[1]].filter((part) => part !== undefined);
  return { name: parts.join(' '), entries: all.filter((entry) => entry !== given && entry !== family) };
}

/**
 * Returns the first eight characters of a certificate's UUID, to display when the attendee has no name. The
 * full UUID is not shown, because it is a credential.
 */
export const formatShortId = ({ certificate }: { readonly certificate: string }): string =>
  `${certificate.slice(0, 8)}…`;

/** Shows the last entry or exit on this device, with an undo button. */
export class LastScanView {
  private last: { readonly event: string; readonly name: string; readonly at: number } | null = null;

  constructor(onUndo: (event: string) => void) {
    byId('last-scan-undo').addEventListener('click', () => {
      if (this.last) onUndo(this.last.event);
      this.forget();
    });
  }

  remember(result: ScanResult, at: number): void {
    if (!isAcceptedScan(result)) return;
    const name = splitNameFromData(result.certificate.data).name || formatShortId(result.certificate);
    this.last = { event: result.event, name, at };
    this.render();
  }

  forget(): void {
    this.last = null;
    this.render();
  }

  render(): void {
    byId('last-scan').hidden = this.last === null;
    if (!this.last) return;
    const { at, name } = this.last;
    setText(byId('last-scan-text'), translator.text('scan.last', { time: translator.formatTime(at), name }));
  }
}
