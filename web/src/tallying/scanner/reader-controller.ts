import { L } from '../../shared/i18n';
import type { StoredCertificate } from '../storage/database';
import { isStorageFull } from '../storage/database-connection';
import { yieldToScans } from '../common/scan-priority';
import { getDataVersion } from '../snapshot/storage';
import { getLastFullSync } from '../storage/cursors';
import { writeHolder } from '../certificates/ticket-holder';
import { byId } from '../../shared/ui/dom';
import { requestBackgroundSync } from './device/background-sync';
import { BookingSheet } from './desk/booking-sheet';
import { CameraView } from './input/camera-view';
import { isClockDoubt } from './session/device-clock';
import { DeviceNotices } from './status/device-notices';
import { DirectionSwitch } from './input/direction-switch';
import { OccupancyView } from './status/occupancy-view';
import { EarlyNotice } from './status/early-notice';
import { describeApiError } from './ui/error-messages';
import { describeFullStorage, describeStorageError } from './result/fault-texts';
import { playFeedback } from './result/feedback';
import { installationOffer } from './device/installation';
import { listenToKeyboardScanner } from './input/keyboard-scanner';
import { KioskMode } from './device/kiosk-mode';
import type { DoorsView, ReviewList, RollView } from './lazy-views';
import { notices, showDatabaseErrorNotice, showDismissibleNotice } from './ui/notices';
import type { ServiceWorkerState } from './status/offline-readiness';
import { RecentScansView } from './history/recent-scans-view';
import {
  isAcceptedScan,
  isAcceptedTick,
  isAcceptedWithIncompleteData,
  type ScanResult,
} from './evaluation/scan-result';
import { ScanResultView } from './result/scan-result-view';
import { ScanQueue } from './evaluation/scan-queue';
import { Screens } from './ui/screens';
import { SearchPanel } from './desk/search-panel';
import type { ReaderSession, SessionStatus } from './session/reader-session';
import { Sheets } from './ui/sheets';
import { StatusBar } from './status/status-bar';
import { checkEviction, warnIfAtRisk } from './device/storage';
import { WalkInForm } from './desk/walk-in-form';
import { ZoneSwitch } from './input/zone-switch';

const renderIntervalMs = 1_000;
const undoNoticeMs = 4_000;

/** Connects the reader's `ReaderSession` to the page's views, and handles the page's events. */
export class ReaderController {
  private readonly resultView: ScanResultView = new ScanResultView(
    () => this.occupancyView.getCapacityWarning(),
    () => this.doorsView?.linkedDoorNames ?? [],
    () => {
      this.render();
      this.searchPanel.restoreFocus();
    },
    (event) => void this.undo(event),
    (attempt) => this.scanQueue.continueScan(attempt),
  );
  private readonly earlyNotice = new EarlyNotice();
  private readonly sheets = new Sheets();
  private readonly screens = new Screens(this.sheets, () => this.handleScreenChange());
  private readonly cameraView = new CameraView((text, alternatives) =>
    this.handleScannedText(text, alternatives),
  );
  private readonly kioskMode: KioskMode;
  private readonly scanQueue: ScanQueue;
  private readonly statusBar: StatusBar;
  private readonly deviceNotices: DeviceNotices;
  private readonly occupancyView: OccupancyView;
  private readonly searchPanel: SearchPanel;
  private readonly directionSwitch: DirectionSwitch;
  private readonly zoneSwitch: ZoneSwitch;
  private readonly recentScans: RecentScansView;
  private readonly bookingSheet: BookingSheet;
  private readonly walkInForm: WalkInForm;
  // These views are loaded lazily, so that they do not delay the first scan.
  private doorsView: DoorsView | null = null;
  private reviewList: ReviewList | null = null;
  private rollView: RollView | null = null;
  private status: SessionStatus | null = null;
  private isRefreshing = false;
  private isRefreshPending = false;
  private hadDeviceFault = false;
  private lastScannedText = '';

