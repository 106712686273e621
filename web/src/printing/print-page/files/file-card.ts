import { formatDateTime, getLanguage, getNumberFormat, L, N, translateElements } from '../../../shared/i18n';
import type { PrintJob } from '../../common/jobs';
import { canonicalisePageRanges } from '../../common/page-ranges';
import { normaliseTypedCode } from '../../../shared/text/typed-code';
import { byId, create, setText } from '../../../shared/ui/dom';
import { getApiTime } from '../../../shared/network/http';
import type { OptionsChange } from './file-options';
import { FilePrintsView } from './file-prints-view';
import { isPhoto } from './formats';
import { describeJob, isRefused } from './job-status';
import { Preview } from './preview';
import { describeProblem } from '../api/problem-messages';
import type { FileUpload } from './file-upload';
import { describeOptionLimits } from '../claim/terminal-printer';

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
  private readonly prints: FilePrintsView;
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
    this.prints = new FilePrintsView(this.findElement('.file-prints'), file.prints, file);
    const actions = {
      copy: () => this.copyPin(),
      share: () => this.sharePin(),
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
    const readers: readonly [HTMLInputElement, () => OptionsChange][] = [
      [this.pagesField, () => ({ pages: this.readPages() })],
      [this.copiesField, () => ({ copies: this.readCopies() })],
      [this.twoSidedCheckbox, () => ({ twoSided: this.twoSidedCheckbox.checked })],
      [this.shortEdgeCheckbox, () => ({ shortEdge: this.shortEdgeCheckbox.checked })],
      [this.colourCheckbox, () => ({ colour: this.colourCheckbox.checked })],
    ];
    for (const [field, read] of readers) {
      field.addEventListener('input', () => {
        file.setOptions(read());
        // A warning that appears above the field must not push it behind the selection bar.
        field.scrollIntoView({ block: 'nearest' });
      });
    }
    options.addEventListener('change', () => (file.canRetry ? onRetry() : void file.saveOptions()));
    options.addEventListener('toggle', () => {
      if (options.open) this.preview.open();
      else this.preview.close();
      this.show();
    });
    this.show();
  }

  get isReadyToPrint(): boolean {
    const { isPrintable, isUnsent, refusal, optionsState } = this.file;
    return isPrintable && isUnsent && refusal === null && optionsState !== 'unsaved';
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
    this.setElementText('.unsaved', isPrintable ? this.describeUnsavedOptions() : '');
    this.showJob(job);
    // The form for the surname and number explains its own errors.
    const isAboutOwner =
      phase === 'refused' && ['not-a-member', 'owner-missing'].includes(problem?.key ?? '');
    const message = isAboutOwner
      ? L('Waiting to upload')
      : describeProblem(problem ?? file.optionsProblem ?? file.pollProblem ?? file.refusal);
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
    this.prints.show(file.currentPrint);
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

  private showJob(job: PrintJob | null): void {
    const { canPrintAgain } = this.file;
    this.setElementText('.job', job ? describeJob(job, canPrintAgain) : '');
    const element = this.findElement('.job');
    element.dataset['state'] = job?.terminalOfflineSince ? 'unknown' : (job?.state ?? '');
    element.classList.toggle('is-resolved', isRefused(job) && canPrintAgain);
  }

  private showOptions(): void {
    const { optionsError, options } = this.file;
    this.setElementText('.summary-text', this.summariseOptions());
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
    // A field that has the cursor keeps the user's spelling, unless its value was changed elsewhere.
    if (document.activeElement !== this.pagesField || this.readPages() !== options.pages)
      this.pagesField.value = options.pages;
    if (document.activeElement !== this.copiesField || !Object.is(this.readCopies(), options.copies))
      this.copiesField.value = String(options.copies || '');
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

  private readPages(): string {
    return canonicalisePageRanges(this.pagesField.value);
  }

  private readCopies(): number {
    return Number(normaliseTypedCode(this.copiesField.value));
  }

  /** Gives a number of sheets only for options that are stored. */
  private summariseOptions(): string {
    const { sheetCount, optionsState, effectiveOptions } = this.file;
    if (optionsState === 'saving') return L('Saving…');
    if (optionsState === 'unsaved') return L('Not saved yet');
    const sheets =
      sheetCount === null ? L('Print options') : N('{count} sheet', '{count} sheets', sheetCount);
    return `${sheets} · ${effectiveOptions.twoSided ? L('Double-sided') : L('Single-sided')}`;
  }

  /** Says what the PIN prints if that is not what the fields show. */
  private describeUnsavedOptions(): string {
    const { optionsState, optionsProblem, storedSheetCount: sheets } = this.file;
    if (optionsState !== 'unsaved' || sheets === null) return '';
    // A request without an answer may still have arrived.
    if (optionsProblem?.key === 'options-unconfirmed')
      return L('The PIN may still print with the previous options (sheets: {sheets}).', { sheets });
    return L('Not saved. The PIN still prints with the previous options (sheets: {sheets}).', { sheets });
  }

  private findElement<T extends HTMLElement>(selector: string): T {
    return this.element.querySelector<T>(selector)!;
  }

  private setElementText(selector: string, words: string): void {
    setText(this.findElement(selector), words);
  }

  private describePhase(): string {
    const { phase, progress, needsApproval, format } = this.file;
    const { releasedSheets } = this.file.allowance;
    const { isAvailable: hasPreview } = this.preview;
    if (needsApproval) return this.isExpanded && hasPreview ? L('This is how it will look on A4.') : '';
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
    const { expiresAt, memberSheetsLeft: sheets, allowance } = this.file;
    if (this.file.optionsState === 'saving') return L('Saving…');
    if (expiresAt === null) return '';
    if (expiresAt <= getApiTime()) return L('This file has expired.');
    const expiry = L('Valid until {date}', { date: formatDateTime(new Date(expiresAt)) });
    if (sheets === null) return expiry;
    const left = allowance.isDaily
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
    else if (window.confirm(this.describeDeletion())) void this.file.remove();
  }

  private describeDeletion(): string {
    const { name, prints } = this.file;
    const sentences = [L('Delete “{name}”? Its PIN will stop working.', { name })];
    if (prints.all.some((print) => print.canCancel))
      sentences.push(L('Its unfinished print is cancelled. Only the sheets that came out are counted.'));
    if (prints.all.some(({ state }) => state === 'printing'))
      sentences.push(L('The print that has begun continues, and its sheets are counted.'));
    return sentences.join(' ');
  }
}
