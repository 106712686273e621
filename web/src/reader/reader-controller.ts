import { L } from '../i18n';
import { byId } from '../ui/dom';
import { requestBackgroundSync } from '../ui/service-worker';
import { CameraView } from './camera-view';
import { OccupancyView } from './occupancy-view';
import type { DoorsView } from './doors-view';
import { describeApiError } from './error-messages';
import { playFeedback, unlockSound } from './feedback';
import { listenToKeyboardScanner } from './keyboard-scanner';
import { KioskMode } from './kiosk-mode';
import { LastScanView } from './last-scan-view';
import { notices, showDatabaseErrorNotice } from './notices';
import { ReviewList } from './review-list';
import { isAcceptedWithIncompleteData, type ScanResult } from './scan-result';
import { ScanResultView } from './scan-result-view';
import { ScanQueue } from './scan-queue';
import { SearchPanel } from './search-panel';
import type { ReaderSession, SessionSnapshot } from './reader-session';
import { setUpShortCodeForm } from './short-code-form';
import { StatusBar } from './status-bar';
import { checkEviction, warnIfAtRisk } from './storage';
import { setUpTabs } from './tabs';

const renderIntervalMs = 1_000;
const undoNoticeMs = 4_000;

/** Connects the reader's `ReaderSession` to the page's views, and handles the page's events. */
export class ReaderController {
  private readonly resultView: ScanResultView = new ScanResultView(
    () => this.occupancyView.getCapacityWarning(),
    () => this.doorsView?.linkedDoorNames ?? [],
    () => this.render(),
    (event) => void this.undo(event),
    (attempt) => this.scanQueue.continueScan(attempt),
  );
  private readonly lastScanView = new LastScanView((event) => void this.undo(event));
  private readonly cameraView = new CameraView((text) => this.handleScannedText(text));
  private readonly kioskMode: KioskMode;
  private readonly scanQueue: ScanQueue;
  private readonly statusBar: StatusBar;
  private readonly occupancyView: OccupancyView;
  private readonly reviewList: ReviewList;
  private readonly searchPanel: SearchPanel;
  private readonly selectTab: ReturnType<typeof setUpTabs>;
  /** The view of the other doors. It is loaded lazily, so that it does not delay the first scan. */
  private doorsView: DoorsView | null = null;
  private snapshot: SessionSnapshot | null = null;
  private isRefreshing = false;
  private isRefreshPending = false;

