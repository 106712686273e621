import { formatDateTime, getLanguage, L, N, translateElements } from '../i18n';
import { byId, setText } from '../ui/dom';
import { isPhoto } from './formats';
import { describeJob } from './job-status';
import { Preview } from './preview';
import { describeProblem } from './problem-messages';
import type { SentFile } from './sent-file';

const copiedLabelMs = 2_000;

let lastId = 0;

/** Clones the card template and makes its element IDs unique. */
function createCardElement(): HTMLElement {
  const { content } = byId<HTMLTemplateElement>('file-card');
  const element = content.firstElementChild!.cloneNode(true) as HTMLElement;
  lastId++;
  for (const name of ['id', 'for', 'aria-describedby']) {
    for (const part of element.querySelectorAll(`[${name}]`))
      part.setAttribute(name, `${part.getAttribute(name)}-${lastId}`);
  }
  translateElements(element);
  return element;
}

/** Displays one file with its PIN, options and status. */
export class FileCard {
  readonly element: HTMLElement;
  private readonly pages: HTMLInputElement;
  private readonly copies: HTMLInputElement;
  private readonly twoSided: HTMLInputElement;
  private readonly preview: Preview;
  private isCopied = false;
  /**
   * The `storedName` of the upload whose preview was last opened automatically. It stops the preview from
   * reopening after the user has closed it.
   */
  private previewedName: string | null = null;

  constructor(
    readonly file: SentFile,
    onRetry: () => void,
  ) {
    this.element = createCardElement();
    this.pages = this.part('[name=pages]');
    this.copies = this.part('[name=copies]');
    this.twoSided = this.part('[name=two-sided]');
    this.preview = new Preview(this.element, file);
    const actions = {
      copy: () => this.copy(),
      share: () => this.share(),
      'take-back': () => file.cancelJob(),
      again: onRetry,
      approve: () => this.approve(),
      refit: () => {
        this.part<HTMLDetailsElement>('details').open = false;
        file.setPhotoFill(!file.fill);
        onRetry();
      },
      stop: () => file.stop(),
      remove: () => this.remove(),
    };
    for (const [name, act] of Object.entries(actions)) {
      this.part(`[name=${name}]`).addEventListener('click', () => void act());
    }
    const select = this.part<HTMLInputElement>('[name=select]');
    select.addEventListener('change', () => {
      file.isSelected = select.checked;
      file.onChange();
    });
    const options = this.part<HTMLDetailsElement>('details');
    options.addEventListener('input', () =>
      file.setOptions({
        pages: this.pages.value.replace(/\s/g, ''),
        copies: this.copies.valueAsNumber,
        twoSided: this.twoSided.checked,
      }),
    );
    options.addEventListener('change', () => (file.canRetry ? onRetry() : void file.save()));
    options.addEventListener('toggle', () => {
      if (options.open) this.preview.open();
      else this.preview.close();
    });
    this.show();
  }

  show(): void {
    const { file } = this;
    const { phase, job, problem, needsApproval } = file;
    const isReady = phase === 'ready' && !needsApproval;
    const isSending = phase === 'sending' || phase === 'checking';
    const select = this.part<HTMLInputElement>('[name=select]');
    select.checked = file.isSelected;
    select.setAttribute('aria-label', L('Print “{name}”', { name: file.name }));
    const bar = this.part<HTMLProgressElement>('progress');
    if (phase === 'checking') bar.removeAttribute('value');
    else bar.value = file.progress;
    this.setElementText('.name', file.name);
    this.setElementText('.phase', this.describePhase());
    this.setElementText('.pin', isReady ? (file.pin ?? '') : '');
    const spelledPin = [...(file.pin ?? '')].join(' ');
    this.part('.pin').setAttribute('aria-label', L('PIN {pin}', { pin: spelledPin }));
    this.setElementText('.job', job ? describeJob(job) : '');
    this.part('.job').dataset['state'] = job?.state ?? '';
    this.setElementText('.problem', describeProblem(problem));
    this.setElementText('.expiry', isReady ? this.describeExpiry() : '');
    this.setElementText('[name=copy]', this.isCopied ? L('Copied') : L('Copy'));
    this.setElementText('[name=refit]', file.fill ? L('Fit to page') : L('Fill page'));
    const visibility = {
      refit: isPhoto(file.format),
      select: isReady,
      copy: isReady && 'clipboard' in navigator,
      share: isReady && 'share' in navigator,
      'take-back': job?.state === 'queued',
      again: file.canRetry,
      stop: isSending || phase === 'waiting',
      remove: phase === 'ready' || phase === 'refused',
      options: file.pin !== null && (isReady || file.canRetry || (needsApproval && file.storedName !== null)),
    };
    for (const [name, isShown] of Object.entries(visibility)) this.part(`[name=${name}]`).hidden = !isShown;
    bar.hidden = !isSending;
    this.element.classList.toggle('is-proof', needsApproval);
    if (needsApproval && file.storedName !== null && file.storedName !== this.previewedName) {
      this.previewedName = file.storedName;
      this.part<HTMLDetailsElement>('details').open = true;
    }
    this.showOptions();
  }

