import { byId, create, setText, useIcon } from '../ui/dom';
import { isUnreliableAccept, type ScanResult } from './judge';
import { translator } from './messages';

const dismissAfterMs = 2_500;
const localDismissAfterMs = 4_000;
const metadataDismissAfterMs = 6_000;
/** How long a warning or error stays on the screen in kiosk mode, where no operator can dismiss it. */
const kioskDismissAfterMs = 5_000;
/** The minimum time for which an accepted scan is displayed before the next result replaces it. */
const holdMs = 700;
/** The minimum time for which a warning or rejection is displayed, so that the operator can read it. */
const problemHoldMs = 2_000;

/**
 * Shows a scan result full screen, with a colour, icon and text. Accepted scans are dismissed automatically.
 */
export class ScanResultView {
  answer: ScanResult | null = null;
  /** In kiosk mode, all results are dismissed automatically and undo is hidden. */
  isKiosk = false;
  private readonly dialog = byId<HTMLDialogElement>('answer');
  private timer = 0;
  private isTimed = false;
  private shownAt = 0;

  constructor(
    /** Returns the warning to show with an accepted entry, if any. */
    private readonly warning: () => string,
    /** Returns the names of the doors that are directly linked to this phone. */
    private readonly linked: () => readonly string[],
    onDismissed: () => void,
    onUndo: (event: string) => void,
  ) {
    byId('answer-undo').addEventListener('click', () => {
      if (this.answer && isEvent(this.answer)) onUndo(this.answer.event);
    });
    this.dialog.addEventListener('click', () => this.dismiss());
    this.dialog.addEventListener('close', () => {
      this.dismissAfter(null);
      this.answer = null;
      onDismissed();
    });
  }

  /** Resolves when the next result may replace the current one. */
  async whenFree(): Promise<void> {
    if (!this.answer) return;
    const isAccepted =
      (isEvent(this.answer) || this.answer.tone === 'valid') && !isUnreliableAccept(this.answer);
    const leftMs = (isAccepted ? holdMs : problemHoldMs) - (performance.now() - this.shownAt);
    if (leftMs <= 0) return;
    await new Promise<void>((resolve) => {
      self.setTimeout(resolve, leftMs);
      this.dialog.addEventListener('close', () => resolve(), { once: true });
    });
  }

  show(answer: ScanResult, now: number): void {
    this.answer = answer;
    this.shownAt = performance.now();
    const { tone, certificate } = answer;
    const isLocal = isEvent(answer) && answer.local;
    const isUnreliable = isUnreliableAccept(answer);
    Object.assign(this.dialog.dataset, {
      tone,
      unreliable: isUnreliable,
      local: isLocal,
      reason: tone === 'refused' ? answer.reason : '',
      certificate: certificate?.certificate ?? '',
    });
    useIcon(byId('answer-use'), isUnreliable ? 'unconfirmed' : tone);
    const linked = this.linked();
    const isAlone = isLocal && linked.length === 0;
    const word = isAlone ? (`answer.${answer.tone}-local` as const) : (`answer.${tone}` as const);
    const isBack = tone === 'first' && answer.returning;
    const usualWord = isBack ? 'answer.returning' : word;
    setText(byId('answer-word'), translator.text(isUnreliable ? 'answer.incomplete' : usualWord));
    const names = linked.slice(0, 3).join(', ') + (linked.length > 3 ? '…' : '');
    const mark = translator.text(isAlone ? 'answer.local-mark' : 'answer.linked-mark', { names });
    setText(byId('answer-mark'), isLocal ? mark : '');
    byId('answer-reason').replaceChildren(...reasons(answer, now).map((line) => create('p', '', line)));
    const { name, entries } = splitData(certificate?.data);
    const nameless = certificate ? translator.text('answer.nameless', { id: shortId(certificate) }) : '';
    setText(byId('answer-name'), name || nameless);
    byId('answer-data').replaceChildren(...rows(entries));
    const lines = [tone === 'first' ? this.warning() : '', ...notes(answer)];
    setText(byId('answer-notes'), lines.filter(Boolean).join('\n'));
    byId('answer-undo').hidden = this.isKiosk || !isEvent(answer);
    byId('answer-metadata').replaceChildren();
    if (!this.dialog.open) this.dialog.showModal();
    byId('answer-dismiss').focus();
    this.dialog.querySelector('.answer-body')!.scrollTop = 0;
    if (isEvent(answer) && !isUnreliable) this.dismissAfter(isLocal ? localDismissAfterMs : dismissAfterMs);
    else this.dismissAfter(this.isKiosk ? kioskDismissAfterMs : null);
  }

