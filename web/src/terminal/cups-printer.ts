import { expandPageRange } from '../printing/pages';
import { openPdf } from '../printing/pdf';
import type { Launcher, LauncherRequest } from './launcher';
import { PrintFailure } from './print-job';
import type { JobFile, KioskJob } from './terminal-hub';

const millimetresPerPoint = 25.4 / 72;

/** Prints the original PDFs with CUPS, through the launcher. */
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
        const request = await this.prepare(await fetchFile(file), file, job.isBadge === true);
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
    const isWholeFile = pages.length === pdf.numPages && pages.every((page, index) => page === index + 1);
    const { width, height } = (await pdf.getPage(pages[0]!)).getViewport({ scale: 1 });
    return {
      pdf: encoded,
      pages: isWholeFile ? null : pages,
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

function toBase64(data: Uint8Array): string {
  // A function accepts only a limited number of arguments.
  const chunkSize = 0x8000;
  let text = '';
  for (let start = 0; start < data.length; start += chunkSize) {
    text += String.fromCharCode(...data.subarray(start, start + chunkSize));
  }
  return btoa(text);
}
