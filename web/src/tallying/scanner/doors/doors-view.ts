import { getLanguage, L, N } from '../../../shared/i18n';
import type { Door } from '../../peers/doors';
import { byId, create, setText } from '../../../shared/ui/dom';
import type { CameraView } from '../input/camera-view';
import { notices } from '../ui/notices';
import { PairingPanel } from './pairing-panel';
import { PeerManager } from './peer-manager';
import type { ReaderSession } from '../session/reader-session';
import type { Sheets } from '../ui/sheets';
import { formatAgo } from '../ui/time-format';

/** The maximum number of doors in the details sheet. The doors dialog lists every door. */
const maxVisibleDoors = 3;
/** A door counts as active if this phone has had news of it within this time. */
const activeWithinSeconds = 600;

/** Shows how the other doors are connected to this phone, and when each was last heard from. */
export class DoorsView {
  readonly peers: PeerManager;
  readonly pairing: PairingPanel;
  private readonly dialog = byId<HTMLDialogElement>('doors-dialog');
  doors: readonly Door[] = [];
  private lastSyncAt: number | null = null;
  private lastRenderedJson = '';

  constructor(
    private readonly session: ReaderSession,
    cameraView: CameraView,
    sheets: Sheets,
    onChange: () => void,
  ) {
    this.peers = new PeerManager(session, onChange);
    session.doors = this;
    this.pairing = new PairingPanel(this.peers, cameraView, () => sheets.closeAll());
    byId('doors').addEventListener('click', () => {
      sheets.openDialog(this.dialog);
      this.render(this.lastSyncAt);
    });
    byId('doors-close').addEventListener('click', () => this.dialog.close());
    byId('doors-add').addEventListener('click', () => void this.pairing.open());
  }

  /** The names of the directly linked doors. */
  get linkedDoorNames(): string[] {
    return this.doors.filter(({ route }) => route === 'linked').map(({ name }) => name);
  }

  /**
   * Whether this phone receives the scans of every recently active door, directly or through other phones.
   */
  get areAllReachable(): boolean {
    const doors = this.peers.getDoors(this.lastSyncAt);
    const isMissing = ({ route, upToDateAt }: Door) =>
      route !== 'linked' && route !== 'relayed' && upToDateAt > this.session.now - activeWithinSeconds;
    return doors.some(({ route }) => route === 'linked') && !doors.some(isMissing);
  }

  /**
   * This phone has the scans of all other doors up to this time. Null if no door is connected phone to phone.
   */
  get allDoorsUpToDateAt(): number | null {
    if (!this.doors.some(({ route }) => route !== 'server' && route !== 'silent')) return null;
    return Math.min(...this.doors.map((door) => door.upToDateAt));
  }

  shareNewScans(): void {
    this.peers.shareNewScans();
  }

  render(lastSync: number | null): void {
    this.lastSyncAt = lastSync;
    this.peers.followStorage();
    const doors = this.peers.getDoors(lastSync);
    this.doors = doors;
    const supportsLinks = this.peers.supportsLinks && !this.session.isStorageFull;
    const isOffline = this.session.connectivity.status !== 'online';
    const hasUnreachableDoor = doors.some(({ route }) => route === 'broken' || route === 'silent');
    const isIsolated = supportsLinks && isOffline && doors.every(({ route }) => route === 'silent');
    const root = byId('doors');
    root.hidden = !this.session.reader.tally || (doors.length === 0 && !isIsolated);
    const isCutOff = isOffline && hasUnreachableDoor;
    root.dataset.tone = isCutOff ? 'warning' : 'neutral';
    document.body.dataset.linked = String(this.linkedDoorNames.length > 0);
    notices.toggle('doors', isCutOff && supportsLinks && !root.hidden, {
      text: () => L('No internet. Connect to the other door to catch tickets used twice.'),
      actions: [[() => L('Connect'), () => void this.pairing.open()]],
    });
    byId('doors-add').hidden = !supportsLinks;
    const advice =
      doors.length > 0
        ? L('No internet. Connect to the other door to catch tickets used twice.')
        : L('No internet. If there is another door, connect to it to catch tickets used twice.');
    setText(byId('doors-advice'), isIsolated ? advice : '');
    const lines = doors
      .slice(0, maxVisibleDoors)
      .map((door) => ({ route: door.route, text: this.summariseDoor(door) }));
    const hiddenCount = doors.length - lines.length;
    const json = JSON.stringify([lines, hiddenCount, getLanguage()]);
    if (json !== this.lastRenderedJson) {
      this.lastRenderedJson = json;
      byId('doors-lines').replaceChildren(
        ...lines.map(({ route, text }) => setRouteAttribute(create('span', 'door', text), route)),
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
      setRouteAttribute(create('dd', 'door', this.describeDoor(door)), door.route),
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

  /** Returns the door's line in the details sheet. */
  private summariseDoor({ route, name, upToDateAt }: Door): string {
    const ago = formatAgo(Math.max(0, this.session.now - upToDateAt));
    switch (route) {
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

  /** Returns the door's explanation in the doors dialog. */
  private describeDoor({ route, upToDateAt }: Door): string {
    const ago = formatAgo(Math.max(0, this.session.now - upToDateAt));
    switch (route) {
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

function setRouteAttribute(element: HTMLElement, route: Door['route']): HTMLElement {
  element.dataset.way = route;
  return element;
}
