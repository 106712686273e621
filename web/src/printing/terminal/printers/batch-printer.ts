import { expandPageRange, type PrintOptions } from '../../common/pages';
import { openPdf, renderPage } from '../../common/pdf';
import { PrintFailure, type FilePrinter, type FileToPrint } from '../jobs/print-job';

const a4SizeInPoints = { width: 595, height: 842 };

/** The page numbers on the two sides of a sheet. */
export interface Sheet {
  readonly front: number;
  readonly back: number | null;
}

/**
 * Lays out a file's sheets in print order, starting each copy on a new sheet. Returns null if the page range
 * is invalid.
 */
export function layOutSheets(options: PrintOptions, pageCount: number): readonly Sheet[] | null {
  const pages = expandPageRange(options.pages, pageCount);
  if (typeof pages === 'string') return null;
  const copy: Sheet[] = [];
  const step = options.twoSided ? 2 : 1;
  for (let i = 0; i < pages.length; i += step) {
    copy.push({ front: pages[i]!, back: (options.twoSided ? pages[i + 1] : undefined) ?? null });
  }
  return Array.from({ length: options.copies }, () => copy).flat();
}

export function toBatches<T>(all: readonly T[], size: number): readonly (readonly T[])[] {
  return Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));
}

/**
 * Lists the page for each side of the sheets. Null is a blank side. A duplex printer always uses both sides,
 * so one-sided pages 1, 2 and 3 become `[1, null, 2, null, 3]`.
 */
export function listPagesBySide(sheets: readonly Sheet[], isDuplex: boolean): readonly (number | null)[] {
  const sides = sheets.flatMap(({ front, back }) => (isDuplex || back !== null ? [front, back] : [front]));
  return sides.at(-1) === null ? sides.slice(0, -1) : sides;
}

/** A rendered side of a sheet. `picture` is null for a blank side. */
export interface SheetSide {
  readonly picture: Blob | null;
  /** The paper size, in points (1/72 inch). */
  readonly width: number;
  readonly height: number;
  readonly isUpsideDown?: boolean;
}

/** Turns every back upside down, so that the sheets of a long-edge printer flip on their short edge. */
export const turnBacks = (sides: readonly SheetSide[]): SheetSide[] =>
  sides.map((side, index) => ({ ...side, isUpsideDown: index % 2 === 1 }));

/** A real or simulated printer that takes pictures of pages. */
export interface PrintTarget {
  readonly sheetsPerBatch: number;
  readonly dotsPerInch: number;
  /** Whether the printer always prints on both sides. */
  readonly isDuplex: boolean;
  /**
   * @param commit Must be awaited just before the sheets can no longer be held back. It counts them, or
   *   rejects if the job was cancelled.
   */
  print(sides: readonly SheetSide[], commit: () => Promise<void>): Promise<void>;
}

/** Prints a file as pictures. It renders only a few sheets at a time, to save memory. */
export class BatchPrinter implements FilePrinter {
  constructor(private readonly target: PrintTarget) {}

  async print({ data, options, onSheets, cancellation }: FileToPrint): Promise<void> {
    const { target } = this;
    const pdf = await openPdf(data);
    try {
      const sheets = layOutSheets(options, pdf.numPages);
      if (!sheets) throw new PrintFailure('pages-missing');
      let handedOver = 0;
      for (const batch of toBatches(sheets, target.sheetsPerBatch)) {
        const sides: SheetSide[] = [];
        for (const number of listPagesBySide(batch, target.isDuplex)) {
          cancellation.throwIfAborted();
          sides.push(
            number === null
              ? createBlankSide(sides.at(-1))
              : await renderSide(pdf, number, target.dotsPerInch),
          );
        }
        await target.print(target.isDuplex && options.shortEdge ? turnBacks(sides) : sides, async () => {
          cancellation.throwIfAborted();
          handedOver += batch.length;
          await onSheets(handedOver);
        });
      }
    } finally {
      await pdf.loadingTask.destroy();
    }
  }
}

const createBlankSide = (side: SheetSide | undefined): SheetSide => ({
  picture: null,
  width: side?.width ?? a4SizeInPoints.width,
  height: side?.height ?? a4SizeInPoints.height,
});

async function renderSide(
  pdf: Awaited<ReturnType<typeof openPdf>>,
  number: number,
  dotsPerInch: number,
): Promise<SheetSide> {
  const { canvas, width, height } = await renderPage(pdf, number, dotsPerInch);
  const picture = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  // Free the pixels now instead of waiting for garbage collection.
  canvas.width = canvas.height = 0;
  if (!picture) throw new PrintFailure('file-unreadable');
  return { picture, width, height };
}
