import { Camera, CameraError } from '../../../shared/camera/camera';
import { createDecoder } from '../../../shared/camera/decoder';
import { PictureWatchdog } from './picture-watchdog';
import { ScanLoop } from '../../../shared/camera/scan-loop';
import type { CodeSet } from '../../../shared/camera/zxing-options';
import { L } from '../../../shared/i18n';
import { byId, setText, setIcon } from '../../../shared/ui/dom';
import { ScreenWakeLock } from '../device/screen-wake-lock';
import { describeCameraError } from './camera-errors';
import { CodeSelector } from './code-selector';
import { isSoundOn, keepSoundAlive, toggleSound } from '../result/feedback';
import { askForPersistence } from '../device/storage';

/** How long a scan may take before the "checking" hint appears, and decoding continues. */
const checkingHintDelayMs = 400;
/** A camera that fails again within this time of an automatic restart is left to the start button. */
const minRestartIntervalMs = 15_000;

/** The camera view and its controls. */
export class CameraView {
  private readonly root = byId('panel-scan');
  private readonly video = byId<HTMLVideoElement>('video');
  private readonly message = byId('camera-message');
  private readonly hint = byId('stage-hint');
  private readonly torchButton = byId<HTMLButtonElement>('torch');
  private readonly camera = new Camera(this.video, () => this.watchdog.reportEnded());
  private readonly watchdog: PictureWatchdog = new PictureWatchdog(
    this.video,
    this.camera,
    () => this.handlePictureChange(),
    () => this.recover(),
  );
  private readonly wakeLock = new ScreenWakeLock();
  private codeSet: CodeSet = 'qr';
  private codeSelector = new CodeSelector();
  private scanLoop: ScanLoop | null = null;
  private isStarting = false;
  private isPaused = false;
  private isYieldingToScan = false;
  /** The error from the last camera start, or null. `render` describes it in the current language. */
  private startError: unknown = null;
  /** Whether the camera is off because an automatic restart did not help. */
  private hasGivenUp = false;
  private restartedAt = -Infinity;
  private checkingHintTimer = 0;

