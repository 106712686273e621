import type { ActorsDb, StoredReader } from '../../storage/database';
import { syncReader } from '../../sync/sync';
import { loadCursor } from '../../storage/cursors';
import { countPending } from '../../sync/outbox';
import { countOpenQuestions } from '../../scans/questions';
import { countPendingWalkIns } from '../../scans/walk-ins';
import { UnsavedScans } from '../evaluation/unsaved-scans';

/** The page syncs after every scan, and a closed reader may stay closed. */
const minUploadIntervalMs = 20_000;

/** Another reader of the campaign whose scans this device has not sent. */
export interface EarlierLink {
  readonly name: string;
  readonly pending: number;
  /** The error code with which the API last rejected its upload. */
  readonly refusal: string | undefined;
}

/**
 * Finds and uploads the unsent scans of the campaign's other readers on this device, such as one that staff replaced.
 *
 * Each is uploaded under its own reader. Under a newer one, the API would move the scans to that reader's creation,
 * and closing a reader would no longer keep its scans out.
 */
export class EarlierLinks {
  private uploadedAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly getReader: () => StoredReader) {}

  async listWithUnsentScans(db: ActorsDb): Promise<EarlierLink[]> {
    const links = (await this.listReaders(db)).map(async (reader) => ({
      name: reader.name || reader.uuid.slice(0, 8),
      pending: (await countPending(db, reader.uuid)) + new UnsavedScans(() => reader).countUnsent(),
      refusal: (await loadCursor(db, reader.uuid)).refusal?.code,
    }));
    return (await Promise.all(links)).filter(({ pending }) => pending > 0);
  }

  async upload(db: ActorsDb): Promise<void> {
    if (performance.now() - this.uploadedAt < minUploadIntervalMs) return;
    this.uploadedAt = performance.now();
    for (const reader of await this.listReaders(db)) {
      await new UnsavedScans(() => reader).moveTo(db);
      const counts = [countPending, countOpenQuestions, countPendingWalkIns].map((count) =>
        count(db, reader.uuid),
      );
      if ((await Promise.all(counts)).some((count) => count > 0)) await syncReader(db, reader, 1);
    }
  }

  private async listReaders(db: ActorsDb): Promise<StoredReader[]> {
    const { uuid, campaign } = this.getReader();
    const readers = await db.getAll('readers');
    return readers.filter((reader) => reader.uuid !== uuid && reader.campaign.slug === campaign.slug);
  }
}
