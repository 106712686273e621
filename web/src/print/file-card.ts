import type { Job } from '../printing/jobs';
import { reasonWords } from '../printing/reasons';
import { byId, setText } from '../ui/dom';
import { translate } from '../ui/page-texts';
import { isPhoto } from './formats';
import { Preview } from './preview';
import type { SentFile } from './sent-file';
import type { PrintTexts } from './texts';

const copiedMs = 2_000;

let lastId = 0;

/** A copy of the page's template, whose ids are its own. */
function fromTemplate(texts: PrintTexts): HTMLElement {
  const { content } = byId<HTMLTemplateElement>('file-card');
  const element = content.firstElementChild!.cloneNode(true) as HTMLElement;
  lastId++;
  for (const name of ['id', 'for', 'aria-describedby']) {
    for (const part of element.querySelectorAll(`[${name}]`))
      part.setAttribute(name, `${part.getAttribute(name)}-${lastId}`);
  }
  translate(texts, element);
  return element;
}

/** One file on the page. */
export class FileCard {
  readonly element: HTMLElement;
  private readonly pages: HTMLInputElement;
  private readonly copies: HTMLInputElement;
  private readonly twoSided: HTMLInputElement;
  private readonly preview: Preview;
  private isCopied = false;
  /** The content whose proof was unfolded. */
  private proved: string | null = null;

  constructor(
    readonly file: SentFile,
    private readonly texts: PrintTexts,
    onRetry: () => void,
  ) {
    this.element = fromTemplate(texts);
    this.pages = this.part('[name=pages]');
    this.copies = this.part('[name=copies]');
    this.twoSided = this.part('[name=two-sided]');
    this.preview = new Preview(this.element, file, texts);
    const acts = {
      copy: () => this.copy(),
      share: () => this.share(),
      'take-back': () => file.takeBack(),
      again: onRetry,
      approve: () => this.approve(),
      refit: () => {
        this.part<HTMLDetailsElement>('details').open = false;
        file.refit(!file.fill);
        onRetry();
      },
      stop: () => file.stop(),
      remove: () => this.remove(),
    };
    for (const [name, act] of Object.entries(acts)) {
      this.part(`[name=${name}]`).addEventListener('click', () => void act());
    }
    const select = this.part<HTMLInputElement>('[name=select]');
    select.addEventListener('change', () => {
      file.isSelected = select.checked;
      file.onChange();
    });
    const options = this.part<HTMLDetailsElement>('details');
    options.addEventListener('input', () =>
      file.choose({
        pages: this.pages.value.replace(/\s/g, ''),
        copies: this.copies.valueAsNumber,
        twoSided: this.twoSided.checked,
      }),
    );
    options.addEventListener('change', () => (file.canTryAgain ? onRetry() : void file.save()));
    options.addEventListener('toggle', () => {
      if (options.open) this.preview.open();
      else this.preview.close();
    });
    this.show();
  }

  show(): void {
    const { file, texts } = this;
    const { phase, job, problem, isProof } = file;
    const isReady = phase === 'ready' && !isProof;
    const isSending = phase === 'sending' || phase === 'checking';
    const select = this.part<HTMLInputElement>('[name=select]');
    select.checked = file.isSelected;
    select.setAttribute('aria-label', texts.text('select', { name: file.name }));
    const bar = this.part<HTMLProgressElement>('progress');
    if (phase === 'checking') bar.removeAttribute('value');
    else bar.value = file.progress;
    this.say('.name', file.name);
    this.say('.phase', this.phaseWords());
    this.say('.pin', isReady ? (file.pin ?? '') : '');
    this.part('.pin').setAttribute('aria-label', `${texts.text('pin')} ${[...(file.pin ?? '')].join(' ')}`);
    this.say('.job', job ? jobWords(job, texts) : '');
    this.part('.job').dataset['state'] = job?.state ?? '';
    this.say('.problem', problem ? texts.text(problem.key, problem.values) : '');
    this.say('.expiry', isReady ? this.expiryWords() : '');
    this.say('[name=copy]', texts.text(this.isCopied ? 'copied' : 'copy'));
    this.say('[name=refit]', texts.text(file.fill ? 'fit' : 'fill'));
    const shown = {
      refit: isPhoto(file.format),
      select: isReady,
      copy: isReady && 'clipboard' in navigator,
      share: isReady && 'share' in navigator,
      'take-back': job?.state === 'queued',
      again: file.canTryAgain,
      stop: isSending || phase === 'waiting',
      remove: phase === 'ready' || phase === 'refused',
      options: file.pin !== null && (isReady || file.canTryAgain || (isProof && file.storedName !== null)),
    };
    for (const [name, isShown] of Object.entries(shown)) this.part(`[name=${name}]`).hidden = !isShown;
    bar.hidden = !isSending;
    this.element.classList.toggle('is-proof', isProof);
    if (isProof && file.storedName !== null && file.storedName !== this.proved) {
      this.proved = file.storedName;
      this.part<HTMLDetailsElement>('details').open = true;
    }
    this.showOptions();
  }

