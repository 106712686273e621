const cacheName = 'actors-shared-files';

/** The share target URL, to which the browser posts files shared from other apps. */
export const shareTargetPath = '/print/share';

const fileNameHeader = 'x-name';
const sharedAtHeader = 'x-shared-at';

/** Stores files that another app shared with the print page, until the page calls `takeShareTargetFiles`. */
export async function saveShareTargetFiles(files: readonly File[]): Promise<void> {
  const cache = await caches.open(cacheName);
  for (const file of files) {
    const headers = {
      'content-type': file.type,
      [fileNameHeader]: encodeURIComponent(file.name),
      [sharedAtHeader]: String(Date.now()),
    };
    await cache.put(`${shareTargetPath}/${crypto.randomUUID()}`, new Response(file, { headers }));
  }
}

/**
 * Returns the files that another app shared with the print page, and removes them from the cache.
 * @param maxAgeMs An older file is dropped, because the person who shared it may have left.
 */
export async function takeShareTargetFiles(maxAgeMs: number): Promise<readonly File[]> {
  // Neither the Cache API nor share targets are available outside a secure context.
  if (!('caches' in globalThis) || !(await caches.has(cacheName))) return [];
  const cache = await caches.open(cacheName);
  const files: File[] = [];
  for (const key of await cache.keys()) {
    const response = await cache.match(key);
    if (!response || Date.now() - Number(response.headers.get(sharedAtHeader)) > maxAgeMs) continue;
    const name = decodeURIComponent(response.headers.get(fileNameHeader) ?? 'file.pdf');
    files.push(new File([await response.blob()], name, { type: response.headers.get('content-type') ?? '' }));
  }
  await caches.delete(cacheName);
  return files;
}