  /** Removes the card and releases its preview. */
  close(): void {
    this.preview.close();
    this.element.remove();
  }

  private approve(): void {
    this.part<HTMLDetailsElement>('details').open = false;
    this.file.approve();
    this.part('[name=select]').focus();
  }

  private showOptions(): void {
    const { sheets, optionsError, options } = this.file;
    const count = sheets === null ? '' : ' · ' + N('{count} sheet', '{count} sheets', sheets);
    this.setElementText('summary', L('Print options') + count);
    this.pages.placeholder = L('All pages');
    this.pages.setAttribute(
      'aria-invalid',
      String(optionsError?.key === 'pages-form' || optionsError?.key === 'beyond'),
    );
    this.copies.setAttribute('aria-invalid', String(optionsError?.key === 'copies-form'));
    // Do not overwrite a field while the user is typing in it.
    if (document.activeElement !== this.pages) this.pages.value = options.pages;
    if (document.activeElement !== this.copies) this.copies.value = String(options.copies);
    this.twoSided.checked = options.twoSided;
    this.preview.show();
  }

  private part<T extends HTMLElement>(selector: string): T {
    return this.element.querySelector<T>(selector)!;
  }

  private setElementText(selector: string, words: string): void {
    setText(this.part(selector), words);
  }

  private describePhase(): string {
    const { phase, progress, needsApproval, format } = this.file;
    if (needsApproval) return L('This is how it will look on A4.');
    if (phase === 'checking' && format !== 'pdf') return L('Preparing the preview…');
    if (phase === 'checking') return L('Checking your file…');
    if (phase === 'waiting') return L('Waiting to upload');
    const percent = new Intl.NumberFormat(getLanguage(), { style: 'percent' }).format(progress);
    return phase === 'sending' ? L('Uploading… {percent}', { percent }) : '';
  }

  private describeExpiry(): string {
    const { expiresAt } = this.file;
    if (expiresAt === null) return '';
    if (expiresAt <= Date.now()) return L('This file has expired.');
    const relativeTime = formatTimeUntil(expiresAt, Date.now(), getLanguage());
    const date = formatDateTime(new Date(expiresAt));
    return L('Expires {relativeTime} ({date})', { relativeTime, date });
  }

  private async copy(): Promise<void> {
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

  private async share(): Promise<void> {
    const text = L('{name}: PIN {pin}', { name: this.file.name, pin: this.file.pin ?? '' });
    try {
      await navigator.share({ text });
    } catch {
      // The user dismissed the share sheet.
    }
  }

  private remove(): void {
    if (this.file.phase !== 'ready' || this.file.needsApproval) this.file.stop();
    else if (window.confirm(L('Delete “{name}”? Its PIN will stop working.', { name: this.file.name })))
      void this.file.remove();
  }
}

/** Formats the time until expiry in minutes, hours or days, such as "in 6 days". */
export function formatTimeUntil(expiresAt: number, now: number, language: string): string {
  const minutes = Math.max(1, Math.floor((expiresAt - now) / 60_000));
  const format = new Intl.RelativeTimeFormat(language, { numeric: 'always' });
  if (minutes < 60) return format.format(minutes, 'minute');
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? format.format(hours, 'hour') : format.format(Math.floor(hours / 24), 'day');
}
