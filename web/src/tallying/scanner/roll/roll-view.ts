import { formatNumber, getLanguage, isolate, L } from '../../../shared/i18n';
import { rollStates, type RollState } from '../../admission/roll';
import { getZone, listDueSessions, mainZone } from '../../admission/rules';
import { openDatabase } from '../../storage/database';
import { processInSteps, yieldToScans } from '../../common/scan-priority';
import { loadSnapshot } from '../../snapshot/storage';
import { findCertificate } from '../../storage/certificates';
import { previewEntries } from '../../scans/scans';
import { button, byId, create, setText } from '../../../shared/ui/dom';
import { isClockDoubt } from '../session/device-clock';
import { describeStorageError } from '../result/fault-texts';
import { showDatabaseErrorNotice } from '../ui/notices';
import type { ReaderSession } from '../session/reader-session';
import { getTypeName } from '../result/refusal-texts';
import type { ScanResult } from '../evaluation/scan-result';
import type { Screens } from '../ui/screens';
import type { Sheets } from '../ui/sheets';
import { updateRows } from '../ui/ticket-rows';
import { createTicketTypeLabel } from '../ui/ticket-type-label';
import { isSameDetail, type Detail } from './roll-details';
import { RollList, type RollActions, type RollRow } from './roll-list';
import { createCounts, loadRoll, type Roll, type RollCounts, type RollQuery } from './roll-loader';
import { describeAge, describePlace, describeUnknownNames, type RollKnowledge } from './roll-texts';
import './roll.css';

const rowsPerPage = 60;
const defaultQuery: RollQuery = { state: 'present', type: null, limit: rowsPerPage };
/** The pause between background loads, as a multiple of the last one's duration. It spares a busy door's battery. */
const pauseToLoadRatio = 3;
/** Sessions end and attendees are checked out without any change to the data. */
const maxPauseMs = 15_000;

/** Lists who is present and who is missing in the reader's zone. A tap on a name is an ordinary scan. */
export class RollView {
  private readonly panel = byId('panel-roll');
  private readonly list = byId('roll-list');
  private readonly detailChoice = byId<HTMLSelectElement>('roll-detail');
  private readonly rows: RollList;
  private query = defaultQuery;
  private roll: Roll | null = null;
  /** The zone and the session to which the rows belong. */
  private scope = '';
  private openingState = defaultQuery.state;
  private language = getLanguage();
  private hasAllData = false;
  private loading: AbortController | null = null;
  private isOutdated = false;
  private isRefreshPending = false;
  private loadedAt = 0;
  private pauseMs = 0;

  constructor(
    private readonly session: ReaderSession,
    private readonly sheets: Sheets,
    screens: Screens,
    actions: RollActions,
  ) {
    this.rows = new RollList(this.list, session, actions);
    this.detailChoice.addEventListener('change', () => {
      const { value } = this.detailChoice;
      this.select({ detail: value ? (JSON.parse(value) as Detail) : undefined });
    });
    byId('open-roll').addEventListener('click', () => {
      session.requestNewTickets();
      sheets.closeAll();
      this.query = { ...defaultQuery, state: this.getOpeningState() };
      screens.open('roll', byId('open-roll'));
      byId('roll-title').focus();
    });
    for (const state of rollStates) {
      byId(`roll-${state}`).addEventListener('click', () => this.select({ state }));
    }
    byId('roll-more').addEventListener('click', () => {
      this.query = { ...this.query, limit: this.query.limit + rowsPerPage };
      this.reload();
    });
  }

  /** Called every second. It also starts the background loads. */
  render(knowledge: RollKnowledge): void {
    const { reader, now, connectivity, clockState, isStorageFull, hasDeviceFault } = this.session;
    byId('open-roll').hidden = !reader.tally;
    if (!reader.tally) this.sheets.close(this.panel);
    this.hasAllData = knowledge.syncedAt !== null && !hasDeviceFault;
    if (this.panel.hidden) return;

    const age = describeAge(
      { ...knowledge, clockState, isStorageFull },
      connectivity.status === 'online',
      now,
    );
    setText(byId('roll-place'), isClockDoubt(clockState) ? '' : describePlace(reader, now));
    setText(byId('roll-age'), age.text);
    byId('roll-age').className = age.isWarning ? 'row-detail roll-outdated' : 'row-detail';
    const isDue = performance.now() - this.loadedAt >= (this.isOutdated ? this.pauseMs : maxPauseMs);
    if (this.getScope() !== this.scope || getLanguage() !== this.language) this.reset();
    else if (isDue && !this.loading) this.reload();
  }

