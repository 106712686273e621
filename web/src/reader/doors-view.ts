import { getLanguage, L, N } from '../i18n';
import type { Door } from '../peers/doors';
import { byId, create, setText } from '../ui/dom';
import type { CameraView } from './camera-view';
import { Pairing } from './pairing';
import { Peers } from './peers';
import type { Session } from './session';
import { formatAgo } from './time-format';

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
    const advice =
      doors.length > 0
        ? L('No internet. Connect to the other door to catch tickets used twice.')
        : L('No internet. If there is another door, connect to it to catch tickets used twice.');
    setText(byId('doors-advice'), advice);
    const lines = doors
      .slice(0, maxVisibleDoors)
      .map((door) => ({ way: door.way, text: this.summariseDoor(door) }));
    const hiddenCount = doors.length - lines.length;
    const json = JSON.stringify([lines, hiddenCount, getLanguage()]);
    if (json !== this.lastRenderedJson) {
      this.lastRenderedJson = json;
      byId('doors-lines').replaceChildren(
        ...lines.map(({ way, text }) => setWayAttribute(create('span', 'door', text), way)),
        ...(hiddenCount > 0
          ? [create('span', '', N('{count} more door', '{count} more doors', hiddenCount))]
          : []),
      );
    }
    if (this.dialog.open) this.renderDialog();
    this.pairing.render();
  }

  private renderDialog(): void {
    const rows = this.doors.flatMap((door) => [
      create('dt', '', door.name),
      setWayAttribute(create('dd', 'door', this.describeDoor(door)), door.way),
    ]);
    byId('doors-rows').replaceChildren(...rows);
    const explanation =
      rows.length > 0
        ? L(
            'Connected phones share their scans, even without internet. Keep this page open and the screen on.',
          )
        : L('No other scanners yet.');
    setText(byId('doors-text'), explanation);
  }

  /** Returns the door's line on the main screen. */
  private summariseDoor({ way, name, knownAt }: Door): string {
    const ago = formatAgo(Math.max(0, this.session.now - knownAt));
    switch (way) {
      case 'linked':
        return L('Connected to {name}', { name });
      case 'broken':
        return L('{name}: out of range ({ago}). Reconnecting…', { name, ago });
      case 'relayed':
        return L('{name}: via another phone, {ago}', { name, ago });
      case 'server':
        return L('{name}: online', { name });
      case 'silent':
        return L('{name}: last contact {ago}', { name, ago });
    }
  }

  /** Returns the door's explanation in the details dialog. */
  private describeDoor({ way, knownAt }: Door): string {
    const ago = formatAgo(Math.max(0, this.session.now - knownAt));
    switch (way) {
      case 'linked':
        return L('Connected directly. Scans arrive instantly, even without internet.');
      case 'broken':
        return L('Out of range. Last contact {ago}. If this continues, connect the phones again.', { ago });
      case 'relayed':
        return L('Scans arrive through another phone. Last contact {ago}.', { ago });
      case 'server':
        return L('Scans arrive over the internet only. Last contact {ago}.', { ago });
      case 'silent':
        return L('Last contact {ago}. Newer scans have not reached this phone.', { ago });
    }
  }
}

function setWayAttribute(element: HTMLElement, way: Door['way']): HTMLElement {
  element.dataset.way = way;
  return element;
}
