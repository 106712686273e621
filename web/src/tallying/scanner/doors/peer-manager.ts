import { listDoors, type Door } from '../../peers/doors';
import { Ledger } from '../../peers/ledger';
import type { Link } from '../../peers/link';
import { Mesh } from '../../peers/mesh';
import { AutoConnector } from '../../peers/auto-connector';
import { onDatabaseChanged } from '../../common/worker-bridge';
import { isOwn } from '../../scans/readers';
import type { ReaderLastSeen } from '../../api/last-seen-requests';
import { recordsPerStep } from '../../common/scan-priority';
import type { ReaderSession } from '../session/reader-session';
import { isInMemory } from '../device/storage';

/**
 * How long a lost link is shown as "reconnecting". After that, the user is asked to pair the phones again,
 * because automatic reconnection does not always work, for example after a router restart.
 */
const reconnectGraceMs = 20_000;
const lastSeenRefreshIntervalMs = 25_000;
const pruneIntervalMs = 3_600_000;
/**
 * Each phone waits a random time, up to this long, before it uploads other phones' scans. That way one phone
 * goes first, and the others see the scans in the scan log and skip them.
 */
const maxRelayJitterMs = 3_000;
/** While a phone catches up on missed scans, the page is refreshed at most this often. */
const catchUpRefreshIntervalMs = 2_000;

/** Manages a session's links to other phones. Does not access the DOM. */
export class PeerManager {
  /** The open links. Null if the browser lacks WebRTC or another tab of this reader manages the links. */
  mesh: Mesh | null = null;
  private autoConnector: AutoConnector | null = null;
  private readersLastSeen: readonly ReaderLastSeen[] = [];
  private lastSeenFetchedAt = Number.NEGATIVE_INFINITY;
  private prunedAt = Number.NEGATIVE_INFINITY;
  private pendingLockRequest: Promise<void> = Promise.resolve();
  private relayTimer: number | null = null;
  private refreshTimer: number | null = null;
  private knownScanCount = 0;
  private isSuspended = false;

  constructor(
    private readonly session: ReaderSession,
    private readonly onChange: () => void,
  ) {
    onDatabaseChanged(() => this.shareNewScans());
  }

  get supportsLinks(): boolean {
    return this.session.reader.tally && 'RTCPeerConnection' in self;
  }

  /**
   * Starts or refreshes the links to other phones. Called when the network returns or the tab becomes
   * visible.
   * This tab takes the links over from another tab only if the API is reachable. Taking over closes them, and
   * reopening them needs the API.
   */
  async startOrRefreshLinks(): Promise<void> {
    this.autoConnector?.pollNow();
    if (document.visibilityState === 'hidden') return;
    await this.startLinksWithLock({ ifAvailable: true });
    if (this.supportsLinks && !this.mesh && (await this.session.readers.refreshLastSeen()))
      await this.startLinksWithLock({ steal: true });
  }

  /**
   * Starts the links to other phones, if this tab obtains the Web Lock. Only one tab per reader may hold
   * links.
   */
  async startLinksWithLock(options: LockOptions): Promise<void> {
    await this.pendingLockRequest;
    if (this.mesh || !this.supportsLinks || this.isSuspended) return;
    this.pendingLockRequest = new Promise((resolve) => {
      const holdLock = async (lock: object | null) => {
        if (lock) await this.start();
        resolve();
        if (lock) await new Promise(() => {});
      };
      // Web Locks are unavailable when storage is blocked.
      const lockRequest = isInMemory
        ? holdLock({})
        : navigator.locks.request(`actors-peers-${this.session.reader.uuid}`, options, holdLock);
      lockRequest.catch(() => resolve(this.stop()));
    });
    await this.pendingLockRequest;
  }

  /** Closes the links while the storage is full. Linked doors would count on scans that this phone cannot share. */
  followStorage(): void {
    if (this.isSuspended === this.session.isStorageFull) return;
    this.isSuspended = this.session.isStorageFull;
    if (this.isSuspended) this.stop();
    else this.startOrRefreshLinks().catch(console.warn);
  }