  constructor(private readonly session: ReaderSession) {
    this.scanQueue = new ScanQueue(
      session,
      this.resultView,
      (busy) => this.cameraView.setBusy(busy),
      (result) => this.handleResult(result),
    );
    this.statusBar = new StatusBar(session);
    this.occupancyView = new OccupancyView(session);
    this.reviewList = new ReviewList(session);
    this.searchPanel = new SearchPanel(session, (certificate) => this.scanQueue.enqueue(certificate));
    setUpShortCodeForm(session, (certificate) => this.scanQueue.enqueue(certificate));
    this.selectTab = setUpTabs((mode) => {
      if (mode === 'scan') this.cameraView.resume();
      else this.cameraView.pause();
      if (mode === 'code') byId('code').focus();
      if (mode === 'search') this.searchPanel.open();
    });
    this.kioskMode = new KioskMode((isLocked) => {
      this.resultView.isKioskMode = isLocked;
      byId<HTMLButtonElement>('counter').disabled = isLocked;
      byId<HTMLButtonElement>('doors-list').disabled = isLocked;
      if (!isLocked) return;
      this.doorsView?.pairing.close();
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
    self.addEventListener('online', () => this.reconnectAndSync());
    self.addEventListener('offline', () => this.reconnectAndSync());
    document.addEventListener('pointerdown', unlockSound, { once: true });
    self.setInterval(() => void session.correctForClockJump().then(() => this.tick()), renderIntervalMs);
  }

  async start(): Promise<void> {
    this.cameraView.render();
    await this.refresh();
    this.session.start();
    void this.loadDoorsView();
    await checkEviction();
    await this.cameraView.startIfAllowed();
  }

  /** Stops scanning while the reader cannot be used. */
  stopScanning(): void {
    this.cameraView.stop();
    this.resultView.dismiss();
  }

  /** Reloads the state from the database and renders it. */
  async refresh(): Promise<void> {
    this.doorsView?.shareNewScans();
    if (this.isRefreshing) {
      this.isRefreshPending = true;
      return;
    }
    this.isRefreshing = true;
    try {
      this.snapshot = await this.session.loadSnapshot();
      const { cursor, pending } = this.snapshot;
      notices.hide('database');
      this.reviewList.scheduleRefresh();
      this.searchPanel.refresh();
      if (cursor.refusal) showUploadRefusedNotice(cursor.refusal.code);
      else notices.hide('refused');
      await warnIfAtRisk(pending);
      await this.scanQueue.refreshUnconfirmedResult();
    } catch (error) {
      console.error(error);
      showDatabaseErrorNotice();
    } finally {
      this.isRefreshing = false;
    }
    this.render();
    if (!this.isRefreshPending) return;
    this.isRefreshPending = false;
    await this.refresh();
  }

  renderAfterLanguageChange(): void {
    for (const part of [this.cameraView, this.kioskMode, this.lastScanView, this.reviewList, this])
      part.render();
    this.searchPanel.refresh();
  }

  /** Renders the status views. Called every second. */
  render(): void {
    this.statusBar.render(this.snapshot);
    this.doorsView?.render(this.snapshot?.cursor.lastSync ?? null);
    this.occupancyView.render(this.snapshot?.occupancy ?? null, this.doorsView?.allDoorsUpToDateAt ?? null);
  }

  private tick(): void {
    // While a sync runs, reload the state from the database so that the status bar shows the progress.
    if (this.session.syncLoop.isRunning && !this.isRefreshing) void this.refresh();
    else this.render();
  }

  private async loadDoorsView(): Promise<void> {
    try {
      const { DoorsView } = await import('./doors-view');
      this.doorsView ??= new DoorsView(
        this.session,
        this.cameraView,
        () => this.render(),
        () => this.selectTab('scan'),
      );
      await this.doorsView.peers.startOrRefreshLinks();
    } catch (error) {
      // The module could not be downloaded. The import is retried when the network returns.
      console.warn(error);
    }
  }

  private reconnectAndSync(): void {
    this.session.reconnectAndSync();
    void this.loadDoorsView();
  }

  /** Handles a scanned certificate or pairing code. Pairing codes are ignored in kiosk mode. */
  private handleScannedText(text: string): void {
    if (!text.startsWith('AL1:')) this.scanQueue.enqueue(text);
    else if (!this.resultView.isKioskMode) void this.doorsView?.pairing.handlePairingCode(text);
  }

  private handleVisibilityChange(): void {
    if (document.visibilityState === 'hidden') {
      this.cameraView.pause();
      if (this.snapshot && this.snapshot.pending + this.snapshot.openQuestions > 0)
        void requestBackgroundSync();
      return;
    }
    this.reconnectAndSync();
    this.cameraView.resume();
  }

  private handleResult(result: ScanResult): void {
    playFeedback(isAcceptedWithIncompleteData(result) ? 'unconfirmed' : result.tone);
    this.lastScanView.showIfAccepted(result, this.session.now);
    if (result.tone !== 'refused') void this.showMetadata(result.certificate.certificate);
    void this.refresh();
    void this.syncIfNeeded().catch(console.warn);
  }

  /** Starts a sync if the scan has left anything to upload, or a question that may have to be withdrawn. */
  private async syncIfNeeded(): Promise<void> {
    if (!(await this.session.hasUnfinishedScans())) return;
    this.session.syncLoop.requestSync();
    await requestBackgroundSync();
  }

  private async showMetadata(certificate: string): Promise<void> {
    this.resultView.showMetadata(certificate, await this.session.fetchMetadata(certificate));
  }

  private async undo(event: string): Promise<void> {
    await this.session.undo(event);
    this.lastScanView.clear();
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
