import type { Direction } from '../shared/database';
import { isIncomplete, lastFullSync, type KnownCounters } from '../shared/tally';
import { byId, create, setText } from '../ui/dom';
import { playFeedback } from './feedback';
import { notices, translator } from './messages';
import type { Session, SessionSnapshot } from './session';

const directions: readonly Direction[] = ['entry', 'exit'];
const syncStaleAfterSeconds = 300;

/** Shows the reader's name, connectivity, unsent scans, last sync time and direction. */
export class StatusBar {
  private readonly root = document.querySelector<HTMLElement>('.status')!;

  constructor(private readonly session: Session) {
    byId('sync').addEventListener('click', () => session.syncLoop.request());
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
    byId('link').dataset.link = connectivity.status;
    setText(byId('link'), translator.text(`state.${connectivity.status}`));
    const lacksData = snapshot !== null && isIncomplete(reader, snapshot.cursor);
    this.root.hidden = !reader.tally && !lacksData;
    const pending = snapshot?.pending ?? 0;
    byId('pending').dataset.count = String(pending);
    setText(
      byId('pending'),
      pending > 0 ? translator.plural('pending', pending) : translator.text('pending.none'),
    );
    this.renderSync(snapshot && lastFullSync(reader, snapshot.cursor), syncLoop.isRunning);
    this.renderDirection();
  }

  /** Shows the time since the last sync. `lastSync` is null until all scans and revocations are downloaded. */
  private renderSync(lastSync: number | null, isSyncing: boolean): void {
    const age = lastSync === null ? null : Math.max(0, this.session.now - lastSync);
    const isStale = age === null || (age > syncStaleAfterSeconds && !this.session.doors?.areAllReachable);
    this.root.dataset.stale = String(age === null || (isStale && !isSyncing));
    byId('sync').setAttribute('aria-busy', String(isSyncing));
    byId('sync').title = translator.text('sync.now');
    const incomplete = translator.text(isSyncing ? 'sync.downloading' : 'sync.incomplete');
    const values = { ago: translator.formatAgo(age ?? 0) };
    setText(
      byId('last-sync'),
      age === null ? incomplete : translator.text(isStale ? 'sync.stale' : 'sync.last', values),
    );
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

/** Occupancy counters older than this are shown as estimates. */
const estimateAfterSeconds = 60;
/** A door that has not been in contact for longer than this is flagged as possibly disconnected. */
const disconnectedAfterSeconds = 300;

/** Shows the occupancy, with a dialog for the totals per gate. */
export class CounterView {
  private readonly button = byId('counter');
  private readonly dialog = byId<HTMLDialogElement>('counter-dialog');
  private counters: KnownCounters | null = null;
  private isFull = false;
  private isEstimate = false;

  constructor(private readonly session: Session) {
    this.button.addEventListener('click', () => {
      this.renderDialog();
      void this.refreshReaders();
      this.dialog.showModal();
    });
    byId('counter-close').addEventListener('click', () => this.dialog.close());
  }

  /**
   * Renders the occupancy, and shows a notice when the capacity is reached.
   * @param doorsKnownAt The time up to which this phone has every other door's scans, or null without peer links.
   */
  render(counters: KnownCounters | null, doorsKnownAt: number | null): void {
    this.counters = counters;
    this.button.hidden =
      counters === null || (counters.limit === null && counters.entries + counters.inside === 0);
    if (!counters) return;
    const age = Math.max(0, this.session.now - counters.heardAt);
    this.isEstimate = this.session.connectivity.status !== 'online' || age > estimateAfterSeconds;
    this.button.dataset.estimate = String(this.isEstimate);
    const doorsAge = Math.min(age, Math.max(0, this.session.now - (doorsKnownAt ?? 0)));
    setText(byId('counter-text'), formatOccupancy(counters, this.isEstimate ? doorsAge : null));
    const isFull = counters.limit !== null && counters.inside >= counters.limit;
    this.button.dataset.full = String(isFull);
    if (isFull && !this.isFull) {
      playFeedback('refused');
      notices.show('full', { values: this.values() });
    }
    if (!isFull && this.isFull) notices.hide('full');
    this.isFull = isFull;
    if (this.dialog.open) this.renderDialog();
  }

  /** Returns the capacity warning for an accepted entry, or an empty string. */
  getCapacityWarning(): string {
    return this.isFull ? translator.text('answer.full', this.values()) : '';
  }

  private values(): Record<string, string> {
    return { inside: String(this.counters?.inside), limit: String(this.counters?.limit) };
  }

  /** Renders the cached readers immediately, then refreshes them from the API. */
  private async refreshReaders(): Promise<void> {
    await this.renderReaders();
    if (await this.session.refreshReadersLastSeen()) await this.renderReaders();
  }

  private async renderReaders(): Promise<void> {
    const readers = await this.session.listOtherReaders();
    const getAge = (time: number) => Math.max(0, this.session.now - time);
    const rows = readers.flatMap(({ name, at, scan }) => {
      const contact = translator.text('counter.reader-contact', { ago: translator.formatAgo(getAge(at)) });
      const last =
        scan === null
          ? ''
          : translator.text('counter.reader-scan', { ago: translator.formatAgo(getAge(scan)) });
      const when = create('dd', '', last ? `${contact} · ${last}` : contact);
      when.dataset.silent = String(getAge(at) > disconnectedAfterSeconds);
      return [create('dt', '', name), when];
    });
    byId('counter-readers').replaceChildren(
      rows.length > 0
        ? create('dl', 'counter-gates', ...rows)
        : create('p', '', translator.text('counter.reader-none')),
    );
  }

  private renderDialog(): void {
    const { counters } = this;
    if (!counters) return;
    const number = new Intl.NumberFormat(translator.language);
    const formatTotals = (of: { readonly entries: number; readonly exits: number }) =>
      translator.text('counter.totals', {
        entries: number.format(of.entries),
        exits: number.format(of.exits),
      });
    const ago = translator.formatAgo(Math.max(0, this.session.now - counters.heardAt));
    const gates = counters.gates.flatMap((gate) => [
      create('dt', '', gate.gate),
      create('dd', '', formatTotals(gate)),
    ]);
    byId('counter-body').replaceChildren(
      create('p', 'counter-inside', formatOccupancy(counters, null)),
      ...(this.isEstimate ? [create('p', '', translator.text('counter.estimate'))] : []),
      create('p', '', formatTotals(counters)),
      create('p', 'counter-age', translator.text('counter.heard', { ago })),
      gates.length > 0
        ? create('dl', 'counter-gates', ...gates)
        : create('p', '', translator.text('counter.none')),
    );
  }
}

/**
 * Formats the number of attendees inside.
 * @param age The age of an estimated count in seconds, or null if the count is current.
 */
export function formatOccupancy(counters: KnownCounters, age: number | null, words = translator): string {
  const number = words.formatNumber(counters.inside);
  const inside = age === null ? number : words.text('counter.about', { number });
  const text =
    counters.limit === null
      ? words.text('counter.inside', { inside })
      : words.text('counter.of', { inside, limit: words.formatNumber(counters.limit) });
  return age === null ? text : words.text('counter.age', { text, ago: words.formatAgo(age) });
}
