import { fetchReadersLastSeen, type ReaderLastSeen } from '../../api/last-seen-requests';
import { isOwn } from '../../scans/readers';
import { openDatabase } from '../../storage/database';
import { ignoreFullStorage } from '../../storage/database-connection';
import { listNewestScans, listOtherReaders, type OtherReader } from '../../storage/other-readers';
import type { SessionContext } from './session-context';

/** Knows the campaign's other readers, and when each was last online. */
export class ReaderDirectory {
  constructor(private readonly session: SessionContext) {}

  /** Returns the other readers. Reads a few hundred scans, so do not call it on every change. */
  async listOthers(): Promise<OtherReader[]> {
    const scans = await listNewestScans(await openDatabase(), this.session.reader);
    return listOtherReaders(scans, await this.loadLastSeen(), (id) => isOwn(this.session.reader, id));
  }

  /** Returns when each reader was last online, from the local cache. */
  async loadLastSeen(): Promise<readonly ReaderLastSeen[]> {
    return ((await (await openDatabase()).get('meta', this.lastSeenStorageKey)) ??
      []) as readonly ReaderLastSeen[];
  }

  /** Fetches and caches when each reader was last online. Returns false on failure. */
  async refreshLastSeen(): Promise<boolean> {
    const reply = this.session.isApiDown ? null : await fetchReadersLastSeen(this.session.reader.uuid);
    if (reply?.kind !== 'ok') return false;
    await (await openDatabase()).put('meta', reply.value, this.lastSeenStorageKey).catch(ignoreFullStorage);
    return true;
  }

  private get lastSeenStorageKey(): string {
    return `contacts-${this.session.reader.campaign.slug}`;
  }
}
