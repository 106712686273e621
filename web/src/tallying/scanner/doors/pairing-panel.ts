import { L } from '../../../shared/i18n';
import { formatPairingCode, decidePairingAction } from '../../peers/link-code';
import type { LinkRejection } from '../../peers/gossip';
import type { Link } from '../../peers/link';
import { byId, setText } from '../../../shared/ui/dom';
import { createQrSvg } from '../../../shared/ui/qr-svg';
import type { CameraView } from '../input/camera-view';
import { playFeedback } from '../result/feedback';
import type { PeerManager } from './peer-manager';

const connectTimeoutMs = 15_000;
/** How long the panel stays open after pairing, so that the other phone can finish scanning this screen. */
const closeAfterPairingMs = 4_000;

type PairingState =
  | LinkRejection
  | 'starting'
  | 'scan'
  | 'again'
  | 'scanned'
  | 'unreachable'
  | 'no-network'
  | 'no-pass'
  | 'failed'
  | 'done';

/**
 * Links two phones without the API. Each phone shows its connection details as a QR code and scans the
 * other's.
 */
export class PairingPanel {
  private link: Link | null = null;
  private scannedAt = 0;
  private pairedAt: number | null = null;
  private isOpen = false;
  private hasFailed = false;
  private isRescanNeeded = false;
  private queue: Promise<void> = Promise.resolve();
  /**
   * Identifies the last pairing code that was accepted or rejected. The camera may still be pointing at that
   * code, so further scans of it are ignored.
   */
  private handledFingerprint: string | null = null;

  constructor(
    private readonly peers: PeerManager,
    private readonly cameraView: CameraView,
    private readonly showCamera: () => void,
  ) {
    byId('pairing-close').addEventListener('click', () => this.close());
    byId('pairing-retry').addEventListener('click', () => void this.open());
  }

  /** Opens the pairing panel with a new pairing code. */
  open(): Promise<void> {
    return this.enqueue(() => {
      this.handledFingerprint = null;
      return this.startPairing();
    });
  }

  close(): void {
    this.reset();
    this.isOpen = false;
    this.render();
  }

  /** Handles a pairing code scanned from the other phone, opening the panel if necessary. */
  handlePairingCode(text: string): Promise<void> {
    return this.enqueue(async () => {
      const action = decidePairingAction(text, this.link && !this.link.isEnded ? this.link.connection : null);
      if (!action || action.code.fingerprint === this.handledFingerprint) return;
      if (action.renew) await this.startPairing();
      this.isRescanNeeded = !action.connect;
      if (!action.connect || !this.link) return;
      this.scannedAt = performance.now();
      playFeedback('valid');
      await this.link.connection.connectTo(action.code);
      this.drawPairingCode(this.link);
    });
  }

  render(): void {
    byId('pairing').hidden = !this.isOpen;
    document.body.dataset.pairing = String(this.isOpen);
    if (!this.isOpen) return;
    const state = this.getState();
    if (state === 'done' && this.pairedAt === null) {
      this.pairedAt = performance.now();
      playFeedback('admitted');
    }
    if (performance.now() - (this.pairedAt ?? Infinity) > closeAfterPairingMs) return this.close();
    byId('pairing').dataset.state = state;
    const name = this.link?.peerLog?.pass.name ?? '';
    setText(byId('pairing-text'), describeState(state, name));
    const isInProgress = ['starting', 'scan', 'again', 'scanned'].includes(state);
    byId('pairing-code').hidden = !isInProgress && state !== 'no-network' && state !== 'unreachable';
    byId('pairing-retry').hidden = isInProgress || state === 'done';
    if (this.link?.peerLog || this.link?.rejection)
      this.handledFingerprint = this.link.connection.peerCode!.fingerprint;
  }

  private getState(): PairingState {
    const { link } = this;
    const ledger = this.peers.mesh?.ledger;
    if (ledger?.isRevoked(ledger.ownLog?.pass.reader ?? '')) return 'refused';
    if (ledger && !ledger.hasValidPass(ledger.ownLog)) return 'no-pass';
    if (link?.rejection) return link.rejection;
    if (link?.peerLog) return 'done';
    if (this.hasFailed || link?.isEnded) return 'failed';
    if (!link) return 'starting';
    const { peerCode, ownCode } = link.connection;
    if (peerCode) return performance.now() - this.scannedAt < connectTimeoutMs ? 'scanned' : 'unreachable';
    if (this.isRescanNeeded) return 'again';
    return ownCode.addresses.length > 0 ? 'scan' : 'no-network';
  }

  private async startPairing(): Promise<void> {
    this.reset();
    this.isOpen = true;
    this.showCamera();
    this.render();
    byId('pairing-title').focus();
    // Start the camera before opening the link, because browsers reveal the local IP address only to pages
    // with camera permission.
    await Promise.all([this.cameraView.startIfOff(), this.peers.startLinksWithLock({ steal: true })]);
    const link = await this.peers.mesh!.openLink(Infinity);
    if (!this.isOpen) return link.close();
    this.link = link;
    this.drawPairingCode(link);
  }

  private drawPairingCode({ connection }: Link): void {
    byId('pairing-code').replaceChildren(
      createQrSvg(formatPairingCode(connection.ownCode, connection.peerCode)),
    );
  }

  private enqueue(work: () => Promise<void>): Promise<void> {
    const markFailed = (error: unknown) => {
      console.warn(error);
      this.hasFailed = true;
    };
    this.queue = this.queue
      .then(work)
      .catch(markFailed)
      .then(() => this.render());
    return this.queue;
  }

  private reset(): void {
    if (!this.link?.peerLog) this.link?.close();
    this.link = this.pairedAt = null;
    this.hasFailed = this.isRescanNeeded = false;
    byId('pairing-code').replaceChildren();
  }
}

/** @param name The name of the other phone's reader, once it is known. */
function describeState(state: PairingState, name: string): string {
  switch (state) {
    case 'starting':
      return L('Preparing the code…');
    case 'scan':
      return L(
        'Scan this code with the other phone, then scan theirs. Both phones must be on the same Wi-Fi.',
      );
    case 'again':
      return L('Scan this code with the other phone first, then scan theirs again.');
    case 'scanned':
      return L('Code scanned. Now scan this one with the other phone, if you have not already.');
    case 'unreachable':
      return L(
        'Scanned both codes? Then the phones cannot reach each other. Turn on the hotspot on one, join it from the other and try again.',
      );
    case 'no-network':
      return L(
        'This phone is not on Wi-Fi. Join the other phone’s network and try again. If this phone is the hotspot, scan anyway.',
      );
    case 'done':
      return L('Connected to {name}', { name });
    case 'stranger':
      return L('The other phone is not a scanner for this event. No scans were shared.');
    case 'ended':
      return L('The other scanner was deactivated or has been offline for too long. No scans were shared.');
    case 'refused':
      return L('The other phone rejected this scanner. Go online briefly, or ask the organiser.');
    case 'no-pass':
      return L('This phone has been offline for too long. Go online briefly, then try again.');
    case 'failed':
      return L('Could not connect. Try again on both phones.');
  }
}