  /** @param onCode Receives a code, and the other codes on the same ticket, to try if it is unknown. */
  constructor(private readonly onCode: (text: string, alternatives: readonly string[]) => void) {
    keepSoundAlive();
    byId('start').addEventListener('click', () => {
      this.isPaused = false;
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
    this.codeSelector = new CodeSelector();
    this.restartedAt = -Infinity;
    await this.startScanning(() => this.camera.start());
  }

  async startIfOff(): Promise<void> {
    if (!this.camera.isOn) await this.start();
  }

  stop(): void {
    this.hasGivenUp = false;
    this.watchdog.stop();
    this.camera.stop();
    this.wakeLock.release();
    this.render();
  }

  /** Pauses decoding while the page or the camera tab is hidden. */
  pause(): void {
    this.isPaused = true;
    this.watchdog.stop();
  }

  resume(): void {
    const wasPaused = this.isPaused;
    this.isPaused = false;
    if (!wasPaused || this.isStarting) return;
    this.codeSelector = new CodeSelector();
    this.restartedAt = -Infinity;
    if (this.camera.isOn) this.watchdog.start();
    // The call or the other app that held the camera may have ended in the meantime.
    else if (this.hasGivenUp) void this.start();
  }

  /** Sets whether to read other ticket shops' barcode formats too. Reading only QR codes is faster. */
  setReadsBarcodes(readsBarcodes: boolean): void {
    const codeSet = readsBarcodes ? 'all' : 'qr';
    if (codeSet === this.codeSet) return;
    this.codeSet = codeSet;
    if (this.scanLoop || this.isStarting) this.loadDecoder().catch(console.warn);
    this.showHint();
  }

  /** Reports that the last code belongs to no ticket, so that another code next to it is scanned. */
  reportUnknownCode(): void {
    this.codeSelector.rejectLastScan();
  }

  /**
   * Reports whether a scan is being answered. Decoding stops meanwhile, because every step of the scan would wait
   * behind a frame. It continues if the answer is slow, so that the next ticket is not missed.
   */
  setBusy(busy: boolean): void {
    delete this.root.dataset.busy;
    this.setYieldingToScan(busy);
    self.clearTimeout(this.checkingHintTimer);
    if (busy) this.checkingHintTimer = self.setTimeout(() => this.handleSlowScan(), checkingHintDelayMs);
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
    else if (this.startError !== null) setText(this.message, this.describeStartError());
    else setText(this.message, this.hasGivenUp ? L('The camera stopped. Start it again.') : '');
  }

  private describeStartError(): string {
    const error = this.startError;
    const reason = error instanceof Error ? error.message : String(error);
    return describeCameraError(error instanceof CameraError ? error.kind : 'failed', reason);
  }

  private showHint(): void {
    setText(this.hint, this.getHint());
  }

  private getHint(): string {
    switch (this.watchdog.state) {
      case 'live':
        return this.codeSet === 'all' ? L('Point at the ticket’s code') : L('Point at the ticket’s QR code');
      case 'frozen':
        return L('Waiting for the camera…');
      case 'unknown':
        return '';
    }
  }

  private async startScanning(start: () => Promise<void>): Promise<void> {
    if (this.isStarting) return;
    // WebKit grants the wake lock only inside the tap, so request it before waiting for the camera.
    void this.wakeLock.acquire();
    this.isStarting = true;
    this.hasGivenUp = false;
    this.watchdog.stop();
    this.startError = null;
    this.showMessage();
    this.root.dataset.camera = 'starting';
    try {
      await Promise.all([this.loadDecoder(), start()]);
      this.torchButton.hidden = !this.camera.hasTorch;
      this.torchButton.setAttribute('aria-pressed', 'false');
      byId('switch').hidden = !(await this.camera.canSwitch());
    } catch (error) {
      this.stop();
      this.startError = error;
    } finally {
      this.isStarting = false;
      if (this.camera.isOn && !this.isPaused) this.watchdog.start();
      this.render();
    }
  }

  private async loadDecoder(): Promise<void> {
    const decoder = await createDecoder(this.codeSet);
    this.scanLoop ??= new ScanLoop(this.video, decoder, (texts) => this.handleFrame(texts));
    if (decoder.codeSet === this.codeSet) this.scanLoop.decoder = decoder;
  }

  private handleFrame(texts: readonly string[]): void {
    const scans = this.codeSelector.recordFrame(texts, performance.now(), this.codeSet);
    for (const { text, alternatives } of scans) this.onCode(text, alternatives);
  }

  private handleSlowScan(): void {
    this.root.dataset.busy = 'true';
    setText(this.hint, L('Checking…'));
    this.setYieldingToScan(false);
  }

  private setYieldingToScan(isYielding: boolean): void {
    if (isYielding === this.isYieldingToScan) return;
    this.isYieldingToScan = isYielding;
    this.startOrStopDecoding();
  }

  private handlePictureChange(): void {
    this.startOrStopDecoding();
    this.showHint();
  }

  /** Decodes only a live picture. A frozen one may still show the last ticket. */
  private startOrStopDecoding(): void {
    if (this.watchdog.state === 'live' && !this.isYieldingToScan) this.scanLoop?.start();
    else this.scanLoop?.stop();
  }

  /** Restarts a camera that delivers no frames. If that did not help last time, shows the start button. */
  private recover(): void {
    if (performance.now() - this.restartedAt < minRestartIntervalMs) {
      this.stop();
      this.hasGivenUp = true;
      this.render();
      return;
    }
    this.restartedAt = performance.now();
    void this.startScanning(() => this.camera.start());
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
}

function setLabel(element: HTMLElement, text: string): void {
  element.setAttribute('aria-label', text);
  element.title = text;
}