  constructor(
    private readonly session: ReaderSession,
    getServiceWorkerState: () => ServiceWorkerState,
  ) {
    this.scanQueue = new ScanQueue(
      session,
      this.resultView,
      (busy) => this.cameraView.setBusy(busy),
      (result) => this.handleResult(result),
    );
    this.statusBar = new StatusBar(session, getServiceWorkerState);
    this.deviceNotices = new DeviceNotices(session);
    this.directionSwitch = new DirectionSwitch(session);
    this.zoneSwitch = new ZoneSwitch(
      session,
      this.sheets,
      () => this.scanQueue.finished,
      () => {
        this.render();
        this.reloadLists();
      },
    );
    this.occupancyView = new OccupancyView(session, this.sheets);
    this.recentScans = new RecentScansView(session, this.sheets, (event) => void this.undo(event));
    this.searchPanel = new SearchPanel(session, (certificate) =>
      this.scanQueue.enqueueCertificate(certificate),
    );
    this.bookingSheet = new BookingSheet(session, this.sheets, this.resultView, (certificate) =>
      this.scanQueue.enqueueCertificate(certificate, 'entry'),
    );
    this.walkInForm = new WalkInForm(session, (certificate, isFormFinished) => {
      if (isFormFinished) this.sheets.closeAll();
      this.scanQueue.enqueueCertificate(certificate, 'entry');
    });
    this.kioskMode = new KioskMode(this.sheets, (isLocked) => {
      this.resultView.isKioskMode = isLocked;
      if (!isLocked) return this.reloadRecentScans();
      this.doorsView?.pairing.close();
      this.sheets.closeAll();
      this.resultView.dismiss();
    });
    this.setUpNavigation();
    listenToKeyboardScanner(
      (text, alternatives) => {
        // Ignore hardware scanners while an error screen replaces the reader.
        if (byId('app').hidden) return;
        this.handleScannedText(text, alternatives);
      },
      () => Boolean(session.reader.barcodes),
    );
    document.addEventListener('visibilitychange', () => this.handleVisibilityChange());
    self.addEventListener('online', () => this.reconnectAndSync());
    self.addEventListener('offline', () => this.reconnectAndSync());
    self.setInterval(() => void session.correctForClockJump().then(() => this.tick()), renderIntervalMs);
  }

  /** Whether the operator has scanned since the page opened, or has left the scan screen. */
  get hasBeenUsed(): boolean {
    return this.scanQueue.hasReceivedScan || this.screens.current !== 'scan';
  }

  async start(): Promise<void> {
    this.cameraView.render();
    await this.refresh();
    this.session.start();
    void this.loadLazyViews();
    await checkEviction();
    await this.cameraView.startIfAllowed();
  }

  /** Stops scanning while the reader cannot be used. */
  stopScanning(): void {
    this.sheets.closeAll();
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
      await yieldToScans();
      const previous = this.status;
      this.status = await this.session.loadStatus();
      const { cursor, pending, openQuestions } = this.status;
      // The API's answers to this phone's scans have arrived, or another tab has scanned.
      if (pending !== previous?.pending || openQuestions !== previous.openQuestions) this.reloadRecentScans();
      if (previous && getDataVersion(cursor) !== getDataVersion(previous.cursor))
        await this.dropRemovedNames();
      this.cameraView.setReadsBarcodes(Boolean(this.session.reader.barcodes));
      notices.hide('database');
      this.reviewList?.scheduleRefresh();
      this.rollView?.markOutdated();
      this.searchPanel.isDownloadComplete = this.status.isComplete && !this.session.isStorageFull;
      // Scans can wait for the next redraw, but the operator may be reading details that have just changed.
      const hasSameTickets = cursor.certificatesAt === previous?.cursor.certificatesAt;
      if (hasSameTickets && this.status.isComplete === previous?.isComplete)
        this.searchPanel.scheduleRefresh();
      else this.searchPanel.refresh();
      if (cursor.refusal) showUploadRefusedNotice(cursor.refusal.code);
      else notices.hide('refused');
      await warnIfAtRisk(pending);
      await installationOffer.refresh();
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
    for (const part of [this.cameraView, this.kioskMode, this.reviewList, this]) part?.render();
    this.reloadLists();
  }

  /** Renders the status views. Called every second. */
  render(): void {
    this.zoneSwitch.render(this.resultView.isKioskMode);
    this.doorsView?.render(this.status?.cursor.lastSync ?? null);
    this.occupancyView.render(this.status?.occupancy ?? null, this.doorsView?.allDoorsUpToDateAt ?? null);
    this.statusBar.render(this.status, this.occupancyView.getSummary());
    this.renderRoll();
    if (this.hadDeviceFault !== this.session.hasDeviceFault) this.reloadLists();
    this.hadDeviceFault = this.session.hasDeviceFault;
    this.earlyNotice.render(
      this.session.reader,
      isClockDoubt(this.session.clockState) ? Infinity : this.session.now,
    );
    for (const part of [this.deviceNotices, this.directionSwitch, this.recentScans, this.walkInForm])
      part.render();
  }

