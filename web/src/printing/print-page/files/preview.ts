import type { PDFDocumentProxy } from 'pdfjs-dist';
import { L } from '../../../shared/i18n';
import { findAnnotatedPages } from '../../common/annotations';
import { formatRanges } from '../../common/page-ranges';
import { expandPageRange } from '../../common/pages';
import { canOpenPdfs, openPdf, renderPage } from '../../common/pdf';
import { button, create, setText } from '../../../shared/ui/dom';
import type { FileUpload } from './file-upload';
import { describeAnnotationRisk, type AnnotatedPages } from '../claim/terminal-printer';

const thumbnailsPerView = 12;
const thumbnailDpi = 22;
const approvalDpi = 40;

/**
 * PDFs are loaded and unloaded one at a time through this queue, because all previews share a pdf.js worker.
 */
let loadQueue: Promise<void> = Promise.resolve();

/**
 * Shows page thumbnails, twelve at a time. Tapping one includes or excludes that page. Warns if the paper may
 * differ from them.
 */
export class Preview {
  private readonly helpText: HTMLElement;
  private readonly warning: HTMLElement;
  private readonly grid: HTMLElement;
  private readonly previousButton: HTMLElement;
  private readonly nextButton: HTMLElement;
  private firstPage = 1;
  private isOpen = false;
  private hasFailed = !canOpenPdfs;
  private pdf: PDFDocumentProxy | null = null;
  private annotated: AnnotatedPages | null = null;
  private isInspectionQueued = false;

  constructor(
    card: HTMLElement,
    private readonly file: FileUpload,
    private readonly onAvailabilityChange: () => void,
  ) {
    const findElement = (selector: string) => card.querySelector<HTMLElement>(selector)!;
    this.helpText = findElement('.preview-help');
    this.warning = findElement('.preview-warning');
    this.grid = findElement('.thumbnails');
    this.previousButton = findElement('[name=earlier]');
    this.nextButton = findElement('[name=later]');
    this.previousButton.addEventListener('click', () => this.scrollByPages(-thumbnailsPerView));
    this.nextButton.addEventListener('click', () => this.scrollByPages(thumbnailsPerView));
  }

  /** False if the browser is too old for pdf.js, or the file could not be opened. */
  get isAvailable(): boolean {
    return !this.hasFailed;
  }

  open(): void {
    this.isOpen = true;
    loadQueue = loadQueue.then(() => this.load());
  }

  /** Unloads the document, because phones have little memory. */
  close(): void {
    this.isOpen = false;
    loadQueue = loadQueue.then(() => this.unload());
  }

  show(): void {
    this.showWarning();
    const count = this.pdf?.numPages ?? 0;
    setText(
      this.helpText,
      this.hasFailed
        ? L('No preview is available, but you can still print this file.')
        : L('Tap a page to include or exclude it.'),
    );
    this.helpText.hidden = !this.hasFailed && count < 2;
    this.previousButton.hidden = this.firstPage === 1;
    this.nextButton.hidden = this.firstPage + thumbnailsPerView > count;
    const chosen = this.getSelectedPages(count);
    for (const thumbnail of this.grid.querySelectorAll<HTMLButtonElement>('button')) {
      const page = Number(thumbnail.value);
      thumbnail.setAttribute('aria-pressed', String(chosen.includes(page)));
      thumbnail.setAttribute('aria-label', L('Page {page}', { page }));
    }
  }

  private showWarning(): void {
    const { phase, format, options, offeredOptions } = this.file;
    // A file that is not on this device is inspected only once it has been downloaded for the preview.
    const isAtHand = this.pdf !== null || (phase === 'ready' && format === 'pdf');
    if (isAtHand && offeredOptions.annotations !== 'all' && !this.isInspectionQueued) {
      this.isInspectionQueued = true;
      loadQueue = loadQueue.then(() => this.inspect());
    }
    const isToBePrinted = phase === 'ready' && (this.file.isSelected || this.file.isUnprinted);
    const warning = isToBePrinted ? describeAnnotationRisk(this.annotated, options, offeredOptions) : '';
    setText(this.warning, warning);
  }

