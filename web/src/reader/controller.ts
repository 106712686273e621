import { L } from '../i18n';
import { byId } from '../ui/dom';
import { requestBackgroundSync } from '../ui/worker';
import { CameraView } from './camera-view';
import { CounterView } from './counter-view';
import type { DoorsView } from './doors-view';
import { describeApiError } from './error-messages';
import { playFeedback, unlockSound } from './feedback';
import { listenToKeyboardScanner } from './keyboard-scanner';
import { KioskMode } from './kiosk-mode';
import { LastScanView } from './last-scan-view';
import { notices, showDatabaseNotice } from './notices';
import { ReviewList } from './review-list';
import { isAcceptedScan, isAcceptedWithIncompleteData, type ScanResult } from './scan-evaluator';
import { ScanResultView } from './scan-result-view';
import { ScanService } from './scan-service';
import { SearchPanel } from './search-panel';
import type { Session, SessionSnapshot } from './session';
import { listenToShortCodes } from './short-code-form';
import { StatusBar } from './status-bar';
import { checkEviction, warnIfAtRisk } from './storage';
import { listenToTabs } from './tabs';

const tickMs = 1_000;
const undoNoticeMs = 4_000;
/**
 * The reasons for rejecting a code that are reported to the API. `malformed` is left out, because the camera
 * often sees QR codes that are not tickets.
 */
const reportedRejectionReasons: readonly string[] = ['forged', 'foreign', 'expired', 'early', 'revoked'];

/** Connects a session to the page's views. */
export class Controller {
  private readonly resultView = new ScanResultView(
    () => this.counter.getCapacityWarning(),
    () => this.doors?.linkedDoorNames ?? [],
    () => this.render(),
    (event) => void this.undo(event),
  );
  private readonly lastScan = new LastScanView((event) => void this.undo(event));
  private readonly cameraView = new CameraView((text) => this.handleScannedText(text));
  private readonly kiosk: KioskMode;
  private readonly scans: ScanService;
  private readonly statusBar: StatusBar;
  private readonly counter: CounterView;
  private readonly reviews: ReviewList;
  private readonly search: SearchPanel;
  private readonly selectTab: ReturnType<typeof listenToTabs>;
  /** The view of the other doors. It is loaded lazily, so that it does not delay the first scan. */
  private doors: DoorsView | null = null;
  private snapshot: SessionSnapshot | null = null;
  private isRefreshing = false;
  private isRefreshPending = false;

  constructor(private readonly session: Session) {
    this.scans = new ScanService(
      session,
      this.resultView,
      (busy) => this.cameraView.setBusy(busy),
      (result) => this.handleResult(result),
    );
    this.statusBar = new StatusBar(session);
    this.counter = new CounterView(session);
    this.reviews = new ReviewList(session);
    this.search = new SearchPanel(session, (certificate) => this.scans.submit(certificate));
    listenToShortCodes(session, (certificate) => this.scans.submit(certificate));
    this.selectTab = listenToTabs((mode) => {
      if (mode === 'scan') this.cameraView.resume();
      else this.cameraView.pause();
      if (mode === 'code') byId('code').focus();
      if (mode === 'search') this.search.open();
    });
    this.kiosk = new KioskMode((isLocked) => {
      this.resultView.isKiosk = isLocked;
      byId<HTMLButtonElement>('counter').disabled = isLocked;
      byId<HTMLButtonElement>('doors-list').disabled = isLocked;
      if (!isLocked) return;
      this.doors?.pairing.close();
      this.selectTab('scan');
      for (const dialog of document.querySelectorAll('dialog')) dialog.close();
    });
    listenToKeyboardScanner((text) => {
      // Ignore hardware scanners while an error screen replaces the reader.
      if (byId('app').hidden) return;
      unlockSound();
      this.handleScannedText(text);
    });
    document.addEventListener('visibilitychange', () => this.handleVisibilityChange());
    self.addEventListener('online', () => this.wake());
    self.addEventListener('offline', () => this.wake());
    document.addEventListener('pointerdown', unlockSound, { once: true });
    self.setInterval(() => void session.checkClock().then(() => this.tick()), tickMs);
  }

