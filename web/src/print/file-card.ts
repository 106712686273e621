import { formatDateTime, getLanguage, getNumberFormat, L, N, translateElements } from '../i18n';
import { canonicalisePageRanges } from '../printing/page-ranges';
import { normaliseTypedCode } from '../shared/typed-code';
import { byId, create, setText } from '../ui/dom';
import { getApiTime } from '../ui/http';
import { isPhoto } from './formats';
import { describeJob } from './job-status';
import { MissingPrintsView } from './missing-prints-view';
import { Preview } from './preview';
import { describeProblem } from './problem-messages';
import type { FileUpload } from './file-upload';
import { describeOptionLimits } from './terminal-printer';

const copiedLabelMs = 2_000;

let lastCardId = 0;

/** Clones the card template and makes its element IDs unique. */
function createCardElement(): HTMLElement {
  const { content } = byId<HTMLTemplateElement>('file-card');
  const element = content.firstElementChild!.cloneNode(true) as HTMLElement;
  lastCardId++;
  for (const name of ['id', 'for', 'aria-describedby']) {
    for (const part of element.querySelectorAll(`[${name}]`))
      part.setAttribute(name, `${part.getAttribute(name)}-${lastCardId}`);
  }
  translateElements(element);
  return element;
}

/** Displays one file with its PIN, options and status. */
export class FileCard {
  readonly element: HTMLElement;
  private readonly pagesField: HTMLInputElement;
  private readonly copiesField: HTMLInputElement;
  private readonly twoSidedCheckbox: HTMLInputElement;
  private readonly shortEdgeCheckbox: HTMLInputElement;
  private readonly colourCheckbox: HTMLInputElement;
  private readonly preview: Preview;
  private readonly missingPrints: MissingPrintsView;
  private isCopied = false;
  /**
   * The preview opens by itself once per upload. This is the `storedName` of the upload that it last opened
   * for, so that it stays closed after the user closes it.
   */
  private lastPreviewedName: string | null = null;

  constructor(
    readonly file: FileUpload,
    onRetry: () => void,
  ) {
    this.element = createCardElement();
    this.pagesField = this.findElement('[name=pages]');
    this.copiesField = this.findElement('[name=copies]');
    this.twoSidedCheckbox = this.findElement('[name=two-sided]');
    this.shortEdgeCheckbox = this.findElement('[name=short-edge]');
    this.colourCheckbox = this.findElement('[name=colour]');
    this.preview = new Preview(this.element, file, () => this.show());
    this.missingPrints = new MissingPrintsView(
      this.findElement('.missing-prints'),
      file.missingPrints,
      (id) => file.reportMissingPrint(id),
    );
    const actions = {
      copy: () => this.copyPin(),
      share: () => this.sharePin(),
      'take-back': () => file.cancelJob(),
      again: onRetry,
      approve: () => this.approve(),
      refit: () => {
        this.findElement<HTMLDetailsElement>('details').open = false;
        file.setPhotoFill(!file.fill);
        onRetry();
      },
      stop: () => file.cancelUpload(),
      remove: () => this.remove(),
    };
    for (const [name, act] of Object.entries(actions)) {
      this.findElement(`[name=${name}]`).addEventListener('click', () => void act());
    }
    const select = this.findElement<HTMLInputElement>('[name=select]');
    select.addEventListener('change', () => {
      file.isSelected = select.checked;
      file.onChange();
    });
    const options = this.findElement<HTMLDetailsElement>('details');
    options.addEventListener('input', () =>
      file.setOptions({
        pages: canonicalisePageRanges(this.pagesField.value),
        copies: Number(normaliseTypedCode(this.copiesField.value)),
        twoSided: this.twoSidedCheckbox.checked,
        shortEdge: this.shortEdgeCheckbox.checked,
        colour: this.readColour(),
      }),
    );
    options.addEventListener('change', () => (file.canRetry ? onRetry() : void file.saveOptions()));
    options.addEventListener('toggle', () => {
      if (options.open) this.preview.open();
      else this.preview.close();
      this.show();
    });
    this.show();
  }

  /** Whether the file has a PIN and has not been sent to a terminal yet. */
  get isWaitingForTerminal(): boolean {
    const { isPrintable, job } = this.file;
    return isPrintable && (job === null || job.state === 'cancelled');
  }

  get isReadyToPrint(): boolean {
    return this.isWaitingForTerminal && this.file.refusal === null;
  }

