/** The endings of each format that the server may convert. It judges a file by its bytes; a name only saves sending one in vain. */
const endings: Readonly<Record<string, readonly string[]>> = {
  jpeg: ['jpg', 'jpeg'],
  heic: ['heic', 'heif'],
};
const photos = ['jpeg', 'png', 'heic', 'webp'];

export const allFormats = ['pdf', ...photos, 'docx', 'odt', 'xlsx', 'ods', 'pptx', 'odp', 'rtf', 'txt'];

export const isPhoto = (format: string | null): boolean => photos.includes(format ?? '');

/** For a file picker and a share target. */
export const acceptedTypes = (formats: readonly string[]): string[] =>
  formats.flatMap((format) => [
    ...(endings[format] ?? [format]).map((ending) => `.${ending}`),
    ...(isPhoto(format) ? [`image/${format}`] : format === 'pdf' ? ['application/pdf'] : []),
  ]);

/** Which of these formats a file says it is; null for none. */
export function formatOf(file: { name: string; type: string }, formats: readonly string[]): string | null {
  const signs = [file.type, /\.[^.]*$/.exec(file.name.toLowerCase())?.[0]];
  return formats.find((format) => acceptedTypes([format]).some((type) => signs.includes(type))) ?? null;
}

export const formatNames = (formats: readonly string[]): string => formats.join(', ').toUpperCase();
