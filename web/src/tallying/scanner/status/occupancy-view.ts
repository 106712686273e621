import { formatNumber, L, N } from '../../../shared/i18n';
import { getZone } from '../../admission/rules';
import type { Occupancy } from '../../storage/counters';
import { byId, create, setText } from '../../../shared/ui/dom';
import { isClockDoubt } from '../session/device-clock';
import { playFeedback } from '../result/feedback';
import { notices } from '../ui/notices';
import type { ReaderSession } from '../session/reader-session';
import { getZoneName } from '../result/refusal-texts';
import type { Sheets } from '../ui/sheets';
import { formatAgo } from '../ui/time-format';

/** An occupancy that is based on counters from the API. */
type KnownCounters = Occupancy & { readonly heardAt: number };

/** Occupancy counters older than this are shown as estimates. */
const estimateAfterSeconds = 60;
/** A door that has not been in contact for longer than this is flagged as possibly disconnected. */
const disconnectedAfterSeconds = 300;

/** Shows the number of attendees in the reader's zone (the occupancy), with a dialog for the totals per door. */
export class OccupancyView {
  private readonly button = byId('counter');
  private readonly dialog = byId<HTMLDialogElement>('counter-dialog');
  private counters: KnownCounters | null = null;
  private isFull = false;
  private isEstimate = false;

  constructor(
    private readonly session: ReaderSession,
    sheets: Sheets,
  ) {
    this.button.addEventListener('click', () => {
      this.renderDialog();
      void this.refreshReaders();
      sheets.openDialog(this.dialog);
    });
    byId('counter-close').addEventListener('click', () => this.dialog.close());
  }

  /**
   * Renders the occupancy, and shows a notice when the capacity is reached.
   * @param doorsKnownAt This phone has the scans of all other doors up to this time. Null if no door is
   * connected phone to phone.
   */
  render(occupancy: Occupancy | null, doorsKnownAt: number | null): void {
    // The automatic check-outs and the age of the count depend on the time.
    const hasTime = !isClockDoubt(this.session.clockState);
    const counters = hasTime && occupancy?.heardAt ? { ...occupancy, heardAt: occupancy.heardAt } : null;
    this.counters = counters;
    this.button.hidden =
      counters === null || (counters.limit === null && counters.entries + counters.inside === 0);
    if (!counters) return;
    const age = Math.max(0, this.session.now - counters.heardAt);
    const isFollowing = this.session.connectivity.status === 'online' && !this.session.isStorageFull;
    this.isEstimate = !isFollowing || age > estimateAfterSeconds;
    const doorsAge = Math.min(age, Math.max(0, this.session.now - (doorsKnownAt ?? 0)));
    setText(byId('counter-text'), formatOccupancy(counters, this.isEstimate ? doorsAge : null));
    const isFull = counters.limit !== null && counters.inside >= counters.limit;
    this.button.dataset.tone = isFull ? 'error' : 'neutral';
    if (isFull && !this.isFull) {
      playFeedback('refused');
      notices.show('full', { text: () => this.describeFullCapacity() });
    }
    if (!isFull && this.isFull) notices.hide('full');
    this.isFull = isFull;
    if (this.dialog.open) this.renderDialog();
  }

  /** Returns the text for the status line, such as "521 present", or an empty string if there is nothing to count. */
  getSummary(): string {
    if (!this.counters || this.button.hidden) return '';
    const { inside, limit, heardAt } = this.counters;
    const { rules, zone } = this.session.reader;
    const age = this.isEstimate ? ` · ${formatAgo(this.session.now - heardAt)}` : '';
    // Those who were counted here may have moved on or left since.
    if (getZone(rules, zone).headCount) return N('{count} counted', '{count} counted', inside) + age;
    if (this.isEstimate) return N('About {count} present', 'About {count} present', inside) + age;
    if (limit === null) return N('{count} present', '{count} present', inside);
    return N('{count} of {limit} present', '{count} of {limit} present', inside, {
      limit: formatNumber(limit),
    });
  }

  /** Returns the warning to show at check-in when the venue is full, or an empty string. */
  getCapacityWarning(): string {
    return this.isFull ? this.describeFullCapacity() : '';
  }

  private describeFullCapacity(): string {
    return L('At capacity: {inside} of {limit} present.', {
      inside: formatNumber(this.counters?.inside ?? 0),
      limit: formatNumber(this.counters?.limit ?? 0),
    });
  }

  /** Shows the list of other readers from the cache at once, then updates it from the API. */
  private async refreshReaders(): Promise<void> {
    await this.renderReaders();
    if (await this.session.readers.refreshLastSeen()) await this.renderReaders();
  }

  private async renderReaders(): Promise<void> {
    const readers = await this.session.readers.listOthers();
    const getAge = (time: number) => Math.max(0, this.session.now - time);
    const rows = readers.flatMap(({ name, at, scan }) => {
      const contact = L('Last contact {ago}', { ago: formatAgo(getAge(at)) });
      const last = scan === null ? '' : L('Last scan {ago}', { ago: formatAgo(getAge(scan)) });
      const when = create('dd', '', last ? `${contact} · ${last}` : contact);
      when.dataset.silent = String(getAge(at) > disconnectedAfterSeconds);
      return [create('dt', '', name), when];
    });
    byId('counter-readers').replaceChildren(
      rows.length > 0 ? create('dl', 'counter-gates', ...rows) : create('p', '', L('No other scanners yet.')),
    );
  }

  private renderDialog(): void {
    const { counters } = this;
    if (!counters) return;
    const formatTotals = (of: { readonly entries: number; readonly exits: number }) =>
      L('Check-ins: {entries} · Check-outs: {exits}', {
        entries: formatNumber(of.entries),
        exits: formatNumber(of.exits),
      });
    const ago = formatAgo(Math.max(0, this.session.now - counters.heardAt));
    const gates = counters.gates.flatMap((gate) => [
      create('dt', '', gate.gate),
      create('dd', '', formatTotals(gate)),
    ]);
    const { rules } = this.session.reader;
    byId('counter-zone').hidden = rules.zones.size <= 1;
    setText(byId('counter-zone'), getZoneName(rules, this.session.reader.zone));
    byId('counter-body').replaceChildren(
      create('p', 'counter-inside', formatOccupancy(counters, null)),
      ...(this.isEstimate
        ? [
            create(
              'p',
              '',
              L(
                'This is an estimate. It adds scans from this phone and connected phones to the last synced count. Recent scans at other doors are missing.',
              ),
            ),
          ]
        : []),
      create('p', '', formatTotals(counters)),
      create('p', 'counter-age', L('Count updated {ago}', { ago })),
      ...(gates.length > 0 ? [create('dl', 'counter-gates', ...gates)] : []),
      ...(counters.entries === 0 ? [create('p', '', L('No scans at any door yet.'))] : []),
    );
  }
}

/**
 * Formats the number of attendees inside.
 * @param age The age of an estimated count in seconds, or null if the count is current.
 */
export function formatOccupancy(counters: KnownCounters, age: number | null): string {
  const inside = formatNumber(counters.inside);
  const limit = counters.limit === null ? null : formatNumber(counters.limit);
  if (age === null) {
    return limit === null
      ? L('Present: {inside}', { inside })
      : L('Present: {inside} of {limit}', { inside, limit });
  }
  const ago = formatAgo(age);
  return limit === null
    ? L('Present: about {inside} (other doors: {ago})', { inside, ago })
    : L('Present: about {inside} of {limit} (other doors: {ago})', { inside, limit, ago });
}