  handleResult(result: ScanResult): void {
    this.rows.handleResult(result);
  }

  markOutdated(): void {
    this.isOutdated = true;
  }

  /** Removes the names from the page at once, and loads them again if the roll is open. */
  reset(): void {
    this.scope = this.getScope();
    this.language = getLanguage();
    this.roll = null;
    // On the list of those who are present, a tap that was meant to count an attendee would check them out.
    const state = this.getOpeningState();
    const isUnsuitable = state !== this.openingState || (this.query.state === 'away' && !this.isHeadCount);
    this.openingState = state;
    this.select(isUnsuitable ? { state } : {});
  }

  /** Shows the effect of the operator's action without waiting for the next background load. */
  refresh(): void {
    // A running load is not restarted, or it would never finish while tickets are being scanned.
    if (this.loading) this.isRefreshPending = true;
    else this.reload();
  }

  /** A head count works through those who are missing, also at the main zone, which is its first stop. */
  private getOpeningState(): RollState {
    const { rules, zone } = this.session.reader;
    const isFirstStop = zone === mainZone && [...rules.zones.values()].some(({ headCount }) => headCount);
    return this.isHeadCount || isFirstStop ? 'missing' : 'present';
  }

  private get isHeadCount(): boolean {
    const { rules, zone } = this.session.reader;
    return getZone(rules, zone).headCount === true;
  }

  private getScope(): string {
    const { reader, now } = this.session;
    const sessions = listDueSessions(reader.rules, now).map(({ id }) => id);
    return [reader.zone, reader.holdsNames, this.isHeadCount, ...sessions].join(' ');
  }

  private reload(): void {
    this.isRefreshPending = false;
    this.loading?.abort();
    this.loading = this.panel.hidden ? null : new AbortController();
    if (this.loading) void this.load(this.loading.signal);
  }

  private select(change: Partial<RollQuery>): void {
    this.query = { ...this.query, limit: rowsPerPage, ...change };
    this.rows.clear(this.query.state);
    byId('roll-more').hidden = true;
    setText(byId('roll-status'), L('Loading…'));
    this.renderCounts();
    this.reload();
  }

  private async load(signal: AbortSignal): Promise<void> {
    const startedAt = performance.now();
    const { hasAllData } = this;
    const omitsUnnamed = !this.session.reader.holdsNames;
    const query = { ...this.query, omitsUnnamed, kept: this.rows.certificates };
    this.isOutdated = false;
    this.list.setAttribute('aria-busy', 'true');
    try {
      const roll = await loadRoll(await openDatabase(), this.session.reader, this.session.now, query, signal);
      const rows = await this.loadRows(roll, signal);
      await yieldToScans();
      signal.throwIfAborted();
      this.roll = roll;
      // A filter whose button has disappeared could not be switched off.
      if (query.type !== null && !roll.countsByType.has(query.type)) return this.select({ type: null });
      this.renderCounts();
      this.rows.show(rows, startedAt);
      byId('roll-more').hidden = !roll.hasMore;
      const summary = hasAllData ? describeList(roll.totals, query, this.isHeadCount) : '';
      const limit = omitsUnnamed ? describeUnknownNames(roll.unnamedCount) : '';
      setText(byId('roll-status'), `${summary} ${limit}`.trim());
    } catch (error) {
      if (signal.aborted) return;
      console.error(error);
      showDatabaseErrorNotice();
      setText(byId('roll-status'), describeStorageError());
    }
    this.list.removeAttribute('aria-busy');
    this.loading = null;
    this.loadedAt = performance.now();
    this.pauseMs = Math.min(maxPauseMs, (this.loadedAt - startedAt) * pauseToLoadRatio);
    if (this.isRefreshPending) this.reload();
  }

