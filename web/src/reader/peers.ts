import { listDoors, type Door } from '../peers/doors';
import { Ledger } from '../peers/ledger';
import type { Link } from '../peers/link';
import { Mesh } from '../peers/mesh';
import { Rendezvous } from '../peers/rendezvous';
import { onChangeAnnounced } from '../shared/bridge';
import { isOwn } from '../shared/database';
import type { ReaderLastSeen } from '../shared/reader-api';
import type { Session } from './session';
import { isInMemory } from './storage';

/**
 * How long a lost link is shown as "reconnecting". After that, the user is asked to pair the phones again,
 * because automatic reconnection does not always work, for example after a router restart.
 */
const reconnectGraceMs = 20_000;
const lastSeenRefreshIntervalMs = 25_000;
const pruneIntervalMs = 3_600_000;
/**
 * The maximum random delay before uploading other phones' scans. It keeps all phones from uploading the same
 * scan at the same time: the later ones find it in the scan log and skip it.
 */
const maxRelayJitterMs = 3_000;

/** Manages a session's links to other phones. Does not access the DOM. */
export class Peers {
  /** The open links. Null if the browser lacks WebRTC or another tab of this reader manages the links. */
  mesh: Mesh | null = null;
  private rendezvous: Rendezvous | null = null;
  private readersLastSeen: readonly ReaderLastSeen[] = [];
  private lastSeenFetchedAt = Number.NEGATIVE_INFINITY;
  private prunedAt = Number.NEGATIVE_INFINITY;
  private pendingLockRequest: Promise<void> = Promise.resolve();
  private relayTimer: number | null = null;

  constructor(
    private readonly session: Session,
    private readonly onChange: () => void,
  ) {
    onChangeAnnounced(() => this.share());
  }

  get canLink(): boolean {
    return this.session.reader.tally && 'RTCPeerConnection' in self;
  }

  /**
   * Starts or refreshes the links to other phones. Called when the network returns or the tab becomes
   * visible. If another tab holds the links, this tab takes over only if the API is reachable, because it
   * needs the API to set them up again.
   */
  async wake(): Promise<void> {
    this.rendezvous?.request();
    if (document.visibilityState === 'hidden') return;
    await this.acquireLinks({ ifAvailable: true });
    if (this.canLink && !this.mesh && (await this.session.refreshReadersLastSeen()))
      await this.acquireLinks({ steal: true });
  }

  /**
   * Starts the links to other phones, if this tab obtains the Web Lock. Only one tab per reader may hold
   * links.
   */
  async acquireLinks(options: LockOptions): Promise<void> {
    await this.pendingLockRequest;
    if (this.mesh || !this.canLink) return;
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

  /** Sends new local scans and undos to the peers. */
  share(): void {
    void this.mesh?.share();
  }

  /** Returns the campaign's other readers, each with the state of its connection to this phone. */
  getDoors(lastSync: number | null): Door[] {
    const { reader, now, connectivity: link } = this.session;
    const { ledger, joined = [] } = this.mesh ?? {};
    const isReconnecting = ({ downSince }: Link) =>
      performance.now() - (downSince ?? Infinity) < reconnectGraceMs;
    const phones = [...(ledger?.logs.values() ?? [])]
      .filter((log) => log !== ledger?.own)
      .map((log) => {
        const links = joined.filter(({ peer }) => peer === log);
        let state: 'up' | 'down' | null = null;
        if (links.some(({ isUp }) => isUp)) state = 'up';
        else if (links.some(isReconnecting)) state = 'down';
        // A linked phone's data is current if this phone has received as many scans as that phone has
        // announced.
        const isLive = state === 'up' && log.count >= (log.head?.count ?? 0);
        return { ...log.pass, knownAt: isLive ? now : log.knownAt, link: state } as const;
      })
      // Hide phones that use this same reader, unless they are linked. Such a phone is usually this browser
      // itself, under an ID that it had earlier.
      .filter((phone) => phone.link !== null || !isOwn(reader, phone.reader));
    const contacts = this.readersLastSeen.filter((contact) => !isOwn(reader, contact.reader));
    const doors = listDoors(phones, contacts, {
      now,
      lastSync: lastSync ?? 0,
      isOnline: link.status === 'online',
    });
    return doors.filter((door) => !ledger?.isRevoked(door.reader));
  }

  private async start(): Promise<void> {
    this.readersLastSeen = await this.session.loadReadersLastSeen();
    const ledger = await Ledger.open(this.session);
    if (this.mesh) return;
    this.mesh = new Mesh(ledger, (kind) => (kind === 'scans' ? this.onPeerScans() : this.onChange()));
    this.rendezvous = new Rendezvous(this.session, this.mesh, () => this.onPolled(ledger));
    this.rendezvous.request();
    this.share();
    this.onChange();
  }

  private stop(): void {
    this.mesh?.stop();
    this.rendezvous?.stop();
    this.mesh = this.rendezvous = null;
    this.onChange();
  }

  private onPeerScans(): void {
    this.session.notifyChanged();
    if (this.session.connectivity.status !== 'online') return;
    this.relayTimer ??= self.setTimeout(() => {
      this.relayTimer = null;
      void this.session.syncIfRelayNeeded();
    }, Math.random() * maxRelayJitterMs);
  }

  private async onPolled(ledger: Ledger): Promise<void> {
    if (
      performance.now() - this.lastSeenFetchedAt >= lastSeenRefreshIntervalMs &&
      (await this.session.refreshReadersLastSeen())
    ) {
      this.lastSeenFetchedAt = performance.now();
      this.readersLastSeen = await this.session.loadReadersLastSeen();
    }
    if (performance.now() - this.prunedAt >= pruneIntervalMs) {
      this.prunedAt = performance.now();
      await ledger.prune();
    }
  }
}