  private renderRoll(): void {
    this.rollView?.render({
      syncedAt: this.status && getLastFullSync(this.session.reader, this.status.cursor),
      doors: this.doorsView?.doors ?? [],
    });
  }

  private setUpNavigation(): void {
    const details = byId<HTMLDialogElement>('details');
    byId('status').addEventListener('click', () => {
      if (this.kioskMode.isLocked) this.kioskMode.askForCode();
      else this.sheets.openDialog(details);
    });
    byId('details-close').addEventListener('click', () => details.close());
    // Show the effect of the camera's buttons. This must run before their own handlers move the focus.
    for (const id of ['switch', 'stop']) {
      byId(id).addEventListener('click', () => this.sheets.closeAll(), { capture: true });
    }
    byId('open-search').addEventListener('click', () => {
      this.session.requestNewTickets();
      this.searchPanel.clear();
      this.screens.open('search', byId('open-search'));
      byId('search').focus();
    });
    for (const id of ['add-walk-in', 'search-add-walk-in']) {
      byId(id).addEventListener('click', () => {
        this.screens.open('walk-in', byId(id));
        this.walkInForm.start();
      });
    }
  }

  private handleScreenChange(): void {
    if (this.screens.current === 'scan') this.cameraView.resume();
    else this.cameraView.pause();
    this.reloadLists();
    this.rollView?.reset();
    this.renderRoll();
  }

  /** Redraws whatever may show a name that has been removed from this device. */
  private async dropRemovedNames(): Promise<void> {
    this.session.search.reset();
    this.rollView?.reset();
    await this.bookingSheet.refresh();
    if (this.screens.current !== 'search') this.searchPanel.clear();
    this.searchPanel.refresh();
    if (!this.resultView.isKioskMode) void this.recentScans.reload();
    const shown = this.resultView.result;
    const current =
      shown?.certificate && (await this.session.tickets.findCertificate(shown.certificate.certificate));
    if (this.resultView.result === shown && (!shown || current?.erased)) this.resultView.clearAttendee();
  }

  /** Reloads the list that is visible, if any. */
  private reloadLists(): void {
    this.reloadRecentScans();
    this.searchPanel.refresh();
    this.rollView?.refresh();
  }

  private reloadRecentScans(): void {
    if (this.screens.current === 'scan' && !this.resultView.isKioskMode) void this.recentScans.reload();
  }

  private tick(): void {
    // While a sync runs, reload the state from the database so that the status bar shows the progress.
    // A snapshot download reports its own progress.
    const { syncLoop, downloadProgress } = this.session;
    if (syncLoop.isRunning && downloadProgress === null && !this.isRefreshing) void this.refresh();
    else this.render();
  }

  private async loadLazyViews(): Promise<void> {
    try {
      const { DoorsView, ReviewList, RollView } = await import('./lazy-views');
      this.reviewList ??= new ReviewList(this.session, this.sheets);
      this.reviewList.scheduleRefresh();
      this.doorsView ??= new DoorsView(this.session, this.cameraView, this.sheets, () => this.render());
      this.rollView ??= new RollView(this.session, this.sheets, this.screens, {
        tick: (certificate, direction) => this.scanQueue.enqueueTick(certificate, direction),
        undo: (event) => void this.undo(event, false),
      });
      this.renderRoll();
      await this.doorsView.peers.startOrRefreshLinks();
    } catch (error) {
      // The module could not be downloaded. The import is retried when the network returns.
      console.warn(error);
    }
  }

  private reconnectAndSync(): void {
    this.session.reconnectAndSync();
    void this.loadLazyViews();
  }

  /** Handles a scanned certificate or pairing code. Pairing codes are ignored in kiosk mode. */
  private handleScannedText(text: string, alternatives: readonly string[]): void {
    this.lastScannedText = text;
    if (!text.startsWith('AL1:')) this.scanQueue.enqueueCode(text, alternatives);
    else if (!this.resultView.isKioskMode) void this.doorsView?.pairing.handlePairingCode(text);
  }

  private handleVisibilityChange(): void {
    if (document.visibilityState === 'hidden') {
      this.cameraView.pause();
      if (this.status && this.status.pending + this.status.openQuestions > 0) void requestBackgroundSync();
      return;
    }
    this.reconnectAndSync();
    if (this.screens.current === 'scan') this.cameraView.resume();
  }

