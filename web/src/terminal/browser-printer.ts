import { create } from '../ui/dom';
import { PrintFailure, type PrintTarget, type SheetSide } from './print-job';

const printTimeoutMs = 180_000;

/** Prints through `window.print()`. A browser started with --kiosk-printing shows no dialog. */
export class BrowserPrinter implements PrintTarget {
  /** The number of sheets per `window.print()` call. Small batches keep few page images in memory. */
  readonly sheetsPerBatch = 10;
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

/**
 * Creates a CSS `@page` rule for each page size, so that every page prints at its own size with no margin.
 */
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
