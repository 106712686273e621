import { getLanguage, getNumberFormat, L, N } from '../../../shared/i18n';
import { getLastFullSync } from '../../storage/cursors';
import { byId, setIcon, setPageTitle, setText } from '../../../shared/ui/dom';
import type { Connectivity } from '../session/connectivity-tracker';
import { isClockDoubt } from '../session/device-clock';
import type { EarlierLink } from '../session/earlier-links';
import { notices, showDismissibleNotice } from '../ui/notices';
import { getOfflineProgress, type ServiceWorkerState } from './offline-readiness';
import type { ReaderSession, SessionStatus } from '../session/reader-session';
import { getZoneName } from '../result/refusal-texts';
import { formatAgo } from '../ui/time-format';

const syncStaleAfterSeconds = 300;
/** How long the status line says that the phone has become ready for offline use. */
const readyMessageMs = 4_000;

/** What the status line says. With an icon other than `online`, the line is amber. */
interface Summary {
  readonly icon: 'online' | 'offline' | 'alert';
  readonly text: string;
}

/** Shows the status line, and the connection and sync state in the details sheet that it opens. */
export class StatusBar {
  private readonly root = byId('status-line');
  private readonly progressBar = byId<HTMLProgressElement>('download-progress');
  private wasPreparing = false;
  private earlierLinkAdvice = '';
  private becameReadyAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly session: ReaderSession,
    private readonly getServiceWorkerState: () => ServiceWorkerState,
  ) {
    byId('sync').addEventListener('click', () => session.syncLoop.requestSync());
  }

  /** @param occupancy The short text for the number of attendees inside, or an empty string. */
  render(status: SessionStatus | null, occupancy: string): void {
    this.renderNames();
    if (!status) return;
    const { connectivity, downloadProgress } = this.session;
    const progress = getOfflineProgress(downloadProgress, status.isComplete, this.getServiceWorkerState());
    this.renderReadiness(status, progress);
    this.renderSync(status);
    this.renderEarlierLinks(status);
    const { icon, text } = this.summarise(status, progress, occupancy);
    this.root.dataset.trouble = String(icon !== 'online');
    setIcon(byId('status-icon'), icon);
    setText(byId('status-text'), text);
    // Announce only changes of state. The counts change with every scan.
    const state = describeConnectivity(connectivity.status);
    const isReadyNews = this.hasJustBecomeReady && connectivity.status === 'online';
    setText(byId('status-announcement'), isReadyNews ? L('Ready for offline use') : state);
  }

  private get hasJustBecomeReady(): boolean {
    return performance.now() - this.becameReadyAt < readyMessageMs;
  }

  private summarise(status: SessionStatus, progress: number | null, occupancy: string): Summary {
    const connectivity = this.session.connectivity.status;
    const state = describeConnectivity(connectivity);
    const unsent = N('{count} to sync', '{count} to sync', status.unsent);
    const stateAndUnsent = status.unsent > 0 ? `${state} · ${unsent}` : state;
    if (this.session.isStorageFull) return { icon: 'alert', text: `${state} · ${L('Storage full')}` };
    if (isClockDoubt(this.session.clockState))
      return { icon: 'alert', text: `${state} · ${L('Check the clock')}` };
    if (connectivity !== 'online') return { icon: 'offline', text: stateAndUnsent };
    if (progress !== null) {
      const percent = getNumberFormat(getLanguage(), { style: 'percent' }).format(progress);
      return { icon: 'online', text: L('Downloading… {percent}', { percent }) };
    }
    if (status.cursor.refusal || status.earlierLinks.length > 0)
      return { icon: 'alert', text: stateAndUnsent };
    const { isRunning } = this.session.syncLoop;
    if (!status.isComplete && isRunning) return { icon: 'online', text: L('Downloading…') };
    if (!status.isComplete) return { icon: 'alert', text: L('Data incomplete') };
    const age = this.getSyncAge(status);
    if (age !== null && this.isStale(age) && !isRunning)
      return { icon: 'alert', text: L('Synced {ago}', { ago: formatAgo(age) }) };
    if (this.hasJustBecomeReady) return { icon: 'online', text: L('Ready for offline use') };
    return { icon: 'online', text: occupancy || state };
  }

  private renderNames(): void {
    const { reader } = this.session;
    const name = reader.name || reader.uuid.slice(0, 8);
    setPageTitle(name);
    setText(byId('reader-name'), name);
    setText(byId('details-title'), name);
    setText(byId('campaign-name'), reader.campaign.name || reader.campaign.slug);
    const { rules } = reader;
    byId('zone-name').hidden = rules.zones.size <= 1;
    setText(byId('zone-name'), getZoneName(rules, reader.zone));
  }

  private renderReadiness({ isComplete }: SessionStatus, progress: number | null): void {
    const isReady =
      isComplete &&
      !this.session.isStorageFull &&
      progress === null &&
      this.getServiceWorkerState() === 'ready';
    if (isReady && this.wasPreparing) this.becameReadyAt = performance.now();
    this.wasPreparing = !isReady;
    byId('app').dataset.ready = String(isReady);
    setText(byId('offline-readiness'), isReady ? L('Ready for offline use') : L('Not ready for offline use'));
    this.progressBar.hidden = progress === null;
    this.progressBar.value = progress ?? 0;
  }

  private renderSync(status: SessionStatus): void {
    const { reader, connectivity, syncLoop } = this.session;
    const { unsent, isComplete } = status;
    setText(byId('link'), describeConnectivity(connectivity.status));
    byId('pending').hidden = !reader.tally && unsent === 0;
    setText(
      byId('pending'),
      unsent > 0 ? N('{count} scan to sync', '{count} scans to sync', unsent) : L('All scans sent'),
    );
    const age = this.getSyncAge(status);
    this.root.dataset.stale = String(age === null || (this.isStale(age) && !syncLoop.isRunning));
    byId('sync').setAttribute('aria-busy', String(syncLoop.isRunning));
    setText(byId('last-sync'), isComplete ? this.describeLastSync(age) : this.describeIncompleteData());
    notices.toggle('incomplete', !isComplete && connectivity.status !== 'online', {
      text: () => L('Data incomplete: connect to the internet'),
    });
  }

  /** The notice can be dismissed, because the organiser may be away. The details keep the advice. */
  private renderEarlierLinks({ earlierLinks }: SessionStatus): void {
    const rejected = earlierLinks.find(({ refusal }) => refusal);
    const advice = rejected ? describeRejectedLink(rejected) : '';
    if (advice === this.earlierLinkAdvice) return;
    this.earlierLinkAdvice = advice;
    byId('earlier-link').hidden = !rejected;
    setText(byId('earlier-link'), advice);
    if (rejected) showDismissibleNotice('earlier-link', () => describeRejectedLink(rejected));
    else notices.hide('earlier-link');
  }

  /** Returns the seconds since the phone last had all scans and revocations, or null if that is unknown. */
  private getSyncAge({ cursor }: SessionStatus): number | null {
    const lastSync = getLastFullSync(this.session.reader, cursor);
    return lastSync === null || isClockDoubt(this.session.clockState)
      ? null
      : Math.max(0, this.session.now - lastSync);
  }

  private isStale(age: number): boolean {
    return age > syncStaleAfterSeconds && !this.session.doors?.areAllReachable;
  }

  private describeLastSync(age: number | null): string {
    if (age === null) return '';
    const ago = formatAgo(age);
    return this.isStale(age)
      ? L('Synced {ago}. Results may be out of date.', { ago })
      : L('Synced {ago}', { ago });
  }

  private describeIncompleteData(): string {
    return this.session.syncLoop.isRunning
      ? L('Data incomplete: downloading…')
      : L('Data incomplete: connect to the internet');
  }
}

function describeRejectedLink({ name, refusal }: EarlierLink): string {
  const cause = L('This device has unsent scans from an earlier link (“{name}”).', { name });
  const remedy =
    refusal === 'reader_expired'
      ? L('Ask the organiser to reopen that scanner. This page will then send them.')
      : L('That link cannot send them. Tell the organiser.');
  return `${cause} ${remedy}`;
}

function describeConnectivity(connectivity: Connectivity): string {
  switch (connectivity) {
    case 'online':
      return L('Online');
    case 'offline':
      return L('Offline');
    case 'slow':
      return L('No response');
  }
}