  private handleResult(result: ScanResult): void {
    playFeedback(isAcceptedWithIncompleteData(result) ? 'unconfirmed' : result.tone);
    this.rollView?.handleResult(result);
    notices.hide('undo-limit');
    installationOffer.handleScan();
    if (!result.certificate) this.cameraView.reportUnknownCode();
    // Other doors learn of an offline entry only from this phone, so sharing it does not wait for the screen.
    if (isAcceptedScan(result) && result.local) this.doorsView?.shareNewScans();
    void this.followUpResult(result).catch(console.warn);
  }

  /** Does the work that can wait until the result is on the screen. */
  private async followUpResult(result: ScanResult): Promise<void> {
    await yieldToScans();
    this.session.notifyDatabaseChanged();
    this.reloadLists();
    if (isAcceptedTick(result)) return this.syncIfNeeded();
    void this.bookingSheet.handleResult(result).catch(console.warn);
    void this.showName(result).catch(console.warn);
    // Metadata is for staff, and a kiosk faces the attendees.
    if (result.tone !== 'refused' && result.tone !== 'unchecked' && !this.resultView.isKioskMode)
      void this.showMetadata(result.certificate);
    await this.syncIfNeeded();
  }

  /** Starts a sync if the scan has left anything to upload, or a question that may have to be withdrawn. */
  private async syncIfNeeded(): Promise<void> {
    if (!this.session.isStorageFull && !(await this.session.hasUnfinishedScans())) return;
    this.session.syncLoop.requestSync();
    await requestBackgroundSync();
  }

  private async showName(result: ScanResult): Promise<void> {
    const named = await this.session.evaluator.downloadName(result);
    if (!named) return;
    this.resultView.showName(named, this.session.reader, this.session.now);
    this.reloadRecentScans();
  }

  private async showMetadata({ certificate, details }: StoredCertificate): Promise<void> {
    const { readableMetadata, holdsNames, shownDetails } = this.session.reader;
    if (readableMetadata.length === 0) return;
    if (details) this.resultView.showMetadata(certificate, details);
    const fetched = await this.session.tickets.fetchMetadata(certificate, this.lastScannedText);
    // A phone that stores all details knows offline that this ticket has none.
    const storesAll = holdsNames && readableMetadata.every((key) => shownDetails?.includes(key));
    if (fetched || !(details || storesAll)) this.resultView.showMetadata(certificate, fetched);
  }

  /** @param showsNotice False for the attendance list, which shows the effect in the attendee's row. */
  private async undo(event: string, showsNotice = true): Promise<void> {
    this.bookingSheet.stop();
    let isUndone: boolean;
    try {
      isUndone = await this.session.history.undo(event);
    } catch (error) {
      console.error(error);
      const describeCause = isStorageFull(error) ? describeFullStorage : describeStorageError;
      return showDismissibleNotice('undo-limit', () => `${L('The scan was not undone.')} ${describeCause()}`);
    }
    void this.bookingSheet.refresh().catch(console.warn);
    this.reloadLists();
    if (!isUndone) return showUndoLimitNotice();
    notices.hide('undo-limit');
    if (showsNotice) notices.show('undone', { text: () => L('Scan undone.') });
    self.setTimeout(() => notices.hide('undone'), undoNoticeMs);
    await this.offerToCancelWalkIn(event);
    await this.refresh();
  }

  private async offerToCancelWalkIn(event: string): Promise<void> {
    const walkIn = await this.session.walkIns.findByScan(event);
    if (!walkIn) return;
    const { name } = writeHolder(walkIn);
    const close = () => notices.hide('walk-in');
    const cancel = () => void this.session.walkIns.cancel(walkIn).then(close, showDatabaseErrorNotice);
    notices.show('walk-in', {
      text: () => L('{name} still has a ticket.', { name }),
      actions: [
        [() => L('Cancel it'), cancel],
        [() => L('Keep it'), close],
      ],
    });
  }
}

function showUndoLimitNotice(): void {
  notices.hide('undone');
  showDismissibleNotice('undo-limit', () =>
    L('Not undone: this ticket already had two scans undone. Ask the organiser to undo this one.'),
  );
}

function showUploadRefusedNotice(code: string): void {
  notices.show('refused', {
    text: () => `${L('Scans cannot sync, but are saved on this device.')} ${describeApiError(code)}`,
  });
}
