import { Camera, CameraError } from '../camera/camera';
import { createQrDecoder, type QrDecoder } from '../camera/decoder';
import { ScanLoop } from '../camera/scan-loop';
import { L } from '../i18n';
import { byId, setText, setIcon } from '../ui/dom';
import { isSoundOn, toggleSound, unlockSound } from './feedback';
import { askForPersistence } from './storage';

/** How long a scan may take before the "checking" hint appears. */
const checkingHintDelayMs = 400;

/** The camera view and its controls. */
export class CameraView {
  private readonly root = byId('panel-scan');
  private readonly video = byId<HTMLVideoElement>('video');
  private readonly message = byId('camera-message');
  private readonly hint = byId('stage-hint');
  private readonly torchButton = byId<HTMLButtonElement>('torch');
  private readonly camera = new Camera(this.video, () => this.stop());
  private decoder: Promise<QrDecoder> | null = null;
  private scanLoop: ScanLoop | null = null;
  private isStarting = false;
  /** The error from the last camera start, or null. `render` describes it in the current language. */
  private startError: unknown = null;
  private checkingHintTimer = 0;
  private wakeLock: WakeLockSentinel | null = null;

  constructor(private readonly onCode: (text: string) => void) {
    byId('start').addEventListener('click', () => {
      unlockSound();
      void this.start().then(askForPersistence);
    });
    byId('stop').addEventListener('click', () => {
      this.stop();
      byId('start').focus();
    });
    byId('switch').addEventListener('click', () => void this.startScanning(() => this.camera.switchToNext()));
    byId('sound').addEventListener('click', () => {
      toggleSound();
      this.render();
    });
    this.torchButton.addEventListener('click', () => void this.toggleTorch());
  }

  /** Starts the camera automatically if permission was already granted. */
  async startIfAllowed(): Promise<void> {
    try {
      const permission = await navigator.permissions.query({ name: 'camera' });
      if (permission.state === 'granted') await this.start();
    } catch {
      // This browser cannot query the camera permission, so wait for the start button.
    }
  }

  async start(): Promise<void> {
    await this.startScanning(() => this.camera.start());
  }

  async startIfOff(): Promise<void> {
    if (!this.camera.isOn) await this.start();
  }

  stop(): void {
    this.scanLoop?.stop();
    this.camera.stop();
    void this.wakeLock?.release();
    this.wakeLock = null;
    this.render();
  }

  /** Pauses decoding while the page or the camera tab is hidden. */
  pause(): void {
    this.scanLoop?.stop();
  }

  resume(): void {
    if (!this.camera.isOn) return;
    this.scanLoop?.start();
    void this.keepScreenOn();
  }

  setBusy(busy: boolean): void {
    this.root.dataset.busy = String(busy);
    self.clearTimeout(this.checkingHintTimer);
    const showCheckingHint = () => setText(this.hint, L('Checking…'));
    if (busy) this.checkingHintTimer = self.setTimeout(showCheckingHint, checkingHintDelayMs);
    else this.showHint();
  }

  render(): void {
    const cameraState = this.camera.isOn ? 'on' : 'off';
    this.root.dataset.camera = this.isStarting ? 'starting' : cameraState;
    byId('stage-tools').hidden = !this.camera.isOn;
    this.showHint();
    this.showMessage();
    const isLit = this.torchButton.getAttribute('aria-pressed') === 'true';
    setLabel(this.torchButton, isLit ? L('Turn off torch') : L('Turn on torch'));
    const soundOn = isSoundOn();
    setLabel(byId('sound'), soundOn ? L('Turn off sound') : L('Turn on sound'));
    byId('sound').setAttribute('aria-pressed', String(soundOn));
    setIcon(byId('sound-icon'), soundOn ? 'sound' : 'mute');
  }

  private showMessage(): void {
    if (this.isStarting) setText(this.message, L('Starting the camera…'));
    else setText(this.message, this.startError === null ? '' : this.describeError(this.startError));
  }

  private showHint(): void {
    setText(this.hint, this.camera.isOn ? L('Point at the ticket’s QR code') : '');
  }

  private async startScanning(start: () => Promise<void>): Promise<void> {
    if (this.isStarting) return;
    this.isStarting = true;
    this.scanLoop?.stop();
    this.startError = null;
    this.showMessage();
    this.root.dataset.camera = 'starting';
    try {
      const decoder = (this.decoder ??= createQrDecoder());
      // Prevent an "unhandled rejection" error if the decoder fails while the camera is starting. The failure
      // is handled at `await decoder` below.
      decoder.catch(() => {});
      await start();
      this.scanLoop ??= new ScanLoop(this.video, await decoder, this.onCode);
      setText(this.message, '');
      this.scanLoop.start();
      this.torchButton.hidden = !this.camera.hasTorch;
      this.torchButton.setAttribute('aria-pressed', 'false');
      byId('switch').hidden = !(await this.camera.canSwitch());
      void this.keepScreenOn();
    } catch (error) {
      this.decoder = null;
      this.camera.stop();
      this.startError = error;
    } finally {
      this.isStarting = false;
      this.render();
    }
  }

  private describeError(error: unknown): string {
    const errorKind = error instanceof CameraError ? error.kind : 'failed';
    const reason = error instanceof Error ? error.message : String(error);
    switch (errorKind) {
      case 'denied':
        return L('Camera access is blocked. Allow it in your browser’s site settings, then try again.');
      case 'missing':
        return L('No camera found. Use a barcode scanner or type the code.');
      case 'busy':
        return L('Another app is using the camera. Close it and try again.');
      case 'failed':
        return L('The camera could not start: {reason}', { reason });
    }
  }

  private async toggleTorch(): Promise<void> {
    const lit = this.torchButton.getAttribute('aria-pressed') !== 'true';
    try {
      await this.camera.setTorch(lit);
      this.torchButton.setAttribute('aria-pressed', String(lit));
    } catch {
      // The camera advertised a torch that does not work.
      this.torchButton.hidden = true;
    }
    this.render();
  }

  /** Keeps the screen on while the camera is running. */
  private async keepScreenOn(): Promise<void> {
    try {
      this.wakeLock = (await navigator.wakeLock?.request('screen')) ?? null;
    } catch {
      // The wake lock can be denied on low battery. Scanning works without it.
      this.wakeLock = null;
    }
  }
}

function setLabel(element: HTMLElement, text: string): void {
  element.setAttribute('aria-label', text);
  element.title = text;
}
