/**
 * The file extensions of each format that has more than one. Other formats use their name as the extension.
 * Extensions serve only to reject unsupported files early, because the API checks the content.
 */
const extensions: Readonly<Record<string, readonly string[]>> = {
  jpeg: ['jpg', 'jpeg'],
  heic: ['heic', 'heif'],
};
const photoFormats = ['jpeg', 'png', 'heic', 'webp'];

export const allFormats = ['pdf', ...photoFormats, 'docx', 'odt', 'xlsx', 'ods', 'pptx', 'odp', 'rtf', 'txt'];

export const isPhoto = (format: string | null): boolean => photoFormats.includes(format ?? '');

/** Returns the extensions and MIME types for a file picker or share target. */
export const acceptedTypes = (formats: readonly string[]): string[] =>
  formats.flatMap((format) => [
    ...(extensions[format] ?? [format]).map((extension) => `.${extension}`),
    ...getMimeTypes(format),
  ]);

function getMimeTypes(format: string): string[] {
  if (isPhoto(format)) return [`image/${format}`];
  return format === 'pdf' ? ['application/pdf'] : [];
}

/** Returns the format that matches a file's MIME type or extension, or null. */
export function detectFormat(
  file: { name: string; type: string },
  formats: readonly string[],
): string | null {
  const hints = [file.type, /\.[^.]*$/.exec(file.name.toLowerCase())?.[0]];
  return formats.find((format) => acceptedTypes([format]).some((type) => hints.includes(type))) ?? null;
}

export const joinFormatNames = (formats: readonly string[]): string => formats.join(', ').toUpperCase();
