import { listDoors, type Door } from '../peers/doors';
import { Ledger } from '../peers/ledger';
import type { Link } from '../peers/link';
import { Mesh } from '../peers/mesh';
import { Rendezvous } from '../peers/rendezvous';
import { onAnnounced } from '../shared/bridge';
import { isOwn } from '../shared/database';
import type { ReaderContact } from '../shared/server';
import type { Session } from './session';
import { isInMemory } from './storage';

/** The phones go on trying, but people are asked to connect them again: after a router's restart nothing else helps. */
const mendingMs = 20_000;
const contactsEveryMs = 25_000;
const pruneEveryMs = 3_600_000;
/** Of phones that are online and hear the same scan, one hands it in and the others find it in the log. */
const relayWithinMs = 3_000;

/** A session's links with other phones. Knows no element of the page. */
export class Peers {
  /** Null in a browser without WebRTC, and while another tab of this reader has the links. */
  mesh: Mesh | null = null;
  private rendezvous: Rendezvous | null = null;
  private contacts: readonly ReaderContact[] = [];
  private contactsAt = Number.NEGATIVE_INFINITY;
  private prunedAt = Number.NEGATIVE_INFINITY;
  private holding: Promise<void> = Promise.resolve();
  private relayTimer: number | null = null;

  constructor(
    private readonly session: Session,
    private readonly onChange: () => void,
  ) {
    onAnnounced(() => this.share());
  }

  get canLink(): boolean {
    return this.session.reader.tally && 'RTCPeerConnection' in self;
  }

  /**
   * A moment at which the network may be back, or this tab came to the front. It takes the links from another tab only while the
   * server can make them anew.
   */
  async wake(): Promise<void> {
    this.rendezvous?.request();
    if (document.visibilityState === 'hidden') return;
    await this.hold({ ifAvailable: true });
    if (this.canLink && !this.mesh && (await this.session.refreshContacts()))
      await this.hold({ steal: true });
  }

  /** Resolves when this tab has the links, or knows that it does not get them. */
  async hold(options: LockOptions): Promise<void> {
    await this.holding;
    if (this.mesh || !this.canLink) return;
    await (this.holding = new Promise((resolve) => {
      const keep = async (lock: object | null) => {
        if (lock) await this.start();
        resolve();
        if (lock) await new Promise(() => {});
      };
      // Web Locks are blocked together with storage
      const held = isInMemory
        ? keep({})
        : navigator.locks.request(`actors-peers-${this.session.reader.uuid}`, options, keep);
      held.catch(() => resolve(this.stop()));
    }));
  }

  /** Something was scanned or taken back here. */
  share(): void {
    void this.mesh?.share();
  }

  doors(lastSync: number | null): Door[] {
    const { reader, now, link } = this.session;
    const { ledger, joined = [] } = this.mesh ?? {};
    const isMending = ({ downSince }: Link) => performance.now() - (downSince ?? Infinity) < mendingMs;
    const phones = [...(ledger?.logs.values() ?? [])]
      .filter((log) => log !== ledger?.own)
      .map((log) => {
        const links = joined.filter(({ peer }) => peer === log);
        const state = links.some(({ isUp }) => isUp) ? 'up' : links.some(isMending) ? 'down' : null;
        // over a link that works and has caught up, a scan comes at once
        const isLive = state === 'up' && log.count >= (log.head?.count ?? 0);
        return { ...log.pass, knownAt: isLive ? now : log.knownAt, link: state } as const;
      })
      // this reader's link on another phone is another door, but not each key that this browser once had
      .filter((phone) => phone.link !== null || !isOwn(reader, phone.reader));
    const contacts = this.contacts.filter((contact) => !isOwn(reader, contact.reader));
    const doors = listDoors(phones, contacts, {
      now,
      lastSync: lastSync ?? 0,
      isOnline: link.link === 'online',
    });
    return doors.filter((door) => !ledger?.isRevoked(door.reader));
  }

  private async start(): Promise<void> {
    this.contacts = await this.session.contacts();
    const ledger = await Ledger.open(this.session);
    if (this.mesh) return;
    this.mesh = new Mesh(ledger, (kind) => (kind === 'scans' ? this.heard() : this.onChange()));
    this.rendezvous = new Rendezvous(this.session, this.mesh, () => this.reported(ledger));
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

  private heard(): void {
    this.session.changed();
    if (this.session.link.link !== 'online') return;
    this.relayTimer ??= self.setTimeout(() => {
      this.relayTimer = null;
      void this.session.relay();
    }, Math.random() * relayWithinMs);
  }

  private async reported(ledger: Ledger): Promise<void> {
    if (performance.now() - this.contactsAt >= contactsEveryMs && (await this.session.refreshContacts())) {
      this.contactsAt = performance.now();
      this.contacts = await this.session.contacts();
    }
    if (performance.now() - this.prunedAt >= pruneEveryMs) {
      this.prunedAt = performance.now();
      await ledger.prune();
    }
  }
}