  /**
   * Adds a certificate's metadata (the fields stored on the server) to the displayed result, and keeps the
   * result on the screen for longer. If `metadata` is null, says that it is unavailable offline.
   */
  showMetadata(certificate: string, metadata: Readonly<Record<string, string>> | null): void {
    if (this.answer?.certificate?.certificate !== certificate) return;
    const entries = Object.entries(metadata ?? {});
    if (metadata && entries.length === 0) return;
    if (metadata && this.isTimed) this.dismissAfter(metadataDismissAfterMs);
    byId('answer-metadata').replaceChildren(
      create('p', '', translator.text(metadata ? 'answer.metadata' : 'answer.metadata-offline')),
      ...(metadata ? [create('dl', '', ...rows(entries))] : []),
    );
  }

  dismiss(): void {
    if (this.dialog.open) this.dialog.close();
  }

  private dismissAfter(delayMs: number | null): void {
    self.clearTimeout(this.timer);
    this.isTimed = delayMs !== null;
    if (delayMs !== null) this.timer = self.setTimeout(() => this.dismiss(), delayMs);
  }
}

/** Returns whether the result is an accepted entry or exit, which can be undone. */
export const isEvent = (answer: ScanResult): answer is Extract<ScanResult, { tone: 'first' | 'left' }> =>
  answer.tone === 'first' || answer.tone === 'left';

const rows = (entries: readonly (readonly [string, string])[]): HTMLElement[] =>
  entries.flatMap(([key, value]) => [create('dt', '', key), create('dd', '', value)]);

function reasons(answer: ScanResult, now: number): string[] {
  if (isUnreliableAccept(answer)) return [translator.text('answer.incomplete-reason')];
  switch (answer.tone) {
    case 'seen': {
      const { first } = answer;
      if (!first || !(first.mine || first.readerName)) return [translator.text('answer.seen-unknown')];
      const ago = translator.ago(Math.max(0, now - first.time));
      const values = { ago, time: translator.moment(first.time), reader: first.readerName };
      const seen = translator.text(first.mine ? 'answer.seen-by-you' : 'answer.seen-by', values);
      return first.pending ? [seen, translator.text('answer.seen-pending')] : [seen];
    }
    case 'refused': {
      const { reason, time, detail = '' } = answer;
      const values = { time: time === null ? '' : translator.moment(time), reason: detail };
      return [translator.text(`refused.${reason}`, values)];
    }
    case 'valid':
      return [];
    default: {
      const { tone, ownScanAt } = answer;
      if (ownScanAt === null)
        return tone === 'unconfirmed' ? [translator.text('answer.unconfirmed-note')] : [];
      const key = tone === 'unconfirmed' ? 'answer.unconfirmed-again' : 'answer.confirmed-own';
      return [translator.text(key, { time: translator.moment(ownScanAt) })];
    }
  }
}

function notes(answer: ScanResult): string[] {
  const lines: string[] = [];
  if (isEvent(answer) && answer.local) lines.push(translator.text('answer.local-note'));
  if (answer.incomplete && !isUnreliableAccept(answer)) lines.push(translator.text('answer.incomplete-note'));
  if (answer.outdated) lines.push(translator.text('answer.outdated'));
  const end = answer.certificate?.validityEnd ?? null;
  if (end !== null && answer.tone !== 'refused' && answer.tone !== 'left') {
    lines.push(translator.text('answer.valid-until', { time: translator.moment(end) }));
  }
  return lines;
}

const nameKeys = /^(name|nom complet|full name|fullname|display_name|nom|last_name|title|titre)$/i;
const givenKeys = /^(prénom|prenom|first_name|firstname|given_name|given name)$/i;

/**
 * Splits the fields of a certificate's QR code into the attendee's name and the other fields. If no field
 * looks like a name, the first field is used.
 */
export function splitData(data: Readonly<Record<string, string>> | null | undefined) {
  const all = Object.entries(data ?? {}).filter(([, value]) => value.trim() !== '');
  const given = all.find(([key]) => givenKeys.test(key.trim()));
  const family = all.find(([key]) => nameKeys.test(key.trim())) ?? (given ? undefined : all[0]);
  const parts = [given?.[1], family?.[1]].filter((part) => part !== undefined);
  return { name: parts.join(' '), entries: all.filter((entry) => entry !== given && entry !== family) };
}

/**
 * Returns the first eight characters of a certificate's UUID, to display when the attendee has no name. The
 * full UUID is not shown, because it is a credential.
 */
export const shortId = ({ certificate }: { readonly certificate: string }): string =>
  `${certificate.slice(0, 8)}…`;

/** Shows the last entry or exit on this device, with an undo button. */
export class LastScan {
  private last: { readonly event: string; readonly name: string; readonly at: number } | null = null;

  constructor(onUndo: (event: string) => void) {
    byId('last-scan-undo').addEventListener('click', () => {
      if (this.last) onUndo(this.last.event);
      this.forget();
    });
  }

  remember(answer: ScanResult, at: number): void {
    if (!isEvent(answer)) return;
    const name = splitData(answer.certificate.data).name || shortId(answer.certificate);
    this.last = { event: answer.event, name, at };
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
    setText(byId('last-scan-text'), translator.text('scan.last', { time: translator.moment(at), name }));
  }
}
