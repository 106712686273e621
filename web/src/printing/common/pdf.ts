import type { PDFDocumentProxy } from 'pdfjs-dist';

const pointsPerInch = 72;
/** The maximum canvas area. A larger canvas may be rejected by the browser or exhaust a phone's memory. */
const maxPixels = 16_000_000;

/** The oldest browsers for which `canOpenPdfs` is true. */
export const oldestPdfBrowsers = { chrome: '126', firefox: '126', safari: '18' };

/**
 * Whether this browser is recent enough for pdf.js, which needs Chrome 125 or Safari 18. `URL.parse` came with
 * `oldestPdfBrowsers`, so the check needs neither the user agent string nor a download of the library.
 */
export const canOpenPdfs = 'parse' in URL;

/**
 * Opens a PDF, loading pdf.js on first use. Rejects if the file is unreadable. Check `canOpenPdfs` first.
 *
 * Both the library and its worker must be the legacy build. The default build calls functions such as
 * `Map.getOrInsertComputed`, which Safari has only since 26.2.
 *
 * The files come from strangers, so use pdf.js only to read pages and draw them on a canvas: without its viewer,
 * scripts in PDFs or XFA forms.
 */
export async function openPdf(data: Uint8Array): Promise<PDFDocumentProxy> {
  const { getDocument, GlobalWorkerOptions } = await import('pdfjs-dist/legacy/build/pdf.mjs');
  GlobalWorkerOptions.workerPort ??= new Worker(
    new URL('pdfjs-dist/legacy/build/pdf.worker.min.mjs', import.meta.url),
    { type: 'module' },
  );
  return getDocument({
    data,
    enableXfa: false,
    cMapUrl: '/pdfjs/cmaps/',
    cMapPacked: true,
    standardFontDataUrl: '/pdfjs/standard_fonts/',
    wasmUrl: '/pdfjs/wasm/',
  }).promise;
}

export interface RenderedPage {
  readonly canvas: HTMLCanvasElement;
  /** The paper size, in points (1/72 inch). */
  readonly width: number;
  readonly height: number;
}

/**
 * Renders a page as it is printed, which leaves out what is only for the screen, such as a form's buttons. Uses
 * a lower resolution than `dotsPerInch` if the canvas would exceed `maxPixels`.
 */
export async function renderPage(
  pdf: PDFDocumentProxy,
  number: number,
  dotsPerInch: number,
): Promise<RenderedPage> {
  const page = await pdf.getPage(number);
  try {
    const { width, height } = page.getViewport({ scale: 1 });
    const wanted = dotsPerInch / pointsPerInch;
    const scale = Math.min(wanted, Math.sqrt(maxPixels / (width * height)));
    const viewport = page.getViewport({ scale });
    const canvas = document.createElement('canvas');
    canvas.width = Math.max(1, Math.floor(viewport.width));
    canvas.height = Math.max(1, Math.floor(viewport.height));
    await page.render({ canvas, viewport, intent: 'print' }).promise;
    return { canvas, width, height };
  } finally {
    page.cleanup();
  }
}
