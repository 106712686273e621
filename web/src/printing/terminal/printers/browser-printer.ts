import { create } from '../../../shared/ui/dom';
import type { PrintTarget, SheetSide } from './batch-printer';
import { PrintFailure } from '../jobs/print-job';

const printTimeoutMs = 180_000;
const repeatIntervalMs = 1_000;

/**
 * Prints through `window.print()`. A browser started with --kiosk-printing shows no dialog. A page cannot see
 * what comes out, so sheets count from the moment of that call.
 */
export class BrowserPrinter implements PrintTarget {
  /** The number of sheets per `window.print()` call. Small batches keep few page images in memory. */
  readonly sheetsPerBatch = 10;
  readonly dotsPerInch = 200;
  /** Whether this browser fires `beforeprint` within `window.print()`, so that an ignored call can be told. */
  private announcesPrints = false;

  constructor(
    private readonly container: HTMLElement,
    readonly isDuplex: boolean,
  ) {}

  async print(sides: readonly SheetSide[], commit: () => Promise<void>): Promise<void> {
    const rules = new CSSStyleSheet();
    // Name only the orientation. The browser centres a page of another size on the paper, and prints its own
    // header and footer in the space around it.
    const isPaperLandscape = isLandscape(sides[0]!);
    rules.replaceSync(`@page { size: ${isPaperLandscape ? 'landscape' : 'portrait'}; margin: 0 }`);
    const objectUrls: string[] = [];
    try {
      const papers = sides.map((side) => {
        const paper = create('div', 'paper');
        paper.classList.toggle('paper-turned', isLandscape(side) !== isPaperLandscape);
        paper.classList.toggle('paper-upside-down', side.isUpsideDown === true);
        paper.style.setProperty('--width', `${side.width}pt`);
        paper.style.setProperty('--height', `${side.height}pt`);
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
      await commit();
      await this.printAndWait();
    } finally {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== rules);
      this.container.replaceChildren();
      for (const address of objectUrls) URL.revokeObjectURL(address);
    }
  }

  /** Chromium ignores a call that follows the last one too soon, for up to 32 seconds, so it is repeated. */
  private async printAndWait(): Promise<void> {
    let timeout = 0;
    let repetition = 0;
    let hasBegun = false;
    const call = () => {
      if (hasBegun) return;
      window.print();
      this.announcesPrints ||= hasBegun;
      if (this.announcesPrints) repetition = window.setTimeout(call, repeatIntervalMs);
    };
    try {
      await new Promise<void>((resolve, reject) => {
        timeout = window.setTimeout(() => reject(new PrintFailure('no-answer')), printTimeoutMs);
        window.onbeforeprint = () => (hasBegun = true);
        window.onafterprint = () => resolve();
        call();
      });
    } finally {
      window.clearTimeout(timeout);
      window.clearTimeout(repetition);
    }
  }
}

const isLandscape = ({ width, height }: SheetSide): boolean => width > height;
