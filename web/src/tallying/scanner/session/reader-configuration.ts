import { fetchReaderConfiguration } from '../../api/configuration-requests';
import type { ApiReply, ApiFailure } from '../../api/request';
import { openDatabase, runWithDatabase, type StoredReader } from '../../storage/database';
import { ignoreFullStorage } from '../../storage/database-connection';
import { saveConfigurationReply } from '../../storage/erasure';
import { saveClockOffset } from '../../sync/outbox';
import { syncCertificates } from '../../sync/sync';
import type { DeviceClock } from './device-clock';
import type { SessionContext } from './session-context';
import { httpTimeoutMs, withTimeout } from './timeouts';
import { chooseZone, restoreZone } from './zone-choice';

/** How long a refusal waits for the newest rules and certificates. */
const refreshTimeoutMs = 1_500;

export type ReaderRejection = Extract<ApiFailure, { kind: 'refused' }>;

/** Holds a reader's settings, rules and signing keys, and downloads them again when they may have changed. */
export class ReaderConfiguration {
  reader: StoredReader;
  /** The error with which the API last rejected this reader, or null if the API accepts the reader. */
  rejection: ReaderRejection | null = null;
  /** Whether the next successful sync must download the configuration. */
  needsRefresh = false;

  constructor(
    private readonly session: SessionContext,
    private readonly clock: DeviceClock,
    stored: StoredReader,
  ) {
    this.reader = clock.dropObsoleteOffset(restoreZone(stored));
  }

  switchZone(zone: string): void {
    this.reader = chooseZone(this.reader, zone);
    this.session.onChange();
  }

  async refresh(): Promise<void> {
    const { snapshotKind } = this.reader;
    // Clear the flag first, so that a request during the download is not lost.
    this.needsRefresh = false;
    const reply = await fetchAndStoreReader(this.reader.uuid).catch((error: unknown) => {
      this.needsRefresh = true;
      throw error;
    });
    if (reply.kind !== 'ok') this.needsRefresh = true;
    if (reply.kind === 'ok') {
      const wasRejected = this.rejection !== null;
      this.reader = chooseZone(reply.value, this.reader.zone);
      this.rejection = null;
      this.clock.recordMeasurement();
      // A link that opens again has lost its snapshot, and its next sync may be minutes away.
      if (wasRejected || this.reader.snapshotKind !== snapshotKind) this.session.syncLoop.requestSync();
    }
    if (reply.kind === 'refused') {
      // The sync removes the names of a reader that has ended.
      if (reply.code !== this.rejection?.code) this.session.syncLoop.requestSync();
      this.rejection = reply;
    }
    this.session.onChange();
  }

  /** Reloads the reader's configuration. Returns whether the campaign's signing keys have changed. */
  async refreshKeys(): Promise<boolean> {
    if (this.session.isApiDown) return false;
    const getKeyIds = () => this.reader.keys.map(({ kid }) => kid).join();
    const before = getKeyIds();
    // A storage error must not stop the scan queue.
    await withTimeout(httpTimeoutMs, this.refresh().catch(console.warn));
    return getKeyIds() !== before;
  }

  async refreshRulesAndCertificates(): Promise<void> {
    if (this.session.isApiDown) return;
    const downloads = Promise.allSettled([
      this.refresh(),
      openDatabase().then((db) => syncCertificates(db, this.reader, { maxPages: 1, isForScan: true })),
    ]);
    if (!(await withTimeout(refreshTimeoutMs, downloads))) this.session.connectivity.recordResult('unknown');
  }

  async applyClockJump(jump: number): Promise<void> {
    const { clockOffset } = this.reader;
    this.reader = this.clock.applyJump(this.reader, jump);
    if (clockOffset !== this.reader.clockOffset)
      await saveClockOffset(await openDatabase(), this.reader).catch(ignoreFullStorage);
    this.session.onChange();
    await withTimeout(this.session.isApiDown ? 0 : httpTimeoutMs, this.refresh());
  }
}

/** Fetches the reader's configuration, and stores it durably before returning unless the storage is full. */
export async function fetchAndStoreReader(uuid: string): Promise<ApiReply<StoredReader>> {
  let reply = await fetchReaderConfiguration(uuid);
  if (reply.kind === 'ok') reply = { ...reply, value: await withKnownSessions(reply.value) };
  if (reply.kind === 'ok' || reply.kind === 'refused')
    await runWithDatabase((db) => saveConfigurationReply(db, uuid, reply)).catch(ignoreFullStorage);
  return reply;
}

/** The API cannot list the sessions while its database is down, which is when walk-ins depend on them. */
async function withKnownSessions(reader: StoredReader): Promise<StoredReader> {
  if (!reader.rules.hasSessions || reader.rules.sessions) return reader;
  const previous = await runWithDatabase((db) => db.get('readers', reader.uuid));
  return { ...reader, rules: { ...reader.rules, sessions: previous?.rules.sessions } };
}
