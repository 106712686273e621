import { pageNumbers, type PrintOptions } from '../printing/pages';
import { openPdf, renderPage } from '../printing/pdf';
import { pause } from '../ui/ask';
import { create } from '../ui/dom';
import type { JobFile, KioskJob } from './hub';

const printPatienceMs = 180_000;
/** Of a printer that is none: how long a sheet takes, and how many lie there. */
const [sheetMs, shownSheets] = [1_000, 12];

/** Why a terminal stands or failed, as far as a browser can know it. */
export type Failure = 'file-missing' | 'file-unreadable' | 'pages-missing' | 'no-answer' | 'not-taken';

export class PrintFailure extends Error {
  constructor(readonly reason: Failure) {
    super(reason);
  }
}

/** One sheet of paper; the page numbers of its sides. */
export interface Sheet {
  readonly front: number;
  readonly back: number | null;
}

/** The sheets of a file in the order of printing: each copy begins on a new one. Null for pages that the file does not have. */
export function sheetsOf(options: PrintOptions, pageCount: number): readonly Sheet[] | null {
  const pages = pageNumbers(options.pages, pageCount);
  if (typeof pages === 'string') return null;
  const copy: Sheet[] = [];
  const step = options.twoSided ? 2 : 1;
  for (let i = 0; i < pages.length; i += step) {
    copy.push({ front: pages[i]!, back: (options.twoSided ? pages[i + 1] : undefined) ?? null });
  }
  return Array.from({ length: options.copies }, () => copy).flat();
}

export function batchesOf<T>(all: readonly T[], size: number): readonly (readonly T[])[] {
  return Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));
}

/**
 * The sides that are given to the printer; null is an empty one. A printer that turns every sheet needs a back for each,
 * so that the next front does not get onto it.
 */
export function sidesOf(sheets: readonly Sheet[], turns: boolean): readonly (number | null)[] {
  const sides = sheets.flatMap(({ front, back }) => (turns || back !== null ? [front, back] : [front]));
  return sides.at(-1) === null ? sides.slice(0, -1) : sides;
}

/** A side of a sheet as a picture; null is an empty one. */
export interface Side {
  readonly picture: Blob | null;
  /** Of the paper, in points of 1/72 inch. */
  readonly width: number;
  readonly height: number;
}

/** Where the sheets come out. */
export interface Outlet {
  readonly sheetsAtOnce: number;
  readonly dotsPerInch: number;
  /** Whether the printer uses both sides of all it is given. */
  readonly turns: boolean;
  put(sides: readonly Side[]): Promise<void>;
}

/** Prints the files of a job in order, a few sheets at a time, so that memory does not grow with the job. */
export async function printJob(
  job: KioskJob,
  fetchFile: (file: JobFile) => Promise<Uint8Array>,
  outlet: Outlet,
  onSheet: (sheet: number) => void,
): Promise<void> {
  let sheet = 0;
  for (const file of job.files) {
    const data = await fetchFile(file);
    const pdf = await openPdf(data).catch(() => {
      throw new PrintFailure('file-unreadable');
    });
    try {
      const sheets = sheetsOf(file.options, pdf.numPages);
      if (!sheets) throw new PrintFailure('pages-missing');
      for (const batch of batchesOf(sheets, outlet.sheetsAtOnce)) {
        const sides: Side[] = [];
        for (const number of sidesOf(batch, outlet.turns)) {
          sides.push(number === null ? emptyLike(sides.at(-1)) : await draw(pdf, number, outlet.dotsPerInch));
        }
        await outlet.put(sides);
        sheet += batch.length;
        onSheet(sheet);
      }
    } finally {
      await pdf.loadingTask.destroy();
    }
  }
}

const emptyLike = (side: Side | undefined): Side => ({
  picture: null,
  width: side?.width ?? 595,
  height: side?.height ?? 842,
});

async function draw(
  pdf: Awaited<ReturnType<typeof openPdf>>,
  number: number,
  dotsPerInch: number,
): Promise<Side> {
  const { canvas, width, height } = await renderPage(pdf, number, dotsPerInch, 'print').catch(() => {
    throw new PrintFailure('file-unreadable');
  });
  const picture = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  // frees the pixels at once, without waiting for the collector
  canvas.width = canvas.height = 0;
  if (!picture) throw new PrintFailure('file-unreadable');
  return { picture, width, height };
}

/** The real printer, by the browser's own printing; started with --kiosk-printing it asks nobody. */
export class Paper implements Outlet {
  /** More would hold too many pictures in memory. */
  readonly sheetsAtOnce = 10;
  readonly dotsPerInch = 200;

  constructor(
    private readonly container: HTMLElement,
    readonly turns: boolean,
  ) {}

  async put(sides: readonly Side[]): Promise<void> {
    const rules = pageRules(sides);
    const addresses: string[] = [];
    try {
      const papers = sides.map((side) => {
        const paper = create('div', 'paper');
        paper.style.setProperty('page', pageName(side));
        paper.style.width = `${side.width}pt`;
        paper.style.height = `${side.height}pt`;
        if (side.picture) {
          const image = create('img', '');
          image.src = URL.createObjectURL(side.picture);
          addresses.push(image.src);
          paper.append(image);
        }
        return paper;
      });
      this.container.replaceChildren(...papers);
      await Promise.all([...this.container.querySelectorAll('img')].map((image) => image.decode()));
      document.adoptedStyleSheets = [...document.adoptedStyleSheets, rules];
      await printed();
    } finally {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== rules);
      this.container.replaceChildren();
      for (const address of addresses) URL.revokeObjectURL(address);
    }
  }
}

/** The paper is as large as the page, without margins of the browser's. */
function pageRules(sides: readonly Side[]): CSSStyleSheet {
  const rules = new CSSStyleSheet();
  const sizes = new Map(sides.map((side) => [pageName(side), `${side.width}pt ${side.height}pt`]));
  rules.replaceSync(
    [...sizes].map(([name, size]) => `@page ${name} { size: ${size}; margin: 0 }`).join('\n') +
      `\n@page { size: ${[...sizes.values()][0]}; margin: 0 }`,
  );
  return rules;
}

const pageName = ({ width, height }: Side): string => `p${Math.round(width * 10)}x${Math.round(height * 10)}`;

const printed = (): Promise<void> =>
  new Promise((resolve, reject) => {
    const timer = window.setTimeout(() => reject(new PrintFailure('no-answer')), printPatienceMs);
    window.onafterprint = () => {
      window.clearTimeout(timer);
      resolve();
    };
    window.print();
  });

/** A printer that is none: its sheets lie on the page. */
export class Tray implements Outlet {
  readonly sheetsAtOnce = 1;
  readonly dotsPerInch = 40;
  readonly turns = false;

  constructor(private readonly list: HTMLElement) {}

  async put(sides: readonly Side[]): Promise<void> {
    await pause(sheetMs);
    const sheet = create('li', 'tray-sheet');
    for (const side of sides) {
      const image = create('img', '');
      image.alt = '';
      image.src = side.picture ? URL.createObjectURL(side.picture) : '';
      sheet.append(image);
    }
    this.list.prepend(sheet);
    while (this.list.children.length > shownSheets) {
      const oldest = this.list.lastElementChild!;
      for (const image of oldest.querySelectorAll('img')) URL.revokeObjectURL(image.src);
      oldest.remove();
    }
  }
}
