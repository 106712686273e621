import type { PDFDocumentProxy } from 'pdfjs-dist';
import { findAnnotatedPages } from '../printing/annotations';
import { expandPageRange } from '../printing/pages';
import { openPdf } from '../printing/pdf';
import type { Launcher, LauncherRequest } from './launcher';
import { renderAsPdf } from './picture-pdf';
import { PrintFailure } from './print-job';
import type { JobFile, KioskJob } from './terminal-hub';

const millimetresPerPoint = 25.4 / 72;

/** Prints PDFs with CUPS, through the launcher. */
export class CupsPrinter {
  constructor(
    private readonly launcher: Pick<Launcher, 'print'>,
    private readonly prepare = createRequest,
  ) {}

  /** Prints a job's files in order. A failure carries the number of sheets that came out before it. */
  async print(
    job: KioskJob,
    fetchFile: (file: JobFile) => Promise<Uint8Array>,
    onSheet: (sheet: number) => void,
    cancellation: AbortSignal,
  ): Promise<void> {
    let printed = 0;
    try {
      for (const file of job.files) {
        const printedBefore = printed;
        const count = (sheets: number) => {
          // A printer may count more than was charged, such as a separator sheet.
          const total = printedBefore + Math.min(sheets, file.sheets);
          if (total === printed) return;
          printed = total;
          onSheet(total);
        };
        const data = await fetchFile(file);
        const request = await this.prepare(data, file, job.isBadge === true);
        await this.launcher.print(request, count, cancellation);
        // Not every printer counts its sheets.
        count(file.sheets);
      }
    } catch (error) {
      if (!(error instanceof PrintFailure)) console.error(error);
      throw new PrintFailure(error instanceof PrintFailure ? error.reason : 'file-unreadable', printed);
    }
  }
}

async function createRequest(
  data: Uint8Array,
  { options }: JobFile,
  isBadge: boolean,
): Promise<LauncherRequest> {
  // Encode the file first, because pdf.js takes its buffer away.
  const encoded = toBase64(data);
  const pdf = await openPdf(data);
  try {
    const pages = expandPageRange(options.pages, pdf.numPages);
    if (typeof pages === 'string') throw new PrintFailure('pages-missing');
    const { width, height } = (await pdf.getPage(pages[0]!)).getViewport({ scale: 1 });
    return {
      ...(await chooseContent(pdf, encoded, pages)),
      copies: options.copies,
      twoSided: options.twoSided,
      shortEdge: options.shortEdge ?? false,
      colour: options.colour ?? null,
      pageSize: isBadge ? [width, height].map((points) => Math.round(points * millimetresPerPoint)) : null,
    };
  } finally {
    await pdf.loadingTask.destroy();
  }
}

/**
 * Keeps the original of ordinary pages, and replaces those with form fields or comments by pictures, because
 * CUPS would not draw them as the preview does (ADR 180).
 */
async function chooseContent(
  pdf: PDFDocumentProxy,
  original: string,
  pages: readonly number[],
): Promise<Pick<LauncherRequest, 'pdf' | 'pages' | 'replacements'>> {
  const annotated = await findAnnotatedPages(pdf, pages);
  if (annotated.length === 0) {
    const isWholeFile = pages.length === pdf.numPages && pages.every((page, index) => page === index + 1);
    return { pdf: original, pages: isWholeFile ? null : pages };
  }
  const replacements = { pdf: toBase64(await renderAsPdf(pdf, annotated)), pages: annotated };
  return { pdf: original, pages, replacements };
}

function toBase64(data: Uint8Array): string {
  // A function accepts only a limited number of arguments.
  const chunkSize = 0x8000;
  let text = '';
  for (let start = 0; start < data.length; start += chunkSize) {
    text += String.fromCharCode(...data.subarray(start, start + chunkSize));
  }
  return btoa(text);
}
