import type { Door } from '../peers/doors';
import { byId, create, setText } from '../ui/dom';
import { translator } from './messages';
import { Pairing } from './pairing';
import { Peers } from './peers';
import type { Session } from './session';
import type { CameraView } from './stage';

/** The number of doors on the main screen. The dialog lists all of them. */
const maxVisibleDoors = 3;
const activeWithinSeconds = 600;

/** Shows the connection to each other door and how recent its data is, in a summary and a details dialog. */
export class DoorsView {
  readonly peers: Peers;
  readonly pairing: Pairing;
  private readonly dialog = byId<HTMLDialogElement>('doors-dialog');
  private doors: readonly Door[] = [];
  private lastSync: number | null = null;
  private lastRenderedJson = '';

  constructor(
    private readonly session: Session,
    cameraView: CameraView,
    onChange: () => void,
    showCamera: () => void,
  ) {
    this.peers = new Peers(session, onChange);
    session.doors = this;
    this.pairing = new Pairing(this.peers, cameraView, showCamera);
    byId('doors-list').addEventListener('click', () => {
      this.dialog.showModal();
      this.render(this.lastSync);
    });
    byId('doors-close').addEventListener('click', () => this.dialog.close());
    for (const id of ['doors-connect', 'doors-add']) {
      byId(id).addEventListener('click', () => {
        this.dialog.close();
        void this.pairing.open();
      });
    }
  }

  /** The names of the directly linked doors. */
  get linkedDoorNames(): string[] {
    return this.doors.filter(({ way }) => way === 'linked').map(({ name }) => name);
  }

  /**
   * Whether this phone receives the scans of every recently active door, directly or through other phones.
   */
  get areAllReachable(): boolean {
    const doors = this.peers.getDoors(this.lastSync);
    const isMissing = ({ way, knownAt }: Door) =>
      way !== 'linked' && way !== 'relayed' && knownAt > this.session.now - activeWithinSeconds;
    return doors.some(({ way }) => way === 'linked') && !doors.some(isMissing);
  }

  /**
   * The time up to which this phone has the scans of all other doors. Null if no door is linked to this
   * phone.
   */
  get knownAt(): number | null {
    if (!this.doors.some(({ way }) => way !== 'server' && way !== 'silent')) return null;
    return Math.min(...this.doors.map((door) => door.knownAt));
  }

  share(): void {
    this.peers.share();
  }

  render(lastSync: number | null): void {
    this.lastSync = lastSync;
    const doors = this.peers.getDoors(lastSync);
    this.doors = doors;
    const { canLink } = this.peers;
    const isOffline = this.session.connectivity.status !== 'online';
    const hasUnreachableDoor = doors.some(({ way }) => way === 'broken' || way === 'silent');
    const isIsolated = canLink && isOffline && doors.every(({ way }) => way === 'silent');
    const root = byId('doors');
    root.hidden = !this.session.reader.tally || (doors.length === 0 && !isIsolated);
    root.dataset.linked = String(this.linkedDoorNames.length > 0);
    root.dataset.trouble = String(isOffline && hasUnreachableDoor);
    byId('doors-connect').hidden = !isIsolated && !(canLink && isOffline && hasUnreachableDoor);
    byId('doors-add').hidden = !canLink;
    byId('doors-advice').hidden = !isIsolated;
    setText(byId('doors-advice'), translator.text(doors.length > 0 ? 'doors.advice' : 'doors.advice-alone'));
    const lines = doors
      .slice(0, maxVisibleDoors)
      .map((door) => ({ way: door.way, text: this.describeDoor(door, 'doors') }));
    const hiddenCount = doors.length - lines.length;
    const json = JSON.stringify([lines, hiddenCount, translator.language]);
    if (json !== this.lastRenderedJson) {
      this.lastRenderedJson = json;
      byId('doors-lines').replaceChildren(
        ...lines.map(({ way, text }) => setWayAttribute(create('span', 'door', text), way)),
        ...(hiddenCount > 0 ? [create('span', '', translator.plural('doors.more', hiddenCount))] : []),
      );
    }
    if (this.dialog.open) this.renderDialog();
    this.pairing.render();
  }

  private renderDialog(): void {
    const rows = this.doors.flatMap((door) => [
      create('dt', '', door.name),
      setWayAttribute(create('dd', 'door', this.describeDoor(door, 'doors.long')), door.way),
    ]);
    byId('doors-rows').replaceChildren(...rows);
    setText(byId('doors-text'), translator.text(rows.length > 0 ? 'doors.text' : 'counter.reader-none'));
  }

  private describeDoor(door: Door, texts: 'doors' | 'doors.long'): string {
    return translator.text(`${texts}.${door.way}`, {
      name: door.name,
      ago: translator.formatAgo(Math.max(0, this.session.now - door.knownAt)),
    });
  }
}

function setWayAttribute(element: HTMLElement, way: Door['way']): HTMLElement {
  element.dataset.way = way;
  return element;
}
