// Vite's configuration imports this file for the manifests, so it must not import the pages' translations.

/**
 * The formats that have several file extensions. For any other format, such as `pdf`, the name is the
 * extension.
 */
const extensionsByFormat: Readonly<Record<string, readonly string[]>> = {
  jpeg: ['jpg', 'jpeg'],
  heic: ['heic', 'heif'],
  tiff: ['tif', 'tiff'],
  csv: ['csv', 'tsv'],
};
const photoFormats = ['jpeg', 'png', 'heic', 'webp', 'tiff', 'gif'];
export const officeFormats = [
  'docx',
  'doc',
  'odt',
  'xlsx',
  'xls',
  'ods',
  'pptx',
  'ppt',
  'odp',
  'rtf',
  'txt',
  'csv',
];

export const allFormats = ['pdf', ...photoFormats, ...officeFormats];

export const isPhoto = (format: string | null): boolean => photoFormats.includes(format ?? '');

/** Returns the extensions and MIME types of the formats. For `pdf`, they are `.pdf` and `application/pdf`. */
export const getAcceptedTypes = (formats: readonly string[]): string[] =>
  formats.flatMap((format) => [
    ...(extensionsByFormat[format] ?? [format]).map((extension) => `.${extension}`),
    ...getMimeTypes(format),
  ]);

function getMimeTypes(format: string): string[] {
  if (isPhoto(format)) return [`image/${format}`];
  return format === 'pdf' ? ['application/pdf'] : [];
}

/**
 * Returns the format that matches a file's MIME type or extension, or null. This is only a quick check before
 * the upload. The API checks the file's content.
 */
export function detectFormat(
  file: { name: string; type: string },
  formats: readonly string[],
): string | null {
  const hints = [file.type, /\.[^.]*$/.exec(file.name.toLowerCase())?.[0]];
  return formats.find((format) => getAcceptedTypes([format]).some((type) => hints.includes(type))) ?? null;
}

const formatsByFirstBytes: Readonly<Record<string, string>> = {
  '255,216,255': 'jpeg',
  '137,80,78': 'png',
};

/** Recognises a JPEG or PNG by its content, whatever its name. Returns null for any other file. */
export async function sniffPhotoFormat(file: Blob): Promise<string | null> {
  try {
    return formatsByFirstBytes[new Uint8Array(await file.slice(0, 3).arrayBuffer()).join()] ?? null;
  } catch {
    // The file is unreadable, which its upload will report.
    return null;
  }
}