  private renderCounts(): void {
    const { roll, query } = this;
    const formatCount = (count: number) =>
      isClockDoubt(this.session.clockState) ? '?' : formatNumber(count);
    for (const state of rollStates) {
      const count = roll ? formatCount(sumCounts(roll, query.type)[state]) : '…';
      const toggle = byId(`roll-${state}`);
      setText(toggle, labelState(state, count));
      toggle.setAttribute('aria-pressed', String(state === query.state));
    }
    const hasNotCheckedOut = roll !== null && roll.totals['not-checked-out'] > 0;
    byId('roll-not-checked-out').hidden = !hasNotCheckedOut && query.state !== 'not-checked-out';
    byId('roll-away').hidden = !this.isHeadCount;
    const getName = (type: string) => getTypeName(this.session.reader.rules, type);
    const types = [...(roll?.countsByType ?? [])].sort(([a], [b]) => getName(a).localeCompare(getName(b)));
    const hasChoice = types.length > 1 || query.type !== null;
    updateRows(
      byId('roll-types'),
      hasChoice ? types.map(([type, counts]) => this.createTypeFilter(type, counts)) : [],
    );
    this.renderDetailChoice();
  }

  private renderDetailChoice(): void {
    const { detail } = this.query;
    const details = [...(this.roll?.details ?? [])];
    // The chosen detail stays on offer, so that it can be seen and switched off.
    if (detail && !details.some((other) => isSameDetail(other, detail))) details.push(detail);
    const options = details.map((offered) => new Option(describeDetail(offered), JSON.stringify(offered)));
    updateRows(this.detailChoice, [new Option(L('All attendees'), ''), ...options]);
    const value = detail ? JSON.stringify(detail) : '';
    if (this.detailChoice.value !== value) this.detailChoice.value = value;
    this.detailChoice.hidden = details.length === 0;
  }

  private createTypeFilter(type: string, counts: RollCounts): HTMLElement {
    const isSelected = type === this.query.type;
    const [label = L('No ticket type')] = createTicketTypeLabel(this.session.reader.rules, { type });
    const filter = button('button button-quiet', '', () => this.select({ type: isSelected ? null : type }));
    filter.append(label, ' ', create('b', '', `(${formatNumber(counts[this.query.state])})`));
    filter.setAttribute('aria-pressed', String(isSelected));
    const item = create('li', '', filter);
    item.dataset.key = type;
    return item;
  }

  private async loadRows({ certificates: ids, lines }: Roll, signal: AbortSignal): Promise<RollRow[]> {
    const { reader } = this.session;
    const db = await openDatabase();
    const snapshot = await loadSnapshot(db, reader);
    const rows: RollRow[] = [];
    await processInSteps(ids, async (batch) => {
      signal.throwIfAborted();
      const found = await Promise.all(batch.map((id) => findCertificate(db, snapshot, id)));
      const certificates = found.filter((certificate) => certificate !== undefined);
      const attendees = await previewEntries(db, reader, certificates);
      rows.push(
        ...attendees.map((attendee) => ({ attendee, line: lines.get(attendee.certificate.certificate) })),
      );
    });
    return rows;
  }
}

const describeDetail = ([label, value]: Detail): string =>
  L('{label}: {value}', {
    label: label === 'company' ? L('Company') : isolate(label),
    value: isolate(value),
  });

function labelState(state: RollState, count: string): string {
  switch (state) {
    case 'missing':
      return L('Missing ({count})', { count });
    case 'present':
      return L('Present ({count})', { count });
    case 'not-checked-out':
      return L('Not checked out ({count})', { count });
    case 'away':
      return L('Not with the group ({count})', { count });
  }
}

function sumCounts({ countsByType }: Roll, selectedType: string | null): RollCounts {
  const sum = createCounts();
  for (const [type, counts] of countsByType) {
    if (selectedType !== null && type !== selectedType) continue;
    for (const state of rollStates) sum[state] += counts[state];
  }
  return sum;
}

/** Describes the whole roll, because "No one is missing" must not be said of a part of the group. */
function describeList(totals: RollCounts, { state, type, detail }: RollQuery, isHeadCount: boolean): string {
  const isFiltered = type !== null || detail !== undefined;
  if (state === 'away') return '';
  if (totals[state] > 0) {
    const count = formatNumber(totals.missing);
    return isFiltered && state === 'missing' ? L('Missing from the whole list: {count}', { count }) : '';
  }
  if (state === 'not-checked-out') return L('No one is waiting to be checked out.');
  if (totals['not-checked-out'] > 0)
    return L('No one is on this list, but some attendees have not been checked out.');
  if (isHeadCount && state === 'missing') return L('No one who was with the group is missing.');
  if (totals.present + totals.missing === 0) return L('No one is expected here right now.');
  return state === 'missing' ? L('No one is missing.') : L('No one is present.');
}
