import { estimateApiTime } from '../common/clock';
import type { ActorsDb, SnapshotHeader, SnapshotPage, StoredCursor, StoredReader } from '../storage/database';
import { normaliseSearchKeys } from '../certificates/names';
import { deleteSupersededCertificates } from '../storage/certificates';
import { isSnapshotOutdated } from '../storage/cursors';
import { parseHeader } from './format';
import { activateSnapshot, deleteUnusedPages, savePages } from './storage';

/** A download fails after this long without data. It has no total timeout, because a door's network can be slow. */
const idleTimeoutMs = 30_000;
/** In an event with sessions, a new snapshot drops the tickets of those that have passed. */
const maxAgeWithSessionsSeconds = 86_400;
const pagesPerTransaction = 16;
const sectionTerminator = 0x0c;

/**
 * - `offline`: the API was not reached.
 * - `failed`: the API has no snapshot to give yet, or the download was interrupted.
 */
export type DownloadResult = 'stored' | 'offline' | 'failed';

export function needsSnapshot(reader: StoredReader, cursor: StoredCursor): boolean {
  if (!cursor.snapshot || isSnapshotOutdated(reader, cursor)) return true;
  const age = estimateApiTime(reader) - cursor.snapshot.storedAt;
  return reader.rules.sessions !== undefined && age > maxAgeWithSessionsSeconds;
}

/**
 * Downloads a snapshot and makes it current. The previous one stays in use until then. The caller must prevent
 * concurrent downloads for the same reader.
 * @param onProgress Receives the stored fraction, from 0 to 1.
 */
export async function downloadSnapshot(
  db: ActorsDb,
  reader: StoredReader,
  onProgress: (fraction: number) => void,
): Promise<DownloadResult> {
  const abort = new AbortController();
  let idleTimer: ReturnType<typeof setTimeout> | undefined;
  const restartIdleTimer = () => {
    clearTimeout(idleTimer);
    idleTimer = setTimeout(() => abort.abort(), idleTimeoutMs);
  };
  try {
    restartIdleTimer();
    const url = `/pointage/snapshot?uuid=${reader.uuid}`;
    const response = await fetch(url, { cache: 'no-store', signal: abort.signal }).catch(() => null);
    if (!response) return abort.signal.aborted ? 'failed' : 'offline';
    if (!response.ok || !response.body) return 'failed';
    return await storeSnapshot(db, reader, readSections(response.body, restartIdleTimer), onProgress);
  } finally {
    clearTimeout(idleTimer);
    abort.abort();
  }
}

async function storeSnapshot(
  db: ActorsDb,
  reader: StoredReader,
  sections: AsyncGenerator<string, void>,
  onProgress: (fraction: number) => void,
): Promise<DownloadResult> {
  const header = parseHeader((await sections.next()).value ?? '');
  if (!header) return 'failed';
  await deleteUnusedPages(db, reader.uuid);
  try {
    const id = crypto.randomUUID();
    const pages = await receivePages(sections, header, async (first, batch) => {
      await savePages(db, reader.uuid, id, first, batch);
      onProgress((first + batch.length) / header.pageCount);
    });
    if (pages.length < header.pageCount) return 'failed';
    const snapshot = await activateSnapshot(db, reader, id, header, pages);
    void deleteSupersededCertificates(db, snapshot).catch(console.warn);
    return 'stored';
  } finally {
    await deleteUnusedPages(db, reader.uuid);
  }
}

/** Passes the pages to `save` as they arrive. Returns fewer pages than the header names if the body ends early. */
async function receivePages(
  sections: AsyncGenerator<string, void>,
  { pageCount }: SnapshotHeader,
  save: (firstNumber: number, pages: readonly SnapshotPage[]) => Promise<void>,
): Promise<SnapshotPage[]> {
  const pages: SnapshotPage[] = [];
  let savedCount = 0;
  let saving = Promise.resolve();
  while (pages.length < pageCount) {
    const tickets = await sections.next();
    const keys = await sections.next();
    if (tickets.done || keys.done) break;
    pages.push({ tickets: tickets.value, keys: normaliseSearchKeys(keys.value) });
    if (pages.length - savedCount === pagesPerTransaction || pages.length === pageCount) {
      // The next pages are read while the browser stores these. A failure is thrown by the next `await`.
      await saving;
      saving = save(savedCount, pages.slice(savedCount));
      saving.catch(() => {});
      savedCount = pages.length;
    }
  }
  await saving;
  return pages;
}

/** Yields the complete sections of a body. It ends early if the connection fails. */
async function* readSections(
  body: ReadableStream<Uint8Array>,
  onData: () => void,
): AsyncGenerator<string, void> {
  const bodyReader = body.getReader();
  // Each section is decoded separately. Browsers can then store the ASCII ones with one byte per character.
  const decoder = new TextDecoder();
  let section = '';
  while (true) {
    const chunk = await bodyReader.read().then(
      ({ value }) => value,
      () => undefined,
    );
    if (!chunk) return;
    onData();
    let start = 0;
    for (
      let end = chunk.indexOf(sectionTerminator);
      end !== -1;
      end = chunk.indexOf(sectionTerminator, start)
    ) {
      yield section + decoder.decode(chunk.subarray(start, end));
      section = '';
      start = end + 1;
    }
    section += decoder.decode(chunk.subarray(start), { stream: true });
  }
}