  private async inspect(): Promise<void> {
    try {
      const pdf = this.pdf ?? (await this.openFile());
      if (!pdf) return;
      const pageCount = pdf.numPages;
      const pages = Array.from({ length: pageCount }, (_, i) => i + 1);
      this.annotated = { numbers: await findAnnotatedPages(pdf, pages), pageCount };
      if (pdf !== this.pdf) await pdf.loadingTask.destroy();
    } catch {
      // pdf.js cannot parse the file, so there is no preview for the paper to differ from.
    }
    this.showWarning();
  }

  private async openFile(): Promise<PDFDocumentProxy | null> {
    if (!canOpenPdfs) return null;
    const content = await this.file.loadPdfBytes();
    return content && openPdf(content);
  }

  private async load(): Promise<void> {
    if (!canOpenPdfs || !this.isOpen || this.pdf) return;
    const hadFailed = this.hasFailed;
    try {
      const content = await this.file.loadPdfBytes();
      this.pdf = content && this.isOpen ? await openPdf(content) : null;
      this.hasFailed = content === null;
    } catch {
      // pdf.js cannot parse every file that the API accepts.
      this.hasFailed = true;
    }
    if (this.hasFailed !== hadFailed) this.onAvailabilityChange();
    this.show();
    await this.drawThumbnails();
    if (this.file.needsApproval) this.grid.closest('li')?.scrollIntoView({ block: 'start' });
  }

  private async unload(): Promise<void> {
    const { pdf } = this;
    this.pdf = null;
    this.firstPage = 1;
    this.grid.replaceChildren();
    await pdf?.loadingTask.destroy();
  }

  private scrollByPages(by: number): void {
    this.firstPage += by;
    void this.drawThumbnails();
  }

  private async drawThumbnails(): Promise<void> {
    const { pdf, firstPage: first } = this;
    if (!pdf) return;
    const count = Math.min(thumbnailsPerView, pdf.numPages - first + 1);
    const thumbnails = Array.from({ length: count }, (_, i) => this.createThumbnail(first + i));
    this.grid.replaceChildren(...thumbnails);
    this.show();
    for (const [i, thumbnail] of thumbnails.entries()) {
      if (this.pdf !== pdf || this.firstPage !== first) return;
      try {
        const dotsPerInch = this.file.needsApproval ? approvalDpi : thumbnailDpi;
        const { canvas } = await renderPage(pdf, first + i, dotsPerInch * Math.min(2, devicePixelRatio));
        thumbnail.prepend(canvas);
      } catch {
        // The preview was closed or the page failed to render. The thumbnail still shows the page number.
      }
    }
  }

  private createThumbnail(page: number): HTMLButtonElement {
    const thumbnail = button('thumbnail', '', () => this.togglePageSelection(page));
    thumbnail.append(create('span', '', String(page)));
    thumbnail.value = String(page);
    return thumbnail;
  }

  private togglePageSelection(page: number): void {
    const count = this.pdf?.numPages ?? 0;
    const pages = togglePage(this.getSelectedPages(count), page, count);
    // At least one page must stay selected.
    if (pages === null) return;
    this.file.setOptions({ pages });
    void this.file.saveOptions();
  }

  private getSelectedPages(count: number): readonly number[] {
    const numbers = expandPageRange(this.file.options.pages, count);
    return typeof numbers === 'string' ? [] : numbers;
  }
}

/** Formats page numbers, collapsing consecutive ones into ranges: `1-3,7`. */
export function formatPageRanges(numbers: readonly number[]): string {
  const runs: { first: number; last: number }[] = [];
  for (const number of numbers) {
    const run = runs.at(-1);
    if (run && number === run.last + 1) run.last = number;
    else runs.push({ first: number, last: number });
  }
  return formatRanges(runs);
}

/**
 * Selects or deselects a page, and returns the new selection, such as `1-3,7`. Returns an empty string if all
 * pages are selected. Returns null if no page is selected.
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
