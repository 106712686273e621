import type { Door } from '../peers/doors';
import { byId, create, setText } from '../ui/dom';
import { translator } from './messages';
import { Pairing } from './pairing';
import { Peers } from './peers';
import type { Session } from './session';
import type { Stage } from './stage';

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
  private shown = '';

  constructor(
    private readonly session: Session,
    stage: Stage,
    onChange: () => void,
    showCamera: () => void,
  ) {
    this.peers = new Peers(session, onChange);
    session.doors = this;
    this.pairing = new Pairing(this.peers, stage, showCamera);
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
  get linked(): string[] {
    return this.doors.filter(({ way }) => way === 'linked').map(({ name }) => name);
  }

  /**
   * Whether this phone receives the scans of every recently active door, directly or through other phones.
   */
  get areAllReachable(): boolean {
    const doors = this.peers.doors(this.lastSync);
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
    const doors = this.peers.doors(lastSync);
    this.doors = doors;
    const { canLink } = this.peers;
    const isOffline = this.session.link.link !== 'online';
    const isCutOff = doors.some(({ way }) => way === 'broken' || way === 'silent');
    const isAlone = canLink && isOffline && doors.every(({ way }) => way === 'silent');
    const root = byId('doors');
    root.hidden = !this.session.reader.tally || (doors.length === 0 && !isAlone);
    root.dataset.linked = String(this.linked.length > 0);
    root.dataset.trouble = String(isOffline && isCutOff);
    byId('doors-connect').hidden = !isAlone && !(canLink && isOffline && isCutOff);
    byId('doors-add').hidden = !canLink;
    byId('doors-advice').hidden = !isAlone;
    setText(byId('doors-advice'), translator.text(doors.length > 0 ? 'doors.advice' : 'doors.advice-alone'));
    const lines = doors
      .slice(0, maxVisibleDoors)
      .map((door) => ({ way: door.way, text: this.describe(door, 'doors') }));
    const more = doors.length - lines.length;
    const shown = JSON.stringify([lines, more, translator.language]);
    if (shown !== this.shown) {
      this.shown = shown;
      byId('doors-lines').replaceChildren(
        ...lines.map(({ way, text }) => marked(create('span', 'door', text), way)),
        ...(more > 0 ? [create('span', '', translator.plural('doors.more', more))] : []),
      );
    }
    if (this.dialog.open) this.renderDialog();
    this.pairing.render();
  }

  private renderDialog(): void {
    const rows = this.doors.flatMap((door) => [
      create('dt', '', door.name),
      marked(create('dd', 'door', this.describe(door, 'doors.long')), door.way),
    ]);
    byId('doors-rows').replaceChildren(...rows);
    setText(byId('doors-text'), translator.text(rows.length > 0 ? 'doors.text' : 'counter.reader-none'));
  }

  private describe(door: Door, texts: 'doors' | 'doors.long'): string {
    return translator.text(`${texts}.${door.way}`, {
      name: door.name,
      ago: translator.ago(Math.max(0, this.session.now - door.knownAt)),
    });
  }
}

function marked(element: HTMLElement, way: Door['way']): HTMLElement {
  element.dataset.way = way;
  return element;
}