  /** When the card goes away. */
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
    const { texts } = this;
    const { sheets, fault, options } = this.file;
    const count = sheets === null ? '' : ` · ${texts.text('sheets', { count: texts.number(sheets) })}`;
    this.say('summary', texts.text('options') + count);
    this.pages.placeholder = texts.text('pages-all');
    this.pages.setAttribute('aria-invalid', String(fault?.key === 'pages-form' || fault?.key === 'beyond'));
    this.copies.setAttribute('aria-invalid', String(fault?.key === 'copies-form'));
    // who types keeps what is typed
    if (document.activeElement !== this.pages) this.pages.value = options.pages;
    if (document.activeElement !== this.copies) this.copies.value = String(options.copies);
    this.twoSided.checked = options.twoSided;
    this.preview.show();
  }

  private part<T extends HTMLElement>(selector: string): T {
    return this.element.querySelector<T>(selector)!;
  }

  private say(selector: string, words: string): void {
    setText(this.part(selector), words);
  }

  private phaseWords(): string {
    const { phase, progress, isProof, format } = this.file;
    if (isProof) return this.texts.text('proof');
    if (phase === 'checking' && format !== 'pdf') return this.texts.text('converting');
    if (phase === 'waiting' || phase === 'checking') return this.texts.text(phase);
    const part = new Intl.NumberFormat(this.texts.language, { style: 'percent' }).format(progress);
    return phase === 'sending' ? this.texts.text('sending', { part }) : '';
  }

  private expiryWords(): string {
    const { expiresAt } = this.file;
    if (expiresAt === null) return '';
    if (expiresAt <= Date.now()) return this.texts.text('expired');
    const time = untilWords(expiresAt, Date.now(), this.texts.language);
    return this.texts.text('expires', { time, moment: this.texts.moment(new Date(expiresAt)) });
  }

  private async copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(this.file.pin ?? '');
    } catch {
      // not allowed: the pin is there to be read
      return;
    }
    this.isCopied = true;
    this.show();
    window.setTimeout(() => {
      this.isCopied = false;
      this.show();
    }, copiedMs);
  }

  private async share(): Promise<void> {
    const values = { name: this.file.name, pin: this.file.pin ?? '' };
    try {
      await navigator.share({ text: this.texts.text('share-text', values) });
    } catch {
      // put away by the person
    }
  }

  private remove(): void {
    if (this.file.phase !== 'ready' || this.file.isProof) this.file.stop();
    else if (window.confirm(this.texts.text('remove-sure', { name: this.file.name })))
      void this.file.remove();
  }
}

/** Where a job is, in words; only what the terminal reported. */
export function jobWords({ state, sheet, of, ...job }: Job, texts: PrintTexts): string {
  const terminal = job.terminal ?? texts.text('a-terminal');
  const reason = job.reason ? reasonWords(job.reason, texts.language) : null;
  if (state === 'printing' && sheet !== null && of !== null)
    return texts.text('state-sheet', { terminal, sheet, of });
  if (state === 'failed' && reason) return texts.text('state-failed-reason', { terminal, reason });
  return texts.text(`state-${state}`, { terminal, reason: reason ?? texts.text('reason-none') });
}

/** "in 6 days": the largest unit of which there is at least one. */
export function untilWords(expiresAt: number, now: number, language: string): string {
  const minutes = Math.max(1, Math.floor((expiresAt - now) / 60_000));
  const format = new Intl.RelativeTimeFormat(language, { numeric: 'always' });
  if (minutes < 60) return format.format(minutes, 'minute');
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? format.format(hours, 'hour') : format.format(Math.floor(hours / 24), 'day');
}
