import { L } from '../../../shared/i18n';
import { officeFormats } from './formats';

export const joinFormatNames = (formats: readonly string[]): string => formats.join(', ').toUpperCase();

/** Names the kinds of files if the usual formats of each are accepted. A refused file gets the whole list. */
export function summariseFormats(formats: readonly string[]): string {
  if (!['pdf', 'jpeg', 'png'].every((format) => formats.includes(format))) return joinFormatNames(formats);
  if (officeFormats.every((format) => formats.includes(format)))
    return L('PDFs, photos and office documents');
  return officeFormats.some((format) => formats.includes(format))
    ? joinFormatNames(formats)
    : L('PDFs and photos');
}
