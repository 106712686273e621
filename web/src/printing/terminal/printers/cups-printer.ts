import type { PDFDocumentProxy } from 'pdfjs-dist';
import { findAnnotatedPages } from '../../common/annotations';
import { expandPageRange } from '../../common/pages';
import { openPdf } from '../../common/pdf';
import type { Launcher, LauncherRequest } from './launcher';
import { renderAsPdf } from './picture-pdf';
import { PrintFailure, runUntilCancelled, type FilePrinter, type FileToPrint } from '../jobs/print-job';

const millimetresPerPoint = 25.4 / 72;

/** Prints PDFs with CUPS, through the launcher. */
export class CupsPrinter implements FilePrinter {
  constructor(private readonly launcher: Pick<Launcher, 'print'>) {}

  async print(file: FileToPrint): Promise<void> {
    const request = await runUntilCancelled(() => createRequest(file), file.cancellation);
    await this.launcher.print(request, file);
  }
}

async function createRequest({ data, options, isBadge }: FileToPrint): Promise<LauncherRequest> {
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
 * CUPS would not draw them as the preview does.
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
