import type { PrintConfiguration } from '../../common/jobs';
import { expandPageRange, type PrintOptions } from '../../common/pages';
import type { Problem } from '../api/problem-messages';
import { createProblem, getLimitMessageValues } from '../api/problems';
import { allFormats, detectFormat, isPhoto } from './formats';

/** Returns why a file cannot be uploaded, or null. `format` is null if the file has none of the accepted formats. */
export function validateFile(
  file: File,
  format: string | null,
  configuration: PrintConfiguration,
): Problem | null {
  if (format === null && isPhoto(detectFormat(file, allFormats))) return createProblem('photo-format');
  if (format === null) return createProblem('wrong-format', getLimitMessageValues(configuration));
  if (file.size > configuration.maxSize)
    return createProblem('too-large', getLimitMessageValues(configuration));
  if (file.size === 0) return createProblem(format === 'pdf' ? 'corrupted' : 'not-converted');
  return null;
}

/** Returns why print options are invalid, or null. While they are unknown, the counts are 0 and null. */
export function validateOptions(
  options: PrintOptions,
  pageCount: number,
  sheetCount: number | null,
  maxSheets: number,
): Problem | null {
  if (!hasValidCopies(options, maxSheets)) return createProblem('copies-form', { sheets: maxSheets });
  const numbers = expandPageRange(options.pages, pageCount);
  if (numbers === 'form') return createProblem('pages-form');
  // The page count is unknown until the file is uploaded. Until then, accept any page number.
  if (numbers === 'beyond' && pageCount > 0) return createProblem('beyond', { pages: pageCount });
  return (sheetCount ?? 0) > maxSheets ? createProblem('too-many-sheets', { sheets: maxSheets }) : null;
}

/** An empty or unreadable field gives NaN. */
export const hasValidCopies = ({ copies }: PrintOptions, maxSheets: number): boolean =>
  Number.isInteger(copies) && copies >= 1 && copies <= maxSheets;
