import type { PDFDocumentProxy } from 'pdfjs-dist';

/** The annotation flag that asks for printing (ISO 32000-1, 12.5.3). */
const printFlag = 4;

/** The part of pdf.js's description of an annotation that tells whether it can appear on paper. */
export interface Annotation {
  readonly subtype: string | null;
  readonly annotationFlags: number;
  readonly hasAppearance: boolean;
  readonly borderStyle: { readonly width: number };
}

/** Whether any renderer may draw the annotation on paper. The links of an ordinary document draw nothing. */
export function canAppearOnPaper(annotation: Annotation): boolean {
  if ((annotation.annotationFlags & printFlag) === 0) return false;
  return annotation.subtype !== 'Link' || annotation.hasAppearance || annotation.borderStyle.width > 0;
}

/**
 * Returns those of the pages that have form fields or comments to print, each once. Renderers disagree about
 * how to draw these.
 */
export async function findAnnotatedPages(pdf: PDFDocumentProxy, pages: readonly number[]): Promise<number[]> {
  const annotated: number[] = [];
  for (const number of new Set(pages)) {
    try {
      const page = await pdf.getPage(number);
      const annotations = (await page.getAnnotations({ intent: 'any' })) as Annotation[];
      if (annotations.some(canAppearOnPaper)) annotated.push(number);
    } catch {
      // A page that pdf.js cannot read has no preview to agree with. Another renderer may still print it.
    }
  }
  return annotated;
}
