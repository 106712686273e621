import type { PDFDocumentProxy } from 'pdfjs-dist';
import { renderPage } from '../../common/pdf';
import { PrintFailure } from '../jobs/print-job';

/** In dots per inch. A page gets the first resolution at which it fits its share of `maxBytes`. */
const resolutions = [300, 200, 150, 100];
/** With the original, and in Base64, the pictures must stay below the launcher's MAX_MESSAGE_BYTES. */
const maxBytes = 80_000_000;
const jpegQuality = 0.92;

/** A page as a JPEG. */
interface PagePicture {
  readonly jpeg: Blob;
  readonly columns: number;
  readonly rows: number;
  /** The paper size, in points (1/72 inch). */
  readonly width: number;
  readonly height: number;
}

/** Draws pages as the preview does, and returns a PDF that has only those pictures, in the same order. */
export async function renderAsPdf(pdf: PDFDocumentProxy, pages: readonly number[]): Promise<Uint8Array> {
  const pictures: PagePicture[] = [];
  for (const number of pages) pictures.push(await renderPicture(pdf, number, maxBytes / pages.length));
  return new Uint8Array(await writePicturePdf(pictures).arrayBuffer());
}

async function renderPicture(pdf: PDFDocumentProxy, number: number, maxSize: number): Promise<PagePicture> {
  for (const dotsPerInch of resolutions) {
    const { canvas, width, height } = await renderPage(pdf, number, dotsPerInch);
    const { width: columns, height: rows } = canvas;
    const jpeg = await new Promise<Blob | null>((resolve) =>
      canvas.toBlob(resolve, 'image/jpeg', jpegQuality),
    );
    // Free the pixels now instead of waiting for garbage collection.
    canvas.width = canvas.height = 0;
    if (jpeg && jpeg.size <= maxSize) return { jpeg, columns, rows, width, height };
  }
  throw new PrintFailure('file-unreadable');
}

/** Writes a PDF (ISO 32000-1, 7.5) in which each picture fills a page. */
function writePicturePdf(pictures: readonly PagePicture[]): Blob {
  // Objects 1 and 2 are the catalog and the page tree. Each page then has three: itself, its content and its image.
  const getPageId = (index: number) => 3 + 3 * index;
  const kids = pictures.map((_, index) => `${getPageId(index)} 0 R`).join(' ');
  const objects = [
    new Blob(['<< /Type /Catalog /Pages 2 0 R >>']),
    new Blob([`<< /Type /Pages /Count ${pictures.length} /Kids [${kids}] >>`]),
    ...pictures.flatMap((picture, index) => createPageObjects(picture, getPageId(index))),
  ];

  const header = '%PDF-1.4\n';
  const body = objects.map((object, index) => new Blob([`${index + 1} 0 obj\n`, object, '\nendobj\n']));
  let offset = header.length;
  let table = `xref\n0 ${body.length + 1}\n0000000000 65535 f \n`;
  for (const object of body) {
    table += `${String(offset).padStart(10, '0')} 00000 n \n`;
    offset += object.size;
  }
  const trailer = `trailer\n<< /Size ${body.length + 1} /Root 1 0 R >>\nstartxref\n${offset}\n%%EOF\n`;
  return new Blob([header, ...body, table, trailer]);
}

function createPageObjects(picture: PagePicture, id: number): Blob[] {
  const width = picture.width.toFixed(2);
  const height = picture.height.toFixed(2);
  const resources = `/Resources << /XObject << /Picture ${id + 2} 0 R >> >>`;
  const page = `/Type /Page /Parent 2 0 R /MediaBox [0 0 ${width} ${height}] /Contents ${id + 1} 0 R`;
  const image = `/Type /XObject /Subtype /Image /Width ${picture.columns} /Height ${picture.rows}`;
  return [
    new Blob([`<< ${page} ${resources} >>`]),
    createStream('', new Blob([`q ${width} 0 0 ${height} 0 0 cm /Picture Do Q`])),
    createStream(`${image} /ColorSpace /DeviceRGB /BitsPerComponent 8 /Filter /DCTDecode`, picture.jpeg),
  ];
}

const createStream = (entries: string, data: Blob): Blob =>
  new Blob([`<< ${entries} /Length ${data.size} >>\nstream\n`, data, '\nendstream']);
