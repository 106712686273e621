import { L, N } from '../i18n';
import type { Direction } from '../shared/database';
import { getLastFullSync, isIncomplete } from '../shared/tally/cursors';
import { getReaderZone, getRules } from '../shared/tally/readers';
import { byId, setText } from '../ui/dom';
import type { Connectivity } from './connectivity-tracker';
import type { ReaderSession, SessionSnapshot } from './reader-session';
import { getZoneName } from './refusal-texts';
import { formatAgo } from './time-format';

const directions: readonly Direction[] = ['entry', 'exit'];
const syncStaleAfterSeconds = 300;

/** Shows the reader's name, connectivity, unsent scans, last sync time and direction. */
export class StatusBar {
  private readonly root = document.querySelector<HTMLElement>('.status')!;

  constructor(private readonly session: ReaderSession) {
    byId('sync').addEventListener('click', () => session.syncLoop.requestSync());
    for (const direction of directions) {
      byId(`direction-${direction}`).addEventListener('click', () => this.selectDirection(direction));
    }
    byId('direction').addEventListener('keydown', ({ key }) => {
      if (key !== 'ArrowLeft' && key !== 'ArrowRight') return;
      const other = session.direction === 'entry' ? 'exit' : 'entry';
      this.selectDirection(other);
      byId(`direction-${other}`).focus();
    });
  }

  render(snapshot: SessionSnapshot | null): void {
    const { reader, connectivity, syncLoop } = this.session;
    const name = reader.name || reader.uuid.slice(0, 8);
    setText(byId('reader-name'), name);
    byId('reader-name').title = document.title = name;
    setText(byId('campaign-name'), reader.campaign.name || reader.campaign.slug);
    const rules = getRules(reader);
    byId('zone-name').hidden = rules.zones.size <= 1;
    setText(byId('zone-name'), getZoneName(rules, getReaderZone(reader)));
    byId('link').dataset.link = connectivity.status;
    setText(byId('link'), describeConnectivity(connectivity.status));
    const lacksData = snapshot !== null && isIncomplete(reader, snapshot.cursor);
    this.root.hidden = !reader.tally && !lacksData;
    const pending = snapshot?.pending ?? 0;
    byId('pending').dataset.count = String(pending);
    setText(
      byId('pending'),
      pending > 0 ? N('{count} scan to sync', '{count} scans to sync', pending) : L('All scans sent'),
    );
    this.renderSync(snapshot && getLastFullSync(reader, snapshot.cursor), syncLoop.isRunning);
    this.renderDirection();
  }

  /**
   * Shows the time since the last sync. `lastSync` is null until all scans and revocations are downloaded.
   */
  private renderSync(lastSync: number | null, isSyncing: boolean): void {
    const age = lastSync === null ? null : Math.max(0, this.session.now - lastSync);
    const isStale = age === null || (age > syncStaleAfterSeconds && !this.session.doors?.areAllReachable);
    this.root.dataset.stale = String(age === null || (isStale && !isSyncing));
    byId('sync').setAttribute('aria-busy', String(isSyncing));
    byId('sync').title = L('Sync now');
    if (age === null) {
      const warning = isSyncing
        ? L('Data incomplete: downloading…')
        : L('Data incomplete: connect to the internet');
      setText(byId('last-sync'), warning);
      return;
    }
    const ago = formatAgo(age);
    const text = isStale
      ? L('Synced {ago}. Results may be out of date.', { ago })
      : L('Synced {ago}', { ago });
    setText(byId('last-sync'), text);
  }

  /** Renders the entry/exit switch. It is hidden if the reader scans only entries. */
  private renderDirection(): void {
    const { reader, direction } = this.session;
    byId('direction').hidden = !reader.tally || (reader.direction ?? 'entry') === 'entry';
    document.body.dataset.direction = direction;
    for (const each of directions) {
      const button = byId(`direction-${each}`);
      const isChosen = each === direction;
      button.setAttribute('aria-checked', String(isChosen));
      button.tabIndex = isChosen ? 0 : -1;
      button.hidden = reader.direction !== 'both' && !isChosen;
    }
  }

  private selectDirection(direction: Direction): void {
    this.session.selectedDirection = direction;
    this.renderDirection();
  }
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
