import { formatShown, pairingStep } from '../peers/code';
import type { Link } from '../peers/link';
import { byId, setText } from '../ui/dom';
import { qrPicture } from '../ui/qr-picture';
import { signal } from './feedback';
import { translator } from './messages';
import type { Peers } from './peers';
import type { Stage } from './stage';

const unreachableMs = 15_000;
/** The other phone may still be looking for this one's code, or wants to read that it is connected. */
const doneMs = 4_000;

/** A link made by hand: this phone's code above the camera, which reads the other's. */
export class Pairing {
  private link: Link | null = null;
  private metAt = 0;
  private joinedAt: number | null = null;
  private isOpen = false;
  private isFailed = false;
  private isTooEarly = false;
  private turn: Promise<void> = Promise.resolve();
  /** The fingerprint of the last code that was accepted or refused: it stays in the camera's sight for a while. */
  private served: string | null = null;

  constructor(
    private readonly peers: Peers,
    private readonly stage: Stage,
    private readonly showCamera: () => void,
  ) {
    byId('pairing-close').addEventListener('click', () => this.close());
    byId('pairing-retry').addEventListener('click', () => void this.open());
  }

  /** With a new code each time. */
  open(): Promise<void> {
    return this.inTurn(() => {
      this.served = null;
      return this.begin();
    });
  }

  close(): void {
    this.forget();
    this.isOpen = false;
    this.render();
  }

  /** Takes the other phone's code, also when nobody has asked for a link here yet. */
  take(text: string): Promise<void> {
    return this.inTurn(async () => {
      const step = pairingStep(text, this.link && !this.link.isEnded ? this.link.connection : null);
      if (!step || step.code.fingerprint === this.served) return;
      if (step.renew) await this.begin();
      this.isTooEarly = !step.meet;
      if (!step.meet || !this.link) return;
      this.metAt = performance.now();
      signal('valid');
      await this.link.connection.meet(step.code);
      this.draw(this.link);
    });
  }

  render(): void {
    byId('pairing').hidden = !this.isOpen;
    document.body.dataset.pairing = String(this.isOpen);
    if (!this.isOpen) return;
    const state = this.state();
    if (state === 'done' && this.joinedAt === null) {
      this.joinedAt = performance.now();
      signal('first');
    }
    if (performance.now() - (this.joinedAt ?? Infinity) > doneMs) return this.close();
    byId('pairing').dataset.state = state;
    const name = this.link?.peer?.pass.name ?? '';
    setText(byId('pairing-text'), translator.text(`pairing.${state}`, { name }));
    const isUnderWay = ['starting', 'scan', 'again', 'scanned'].includes(state);
    byId('pairing-code').hidden = !isUnderWay && state !== 'no-network' && state !== 'unreachable';
    byId('pairing-retry').hidden = isUnderWay || state === 'done';
    if (this.link?.peer || this.link?.refusal) this.served = this.link.connection.other!.fingerprint;
  }

  private state() {
    const { link } = this;
    const ledger = this.peers.mesh?.ledger;
    if (ledger?.isRevoked(ledger.own?.pass.reader ?? '')) return 'refused';
    if (ledger && !ledger.mayLink(ledger.own)) return 'no-pass';
    if (link?.refusal) return link.refusal;
    if (link?.peer) return 'done';
    if (this.isFailed || link?.isEnded) return 'failed';
    if (!link) return 'starting';
    const { other, code } = link.connection;
    if (other) return performance.now() - this.metAt < unreachableMs ? 'scanned' : 'unreachable';
    return this.isTooEarly ? 'again' : code.addresses.length > 0 ? 'scan' : 'no-network';
  }

  private async begin(): Promise<void> {
    this.forget();
    this.isOpen = true;
    this.showCamera();
    this.render();
    byId('pairing-title').focus();
    // browsers tell a phone's true address only to a page that may use the camera
    await Promise.all([this.stage.startUnlessOn(), this.peers.hold({ steal: true })]);
    const link = await this.peers.mesh!.open(Infinity);
    if (!this.isOpen) return link.close();
    this.link = link;
    this.draw(link);
  }

  private draw({ connection }: Link): void {
    byId('pairing-code').replaceChildren(qrPicture(formatShown(connection.code, connection.other)));
  }

  private inTurn(work: () => Promise<void>): Promise<void> {
    const failed = (error: unknown) => {
      console.warn(error);
      this.isFailed = true;
    };
    return (this.turn = this.turn
      .then(work)
      .catch(failed)
      .then(() => this.render()));
  }

  private forget(): void {
    if (!this.link?.peer) this.link?.close();
    this.link = this.joinedAt = null;
    this.isFailed = this.isTooEarly = false;
    byId('pairing-code').replaceChildren();
  }
}