  /** Whether the options and the preview are open. Opening them closes those of the other cards. */
  private get isExpanded(): boolean {
    return this.findElement<HTMLDetailsElement>('details').open;
  }

  show(): void {
    const { file } = this;
    const { phase, problem, needsApproval, isPrintable } = file;
    const job = file.job?.id === file.supersededJobId ? null : file.job;
    const isReady = phase === 'ready' && !needsApproval;
    const isSending = phase === 'sending' || phase === 'checking';
    const select = this.findElement<HTMLInputElement>('[name=select]');
    select.checked = file.isSelected;
    select.setAttribute('aria-label', L('Print “{name}”', { name: file.name }));
    const bar = this.findElement<HTMLProgressElement>('progress');
    if (phase === 'checking') bar.removeAttribute('value');
    else bar.value = file.progress;
    this.setElementText('.name', file.name);
    this.setElementText('.phase', this.describePhase());
    this.showPin(isPrintable ? (file.pin ?? '') : '');
    this.setElementText('.job', job ? describeJob(job) : '');
    this.findElement('.job').dataset['state'] = job?.terminalOfflineSince ? 'unknown' : (job?.state ?? '');
    // The form for the surname and number explains its own errors.
    const isAboutOwner =
      phase === 'refused' && ['not-a-member', 'owner-missing'].includes(problem?.key ?? '');
    const message = isAboutOwner
      ? L('Waiting to upload')
      : describeProblem(problem ?? file.pollProblem ?? file.refusal);
    this.setElementText('.problem', message);
    this.element.classList.toggle('is-refused', isPrintable && file.refusal !== null);
    this.setElementText('.expiry', isReady ? this.describeValidity() : '');
    this.setElementText('.copy-label', this.isCopied ? L('Copied') : L('Copy'));
    this.setElementText('[name=refit]', file.fill ? L('Fit to page') : L('Fill page'));
    const visibility = {
      refit: isPhoto(file.format),
      select: isPrintable,
      copy: isPrintable && 'clipboard' in navigator,
      share: isPrintable && 'share' in navigator,
      'take-back': job?.state === 'queued',
      again: file.canRetry,
      stop: isSending || phase === 'waiting',
      remove: phase === 'ready' || phase === 'refused',
      options: file.pin !== null && (isReady || file.canRetry || (needsApproval && file.storedName !== null)),
    };
    for (const [name, isShown] of Object.entries(visibility))
      this.findElement(`[name=${name}]`).hidden = !isShown;
    this.findElement<HTMLButtonElement>('[name=approve]').disabled = file.guestLimitWarning !== null;
    bar.hidden = !isSending;
    this.element.classList.toggle('is-proof', needsApproval);
    if (needsApproval && file.storedName !== null && file.storedName !== this.lastPreviewedName) {
      this.lastPreviewedName = file.storedName;
      this.findElement<HTMLDetailsElement>('details').open = true;
    }
    this.showOptions();
    this.missingPrints.show();
  }

  /** Removes the card and releases its preview. */
  close(): void {
    this.preview.close();
    this.element.remove();
  }

  private approve(): void {
    this.findElement<HTMLDetailsElement>('details').open = false;
    this.file.approve();
    this.findElement('[name=select]').focus();
  }

  /** Shows the PIN in two halves, which are easier to remember. */
  private showPin(pin: string): void {
    const element = this.findElement('.pin');
    this.findElement('.pin-row').hidden = pin === '';
    element.setAttribute('aria-label', L('PIN {pin}', { pin: [...pin].join(' ') }));
    if (element.textContent === pin) return;
    const middle = Math.ceil(pin.length / 2);
    const halves = pin === '' ? [] : [pin.slice(0, middle), pin.slice(middle)];
    element.replaceChildren(...halves.map((half) => create('span', '', half)));
  }

  private showOptions(): void {
    const { sheetCount, optionsError, options } = this.file;
    const sheets =
      sheetCount === null ? L('Print options') : N('{count} sheet', '{count} sheets', sheetCount);
    const sides = this.file.effectiveOptions.twoSided ? L('Double-sided') : L('Single-sided');
    this.setElementText('.summary-text', `${sheets} · ${sides}`);
    const hasHiddenPreview = this.file.needsApproval && !this.isExpanded && this.preview.isAvailable;
    this.setElementText('summary .link', hasHiddenPreview ? L('Show preview') : L('Change'));
    for (const part of this.element.querySelectorAll<HTMLElement>('[for^=pages], [id^=pages]'))
      part.hidden = this.file.isSinglePage && document.activeElement !== this.pagesField;
    this.pagesField.placeholder = L('All pages');
    this.pagesField.setAttribute(
      'aria-invalid',
      String(optionsError?.key === 'pages-form' || optionsError?.key === 'beyond'),
    );
    this.copiesField.setAttribute('aria-invalid', String(optionsError?.key === 'copies-form'));
    // Do not overwrite a field while the user is typing in it.
    if (document.activeElement !== this.pagesField) this.pagesField.value = options.pages;
    if (document.activeElement !== this.copiesField) this.copiesField.value = String(options.copies || '');
    this.showPrinterOptions();
    this.preview.show();
  }