  async start(): Promise<void> {
    this.cameraView.render();
    await this.refresh();
    this.session.start();
    void this.loadDoors();
    await checkEviction();
    await this.cameraView.startIfAllowed();
  }

  /** Stops scanning while the reader cannot be used. */
  suspend(): void {
    this.cameraView.stop();
    this.resultView.dismiss();
  }

  /** Reloads the state from the database and renders it. */
  async refresh(): Promise<void> {
    this.doors?.share();
    if (this.isRefreshing) {
      this.isRefreshPending = true;
      return;
    }
    this.isRefreshing = true;
    try {
      this.snapshot = await this.session.loadSnapshot();
      const { cursor, pending } = this.snapshot;
      notices.hide('database');
      this.reviews.scheduleRefresh();
      this.search.refresh();
      if (cursor.refusal) showUploadRefusedNotice(cursor.refusal.code);
      else notices.hide('refused');
      await warnIfAtRisk(pending);
      await this.scans.recheck();
    } catch (error) {
      console.error(error);
      showDatabaseNotice();
    } finally {
      this.isRefreshing = false;
    }
    this.render();
    if (!this.isRefreshPending) return;
    this.isRefreshPending = false;
    await this.refresh();
  }

  /** Renders the page again after a language change. */
  renderAfterLanguageChange(): void {
    for (const part of [this.cameraView, this.kiosk, this.lastScan, this.reviews, this]) part.render();
    this.search.refresh();
  }

  /** Renders the status views. Called every second. */
  render(): void {
    this.statusBar.render(this.snapshot);
    this.doors?.render(this.snapshot?.cursor.lastSync ?? null);
    this.counter.render(this.snapshot?.counters ?? null, this.doors?.knownAt ?? null);
  }

  private tick(): void {
    // While a sync runs, reload the state from the database so that the status bar shows the progress.
    if (this.session.syncLoop.isRunning && !this.isRefreshing) void this.refresh();
    else this.render();
  }

  private async loadDoors(): Promise<void> {
    try {
      const { DoorsView } = await import('./doors-view');
      this.doors ??= new DoorsView(
        this.session,
        this.cameraView,
        () => this.render(),
        () => this.selectTab('scan'),
      );
      await this.doors.peers.wake();
    } catch (error) {
      // The module could not be downloaded. The import is retried when the network returns.
      console.warn(error);
    }
  }

  private wake(): void {
    this.session.wake();
    void this.loadDoors();
  }

  /** Handles a scanned certificate or pairing code. Pairing codes are ignored in kiosk mode. */
  private handleScannedText(text: string): void {
    if (!text.startsWith('AL1:')) this.scans.submit(text);
    else if (!this.resultView.isKiosk) void this.doors?.pairing.handleCode(text);
  }

  private handleVisibilityChange(): void {
    if (document.visibilityState === 'hidden') {
      this.cameraView.pause();
      if (this.snapshot && this.snapshot.pending > 0) void requestBackgroundSync();
      return;
    }
    this.wake();
    this.cameraView.resume();
  }

  private handleResult(result: ScanResult): void {
    playFeedback(isAcceptedWithIncompleteData(result) ? 'unconfirmed' : result.tone);
    this.lastScan.remember(result, this.session.now);
    const certificate = result.certificate?.certificate ?? '';
    if (result.tone !== 'refused') void this.showMetadata(certificate);
    else if (reportedRejectionReasons.includes(result.reason))
      void this.session.recordRejectedCode(certificate, result.reason);
    void this.refresh();
    if (result.tone !== 'unconfirmed' && !(isAcceptedScan(result) && result.local)) return;
    this.session.syncLoop.request();
    void requestBackgroundSync();
  }

  private async showMetadata(certificate: string): Promise<void> {
    this.resultView.showMetadata(certificate, await this.session.loadMetadata(certificate));
  }

  private async undo(event: string): Promise<void> {
    await this.session.undo(event);
    this.lastScan.forget();
    notices.show('undone', { text: () => L('Scan undone.') });
    self.setTimeout(() => notices.hide('undone'), undoNoticeMs);
    await this.refresh();
  }
}

function showUploadRefusedNotice(code: string): void {
  notices.show('refused', {
    text: () => `${L('Scans cannot sync, but are saved on this device.')} ${describeApiError(code)}`,
  });
}
