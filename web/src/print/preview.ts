import type { PDFDocumentProxy } from 'pdfjs-dist';
import { pageNumbers } from '../printing/pages';
import { openPdf, renderPage } from '../printing/pdf';
import { button, create, setText } from '../ui/dom';
import type { SentFile } from './sent-file';
import type { PrintTexts } from './texts';

const pageSize = 12;
const thumbnailDpi = 22;
const proofDpi = 40;

/** Loads and unloads PDFs one at a time, because all previews share one pdf.js worker. */
let loadQueue: Promise<void> = Promise.resolve();

/** Shows page thumbnails, twelve at a time. Tapping one includes or excludes that page. */
export class Preview {
  private readonly help: HTMLElement;
  private readonly grid: HTMLElement;
  private readonly earlier: HTMLElement;
  private readonly later: HTMLElement;
  private first = 1;
  private isWanted = false;
  private hasFailed = false;
  private pdf: PDFDocumentProxy | null = null;

  constructor(
    card: HTMLElement,
    private readonly file: SentFile,
    private readonly texts: PrintTexts,
  ) {
    const part = (selector: string) => card.querySelector<HTMLElement>(selector)!;
    this.help = part('.preview-help');
    this.grid = part('.thumbnails');
    this.earlier = part('[name=earlier]');
    this.later = part('[name=later]');
    this.earlier.addEventListener('click', () => this.turn(-pageSize));
    this.later.addEventListener('click', () => this.turn(pageSize));
  }

  open(): void {
    this.isWanted = true;
    loadQueue = loadQueue.then(() => this.load());
  }

  /** Unloads the document, because phones have little memory. */
  close(): void {
    this.isWanted = false;
    loadQueue = loadQueue.then(() => this.unload());
  }

  show(): void {
    const { texts } = this;
    const count = this.pdf?.numPages ?? 0;
    setText(this.help, texts.text(this.hasFailed ? 'preview-failed' : 'preview-help'));
    this.help.hidden = !this.hasFailed && count < 2;
    this.earlier.hidden = this.first === 1;
    this.later.hidden = this.first + pageSize > count;
    const chosen = this.chosen(count);
    for (const thumbnail of this.grid.querySelectorAll<HTMLButtonElement>('button')) {
      const page = Number(thumbnail.value);
      thumbnail.setAttribute('aria-pressed', String(chosen.includes(page)));
      thumbnail.setAttribute('aria-label', texts.text('page', { page }));
    }
  }

  private async load(): Promise<void> {
    if (!this.isWanted || this.pdf) return;
    try {
      const content = await this.file.content();
      this.pdf = content && this.isWanted ? await openPdf(content) : null;
      this.hasFailed = content === null;
    } catch {
      // pdf.js cannot parse every file that the API accepts.
      this.hasFailed = true;
    }
    this.show();
    await this.draw();
    if (this.file.isProof) this.grid.closest('li')?.scrollIntoView({ block: 'start' });
  }

  private async unload(): Promise<void> {
    const { pdf } = this;
    this.pdf = null;
    this.first = 1;
    this.grid.replaceChildren();
    await pdf?.destroy();
  }

  private turn(by: number): void {
    this.first += by;
    void this.draw();
  }

  private async draw(): Promise<void> {
    const { pdf, first } = this;
    if (!pdf) return;
    const count = Math.min(pageSize, pdf.numPages - first + 1);
    const thumbnails = Array.from({ length: count }, (_, i) => this.thumbnail(first + i));
    this.grid.replaceChildren(...thumbnails);
    this.show();
    for (const [i, thumbnail] of thumbnails.entries()) {
      if (this.pdf !== pdf || this.first !== first) return;
      try {
        const dotsPerInch = this.file.isProof ? proofDpi : thumbnailDpi;
        const { canvas } = await renderPage(pdf, first + i, dotsPerInch * Math.min(2, devicePixelRatio));
        thumbnail.prepend(canvas);
      } catch {
        // The preview was closed or the page failed to render. The thumbnail still shows the page number.
      }
    }
  }

  private thumbnail(page: number): HTMLButtonElement {
    const thumbnail = button('thumbnail', '', () => this.toggle(page));
    thumbnail.append(create('span', '', String(page)));
    thumbnail.value = String(page);
    return thumbnail;
  }

  private toggle(page: number): void {
    const count = this.pdf?.numPages ?? 0;
    const pages = togglePage(this.chosen(count), page, count);
    // At least one page must stay selected.
    if (pages === null) return;
    this.file.choose({ ...this.file.options, pages });
    void this.file.save();
  }

  private chosen(count: number): readonly number[] {
    const numbers = pageNumbers(this.file.options.pages, count);
    return typeof numbers === 'string' ? [] : numbers;
  }
}

/** Formats page numbers, collapsing consecutive ones into ranges: `1-3,7`. */
export function formatPageRanges(numbers: readonly number[]): string {
  const runs: { from: number; to: number }[] = [];
  for (const number of numbers) {
    const run = runs.at(-1);
    if (run && number === run.to + 1) run.to = number;
    else runs.push({ from: number, to: number });
  }
  return runs.map(({ from, to }) => (from === to ? `${from}` : `${from}-${to}`)).join(',');
}

/**
 * Selects or deselects a page. Returns the new selection as a page range such as `1-3,7`, an empty string if
 * all pages are selected, or null if none are.
 */
export function togglePage(numbers: readonly number[], page: number, count: number): string | null {
  // Insert before the first larger number, so that a sorted list stays sorted.
  const larger = numbers.findIndex((number) => number > page);
  const at = larger < 0 ? numbers.length : larger;
  const chosen = numbers.includes(page)
    ? numbers.filter((number) => number !== page)
    : [...numbers.slice(0, at), page, ...numbers.slice(at)];
  if (chosen.length === 0) return null;
  const isAll = chosen.length === count && chosen.every((number, i) => number === i + 1);
  return isAll ? '' : formatPageRanges(chosen);
}
