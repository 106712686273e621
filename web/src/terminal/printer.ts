import { expandPageRange, type PrintOptions } from '../printing/pages';
import { openPdf, renderPage } from '../printing/pdf';
import { pause } from '../ui/ask';
import { create } from '../ui/dom';
import type { JobFile, KioskJob } from './hub';

const printTimeoutMs = 180_000;
const simulatedSheetMs = 1_000;
const maxSimulatedSheets = 12;
const a4Points = { width: 595, height: 842 };

/** The print failures that the browser can detect. */
export type Failure = 'file-missing' | 'file-unreadable' | 'pages-missing' | 'no-answer' | 'not-taken';

export class PrintFailure extends Error {
  constructor(readonly reason: Failure) {
    super(reason);
  }
}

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
 * Lists the page to print on each side of the sheets, with null for a blank side. On a printer that always
 * prints both sides, a one-sided sheet gets a blank back, so that the next page starts on a new sheet.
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
}

/** A real or simulated printer. */
export interface PrintTarget {
  readonly batchSize: number;
  readonly dotsPerInch: number;
  /** Whether the printer always prints on both sides. */
  readonly isDuplex: boolean;
  print(sides: readonly SheetSide[]): Promise<void>;
}

/** Prints a job's files in order, in batches of sheets to bound memory use. */
export async function printJob(
  job: KioskJob,
  fetchFile: (file: JobFile) => Promise<Uint8Array>,
  target: PrintTarget,
  onSheet: (sheet: number) => void,
): Promise<void> {
  let sheet = 0;
  for (const file of job.files) {
    const data = await fetchFile(file);
    const pdf = await openPdf(data).catch(() => {
      throw new PrintFailure('file-unreadable');
    });
    try {
      const sheets = layOutSheets(file.options, pdf.numPages);
      if (!sheets) throw new PrintFailure('pages-missing');
      for (const batch of toBatches(sheets, target.batchSize)) {
        const sides: SheetSide[] = [];
        for (const number of listPagesBySide(batch, target.isDuplex)) {
          sides.push(
            number === null
              ? createBlankSide(sides.at(-1))
              : await renderSide(pdf, number, target.dotsPerInch),
          );
        }
        await target.print(sides);
        sheet += batch.length;
        onSheet(sheet);
      }
    } finally {
      await pdf.loadingTask.destroy();
    }
  }
}

const createBlankSide = (side: SheetSide | undefined): SheetSide => ({
  picture: null,
  width: side?.width ?? a4Points.width,
  height: side?.height ?? a4Points.height,
});

async function renderSide(
  pdf: Awaited<ReturnType<typeof openPdf>>,
  number: number,
  dotsPerInch: number,
): Promise<SheetSide> {
  const { canvas, width, height } = await renderPage(pdf, number, dotsPerInch, 'print').catch(() => {
    throw new PrintFailure('file-unreadable');
  });
  const picture = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  // Free the pixels now instead of waiting for garbage collection.
  canvas.width = canvas.height = 0;
  if (!picture) throw new PrintFailure('file-unreadable');
  return { picture, width, height };
}

/** Prints through `window.print()`. A browser started with --kiosk-printing shows no dialog. */
export class BrowserPrinter implements PrintTarget {
  /** The number of sheets per `window.print()` call. It limits the rendered images held in memory. */
  readonly batchSize = 10;
  readonly dotsPerInch = 200;

  constructor(
    private readonly container: HTMLElement,
    readonly isDuplex: boolean,
  ) {}

  async print(sides: readonly SheetSide[]): Promise<void> {
    const rules = createPageRules(sides);
    const objectUrls: string[] = [];
    try {
      const papers = sides.map((side) => {
        const paper = create('div', 'paper');
        paper.style.setProperty('page', getCssPageName(side));
        paper.style.width = `${side.width}pt`;
        paper.style.height = `${side.height}pt`;
        if (side.picture) {
          const image = create('img', '');
          image.src = URL.createObjectURL(side.picture);
          objectUrls.push(image.src);
          paper.append(image);
        }
        return paper;
      });
      this.container.replaceChildren(...papers);
      await Promise.all([...this.container.querySelectorAll('img')].map((image) => image.decode()));
      document.adoptedStyleSheets = [...document.adoptedStyleSheets, rules];
      await printAndWait();
    } finally {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== rules);
      this.container.replaceChildren();
      for (const address of objectUrls) URL.revokeObjectURL(address);
    }
  }
}

/** Creates `@page` rules that match the paper to each page's size, without margins. */
function createPageRules(sides: readonly SheetSide[]): CSSStyleSheet {
  const rules = new CSSStyleSheet();
  const sizes = new Map(sides.map((side) => [getCssPageName(side), `${side.width}pt ${side.height}pt`]));
  rules.replaceSync(
    [...sizes].map(([name, size]) => `@page ${name} { size: ${size}; margin: 0 }`).join('\n') +
      `\n@page { size: ${[...sizes.values()][0]}; margin: 0 }`,
  );
  return rules;
}

const getCssPageName = ({ width, height }: SheetSide): string =>
  `p${Math.round(width * 10)}x${Math.round(height * 10)}`;

const printAndWait = (): Promise<void> =>
  new Promise((resolve, reject) => {
    const timer = window.setTimeout(() => reject(new PrintFailure('no-answer')), printTimeoutMs);
    window.onafterprint = () => {
      window.clearTimeout(timer);
      resolve();
    };
    window.print();
  });

/** A simulated printer that displays its sheets on the page. */
export class SimulatedPrinter implements PrintTarget {
  readonly batchSize = 1;
  readonly dotsPerInch = 40;
  readonly isDuplex = false;

  constructor(private readonly list: HTMLElement) {}

  async print(sides: readonly SheetSide[]): Promise<void> {
    await pause(simulatedSheetMs);
    const sheet = create('li', 'tray-sheet');
    for (const side of sides) {
      const image = create('img', '');
      image.alt = '';
      image.src = side.picture ? URL.createObjectURL(side.picture) : '';
      sheet.append(image);
    }
    this.list.prepend(sheet);
    while (this.list.children.length > maxSimulatedSheets) {
      const oldest = this.list.lastElementChild!;
      for (const image of oldest.querySelectorAll('img')) URL.revokeObjectURL(image.src);
      oldest.remove();
    }
  }
}