  /** Hides the options that are not on offer. They keep their values for another terminal. */
  private showPrinterOptions(): void {
    const { options, offeredOptions } = this.file;
    this.twoSidedCheckbox.checked = options.twoSided;
    this.twoSidedCheckbox.closest('label')!.hidden =
      offeredOptions.twoSided === 'none' || this.file.isSinglePage;
    this.shortEdgeCheckbox.checked = options.shortEdge ?? false;
    this.shortEdgeCheckbox.closest('label')!.hidden = !this.file.effectiveOptions.twoSided;
    this.colourCheckbox.checked = options.colour ?? true;
    this.colourCheckbox.closest('label')!.hidden = offeredOptions.colour === 'none';
    const limits = describeOptionLimits(options, offeredOptions);
    this.setElementText('.option-limits', limits);
    this.findElement('.option-limits').hidden = limits === '';
  }

  /** Returns null until the user has made a choice, so that the default is not saved as one. */
  private readColour(): boolean | null {
    const isDefault = this.colourCheckbox.checked && typeof this.file.options.colour !== 'boolean';
    return isDefault ? null : this.colourCheckbox.checked;
  }

  private findElement<T extends HTMLElement>(selector: string): T {
    return this.element.querySelector<T>(selector)!;
  }

  private setElementText(selector: string, words: string): void {
    setText(this.findElement(selector), words);
  }

  private describePhase(): string {
    const { phase, progress, needsApproval, format, optionsError, releasedSheets } = this.file;
    const { isAvailable: hasPreview } = this.preview;
    if (needsApproval) return this.isExpanded && hasPreview ? L('This is how it will look on A4.') : '';
    if (optionsError && this.isWaitingForTerminal)
      return L('Not saved. The PIN still prints with the previous options.');
    if (releasedSheets > 0)
      return N(
        'Staff have released {count} extra sheet for this file.',
        'Staff have released {count} extra sheets for this file.',
        releasedSheets,
      );
    if (phase === 'checking' && format !== 'pdf' && hasPreview) return L('Preparing the preview…');
    if (phase === 'checking') return L('Checking your file…');
    if (phase === 'waiting') return L('Waiting to upload');
    const percent = getNumberFormat(getLanguage(), { style: 'percent' }).format(progress);
    return phase === 'sending' ? L('Uploading… {percent}', { percent }) : '';
  }

  private describeValidity(): string {
    const { expiresAt, memberSheetsLeft: sheets, isLimitDaily } = this.file;
    if (expiresAt === null) return '';
    if (expiresAt <= getApiTime()) return L('This file has expired.');
    const expiry = L('Valid until {date}', { date: formatDateTime(new Date(expiresAt)) });
    if (sheets === null) return expiry;
    const left = isLimitDaily
      ? L('Sheets left today: {sheets}', { sheets })
      : L('Sheets left this month: {sheets}', { sheets });
    return `${expiry} · ${left}`;
  }

  private async copyPin(): Promise<void> {
    try {
      await navigator.clipboard.writeText(this.file.pin ?? '');
    } catch {
      // Clipboard access was denied. The PIN is still visible.
      return;
    }
    this.isCopied = true;
    this.show();
    window.setTimeout(() => {
      this.isCopied = false;
      this.show();
    }, copiedLabelMs);
  }

  private async sharePin(): Promise<void> {
    const text = L('{name}: PIN {pin}', { name: this.file.name, pin: this.file.pin ?? '' });
    try {
      await navigator.share({ text });
    } catch {
      // The user dismissed the share sheet.
    }
  }

  private remove(): void {
    if (this.file.phase !== 'ready' || this.file.needsApproval) this.file.cancelUpload();
    else if (window.confirm(L('Delete “{name}”? Its PIN will stop working.', { name: this.file.name })))
      void this.file.remove();
  }
}
