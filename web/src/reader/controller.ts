import { byId } from '../ui/dom';
import { requestBackgroundSync } from '../ui/worker';
import { ScanResultView, isEvent, LastScan } from './answer-view';
import type { DoorsView } from './doors-view';
import { signal, unlockSound } from './feedback';
import { isUnreliableAccept, type ScanResult } from './judge';
import { Kiosk } from './kiosk';
import { notices, translator } from './messages';
import { ReviewList } from './review';
import { ScanService } from './scan-service';
import { listenToCodes, listenToTabs, SearchPanel } from './search';
import type { Session, Snapshot } from './session';
import { Stage } from './stage';
import { CounterView, StatusBar } from './status';
import { checkEviction, warnIfAtRisk } from './storage';
import { listenToWedge } from './wedge';

const tickMs = 1_000;
const undoneMs = 4_000;
/**
 * The reasons for rejecting a code that are reported to the API. `malformed` is left out, because the camera
 * often sees QR codes that are not tickets.
 */
const recordedProblems: readonly string[] = ['forged', 'foreign', 'expired', 'early', 'revoked'];

/** Connects a session to the page's views. */
export class Controller {
  private readonly answers = new ScanResultView(
    () => this.counter.warning(),
    () => this.doors?.linked ?? [],
    () => this.render(),
    (event) => void this.undo(event),
  );
  private readonly lastScan = new LastScan((event) => void this.undo(event));
  private readonly stage = new Stage((text) => this.read(text));
  private readonly kiosk: Kiosk;
  private readonly scans: ScanService;
  private readonly statusBar: StatusBar;
  private readonly counter: CounterView;
  private readonly reviews: ReviewList;
  private readonly search: SearchPanel;
  private readonly selectTab: ReturnType<typeof listenToTabs>;
  /** The view of the other doors. It is loaded lazily, so that it does not delay the first scan. */
  private doors: DoorsView | null = null;
  private snapshot: Snapshot | null = null;
  private isRefreshing = false;
  private refreshAgain = false;

  constructor(private readonly session: Session) {
    this.scans = new ScanService(
      session,
      this.answers,
      (busy) => this.stage.setBusy(busy),
      (answer) => this.answered(answer),
    );
    this.statusBar = new StatusBar(session);
    this.counter = new CounterView(session);
    this.reviews = new ReviewList(session);
    this.search = new SearchPanel(session, (certificate) => this.scans.submit(certificate));
    listenToCodes(session, (certificate) => this.scans.submit(certificate));
    this.selectTab = listenToTabs((mode) => {
      if (mode === 'scan') this.stage.resume();
      else this.stage.pause();
      if (mode === 'code') byId('code').focus();
      if (mode === 'search') this.search.open();
    });
    this.kiosk = new Kiosk((isLocked) => {
      this.answers.isKiosk = isLocked;
      byId<HTMLButtonElement>('counter').disabled = isLocked;
      byId<HTMLButtonElement>('doors-list').disabled = isLocked;
      if (!isLocked) return;
      this.doors?.pairing.close();
      this.selectTab('scan');
      for (const dialog of document.querySelectorAll('dialog')) dialog.close();
    });
    listenToWedge((text) => {
      // Ignore hardware scanners while an error screen replaces the reader.
      if (byId('app').hidden) return;
      unlockSound();
      this.read(text);
    });
    document.addEventListener('visibilitychange', () => this.visibilityChanged());
    self.addEventListener('online', () => this.wake());
    self.addEventListener('offline', () => this.wake());
    document.addEventListener('pointerdown', unlockSound, { once: true });
    self.setInterval(() => void session.checkClock().then(() => this.tick()), tickMs);
  }

  async start(): Promise<void> {
    this.stage.render();
    await this.refresh();
    this.session.start();
    void this.loadDoors();
    await checkEviction();
    await this.stage.startIfAllowed();
  }

  /** Stops scanning while the reader cannot be used. */
  suspend(): void {
    this.stage.stop();
    this.answers.dismiss();
  }

  /** Reloads the state from the database and renders it. */
  async refresh(): Promise<void> {
    this.doors?.share();
    if (this.isRefreshing) {
      this.refreshAgain = true;
      return;
    }
    this.isRefreshing = true;
    try {
      this.snapshot = await this.session.snapshot();
      const { cursor, pending } = this.snapshot;
      notices.hide('database');
      this.reviews.request();
      this.search.refresh();
      if (cursor.refusal) notices.show('refused', { values: { reason: translator.reason(cursor.refusal) } });
      else notices.hide('refused');
      await warnIfAtRisk(pending);
      await this.scans.recheck();
    } catch (error) {
      console.error(error);
      notices.show('database');
    } finally {
      this.isRefreshing = false;
    }
    this.render();
    if (!this.refreshAgain) return;
    this.refreshAgain = false;
    await this.refresh();
  }

  /** Renders the page again after a language change. */
  retranslate(): void {
    for (const part of [this.stage, this.kiosk, this.lastScan, notices, this.reviews, this]) part.render();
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
    if (this.session.loop.isRunning && !this.isRefreshing) void this.refresh();
    else this.render();
  }

  private async loadDoors(): Promise<void> {
    try {
      const { DoorsView } = await import('./doors-view');
      this.doors ??= new DoorsView(
        this.session,
        this.stage,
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
  private read(text: string): void {
    if (!text.startsWith('AL1:')) this.scans.submit(text);
    else if (!this.answers.isKiosk) void this.doors?.pairing.handleCode(text);
  }

  private visibilityChanged(): void {
    if (document.visibilityState === 'hidden') {
      this.stage.pause();
      if (this.snapshot && this.snapshot.pending > 0) void requestBackgroundSync();
      return;
    }
    this.wake();
    this.stage.resume();
  }

  private answered(answer: ScanResult): void {
    signal(isUnreliableAccept(answer) ? 'unconfirmed' : answer.tone);
    this.lastScan.remember(answer, this.session.now);
    const certificate = answer.certificate?.certificate ?? '';
    if (answer.tone !== 'refused') void this.showMetadata(certificate);
    else if (recordedProblems.includes(answer.reason)) void this.session.refused(certificate, answer.reason);
    void this.refresh();
    if (answer.tone !== 'unconfirmed' && !(isEvent(answer) && answer.local)) return;
    this.session.loop.request();
    void requestBackgroundSync();
  }

  private async showMetadata(certificate: string): Promise<void> {
    this.answers.showMetadata(certificate, await this.session.metadata(certificate));
  }

  private async undo(event: string): Promise<void> {
    await this.session.undo(event);
    this.lastScan.forget();
    notices.show('undone');
    self.setTimeout(() => notices.hide('undone'), undoneMs);
    await this.refresh();
  }
}