  /** Sends new local scans and undos to the peers. */
  shareNewScans(): void {
    void this.mesh?.shareNewScans();
  }

  /** Returns the campaign's other readers, each with the state of its connection to this phone. */
  getDoors(lastSync: number | null): Door[] {
    const { reader, now, connectivity } = this.session;
    const { ledger, establishedLinks = [] } = this.mesh ?? {};
    const isReconnecting = ({ downSince }: Link) =>
      performance.now() - (downSince ?? Infinity) < reconnectGraceMs;
    const phones = [...(ledger?.logs.values() ?? [])]
      .filter((log) => log !== ledger?.ownLog)
      .map((log) => {
        const links = establishedLinks.filter(({ peerLog }) => peerLog === log);
        let linkState: 'up' | 'down' | null = null;
        if (links.some(({ isUp }) => isUp)) linkState = 'up';
        else if (links.some(isReconnecting)) linkState = 'down';
        // A linked phone is up to date once all the scans that it announced have arrived here.
        const isLive = linkState === 'up' && log.count >= (log.head?.count ?? 0);
        return { ...log.pass, upToDateAt: isLive ? now : log.knownAt, linkState } as const;
      })
      // An unlinked phone with the same reader as this one is usually this phone under an old ID. Hide it.
      .filter((phone) => phone.linkState !== null || !isOwn(reader, phone.reader));
    const contacts = this.readersLastSeen.filter((contact) => !isOwn(reader, contact.reader));
    const doors = listDoors(phones, contacts, {
      now,
      lastSync: lastSync ?? 0,
      isOnline: connectivity.status === 'online',
    });
    return doors.filter((door) => !ledger?.isRevoked(door.reader));
  }

  private async start(): Promise<void> {
    this.readersLastSeen = await this.session.readers.loadLastSeen();
    const ledger = await Ledger.open(this.session);
    if (this.mesh) return;
    this.knownScanCount = ledger.peerScanCount;
    this.mesh = new Mesh(ledger, (kind) => (kind === 'scans' ? this.onPeerScans(ledger) : this.onChange()));
    this.autoConnector = new AutoConnector(this.session, this.mesh, () => this.onPolled(ledger));
    this.autoConnector.pollNow();
    this.shareNewScans();
    this.onChange();
  }

  private stop(): void {
    this.mesh?.stop();
    this.autoConnector?.stop();
    this.mesh = this.autoConnector = null;
    this.onChange();
  }

  private onPeerScans(ledger: Ledger): void {
    const isCatchingUp = ledger.peerScanCount - this.knownScanCount > recordsPerStep;
    this.knownScanCount = ledger.peerScanCount;
    if (isCatchingUp) this.scheduleRefresh();
    else this.session.notifyDatabaseChanged();
    if (this.session.connectivity.status !== 'online') return;
    this.relayTimer ??= self.setTimeout(() => {
      this.relayTimer = null;
      void this.session.syncIfRelayNeeded();
    }, Math.random() * maxRelayJitterMs);
  }

  private scheduleRefresh(): void {
    this.refreshTimer ??= self.setTimeout(() => {
      this.refreshTimer = null;
      this.session.notifyDatabaseChanged();
    }, catchUpRefreshIntervalMs);
  }

  private async onPolled(ledger: Ledger): Promise<void> {
    if (
      performance.now() - this.lastSeenFetchedAt >= lastSeenRefreshIntervalMs &&
      (await this.session.readers.refreshLastSeen())
    ) {
      this.lastSeenFetchedAt = performance.now();
      this.readersLastSeen = await this.session.readers.loadLastSeen();
    }
    if (performance.now() - this.prunedAt >= pruneIntervalMs) {
      this.prunedAt = performance.now();
      await ledger.deleteOldData();
    }
  }
}
