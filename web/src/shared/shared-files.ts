const cacheName = 'actors-shared-files';

/** The share target URL, to which the browser posts files shared from other apps. */
export const sharePath = '/print/share';

const nameHeader = 'x-name';

/** Stores files that another app shared with the print page, until the page calls `takeSharedFiles`. */
export async function saveSharedFiles(files: readonly File[]): Promise<void> {
  const cache = await caches.open(cacheName);
  for (const file of files) {
    const headers = { 'content-type': file.type, [nameHeader]: encodeURIComponent(file.name) };
    await cache.put(`${sharePath}/${crypto.randomUUID()}`, new Response(file, { headers }));
  }
}

/** Returns the files that another app shared with the print page, and removes them from the cache. */
export async function takeSharedFiles(): Promise<readonly File[]> {
  // Neither the Cache API nor share targets are available outside a secure context.
  if (!('caches' in globalThis) || !(await caches.has(cacheName))) return [];
  const cache = await caches.open(cacheName);
  const files: File[] = [];
  for (const key of await cache.keys()) {
    const response = await cache.match(key);
    if (!response) continue;
    const name = decodeURIComponent(response.headers.get(nameHeader) ?? 'file.pdf');
    files.push(new File([await response.blob()], name, { type: response.headers.get('content-type') ?? '' }));
  }
  await caches.delete(cacheName);
  return files;
}
