import { L, N } from '../../../shared/i18n';
import { parseShortCode } from '../../certificates/certificate';
import type { StoredCertificate } from '../../storage/database';
import { silenceMs } from '../../api/request';
import { postWalkInRenewal } from '../../api/walk-in-requests';
import { normaliseTypedCode } from '../../../shared/text/typed-code';
import { byId, setText } from '../../../shared/ui/dom';
import { createAttendeeRow } from './attendee-row';
import type { FoundAttendee, OnlineSearchProblem, SearchResult } from './attendee-search';
import { describeApiError } from '../ui/error-messages';
import { describeSilence } from '../result/fault-texts';
import { minBarcodeLength } from '../input/keyboard-scanner';
import type { ReaderSession } from '../session/reader-session';
import type { BarcodeProblem, ShortCodeProblem } from '../evaluation/scan-result';
import {
  describeOnlineOnlySearch,
  describeSearchLimit,
  isEmailOrNumber,
  isLabelledNumber,
  needsOnlineSearch,
  type SearchCoverage,
} from './search-coverage';
import { getDisplayName, updateRows } from '../ui/ticket-rows';

/** Other doors' scans arrive all the time, so they update the results at most this often. */
const refreshIntervalMs = 2_000;
const doubleTapMs = 500;
/** The API limits searches, so it is asked only when the operator stops typing. */
const typingPauseMs = 700;

const codeProblems: Record<BarcodeProblem, ShortCodeProblem> = {
  'unknown-barcode': 'not-found',
  'unsynced-barcode': 'offline',
  'too-many-barcodes': 'limited',
};

/** Finds attendees on this phone by name, and through the API also by email address, ticket number or code. */
export class SearchPanel {
  /** Whether this phone has finished downloading the tickets. */
  isDownloadComplete = true;
  private readonly root = byId('panel-search');
  private readonly field = byId<HTMLInputElement>('search');
  private readonly list = byId('search-results');
  private readonly codeButton = byId('check-code');
  private readonly onlineButton = byId('search-online');
  private refreshTimer: number | null = null;
  private onlineTimer: number | undefined;
  /** The text that was last sent to the API unprompted. After a failure, the operator decides on a retry. */
  private askedText: string | null = null;
  private chosenAt = Number.NEGATIVE_INFINITY;
  private chosenCertificate = '';
  /** The walk-ins whose renewal is under way. A second tap would scan them twice. */
  private readonly renewing = new Set<string>();
  private isCheckingCode = false;
  private isSearchingOnline = false;

  constructor(
    private readonly session: ReaderSession,
    private readonly onChosen: (certificate: StoredCertificate) => void,
  ) {
    this.field.addEventListener('input', () => {
      session.requestNewTickets();
      this.resetOnlineSearch();
      this.showProblem(null);
      void this.search();
    });
    byId('search-form').addEventListener('submit', (event) => {
      event.preventDefault();
      if (parseShortCode(this.typedText) === null) void this.searchOnRequest();
      else void this.checkCode();
    });
    this.onlineButton.addEventListener('click', () => void this.searchOnRequest());
    this.codeButton.addEventListener('click', () => {
      this.showProblem(null);
      void this.checkCode();
    });
  }

  clear(): void {
    this.field.value = '';
    this.resetOnlineSearch();
    this.list.replaceChildren();
    delete this.list.dataset.query;
    this.codeButton.hidden = true;
    this.onlineButton.hidden = true;
    this.showProblem(null);
  }

  /** Repeats the search with the current data, if the panel is visible. */
  refresh(): void {
    if (this.root.hidden) return;
    // Searches use the previous tickets until the current ones are loaded. `search` reports failures.
    void this.session.search
      .prepare()
      .catch(console.warn)
      .then(() => this.search());
  }

  scheduleRefresh(): void {
    if (this.root.hidden) return;
    this.refreshTimer ??= self.setTimeout(() => {
      this.refreshTimer = null;
      this.refresh();
    }, refreshIntervalMs);
  }

  /** Returns the focus to the chosen row after its answer. The scan has replaced the button that had the focus. */
  restoreFocus(): void {
    if (this.root.hidden || this.root.contains(document.activeElement)) return;
    this.list.querySelector<HTMLElement>(`[data-key="${this.chosenCertificate}"] button`)?.focus();
  }

  /** Shows the results for the text in the field. Returns null if a newer search has replaced this one. */
  private async search(): Promise<SearchResult | null> {
    const text = this.typedText;
    try {
      const results = await this.session.search.find(text);
      if (results) this.showResults(text, results);
      return results;
    } catch (error) {
      console.error(error);
      // The rows belong to an earlier search.
      this.list.replaceChildren();
      setText(byId('search-status'), L('The search failed. Try again.'));
      return null;
    }
  }

  private showResults(text: string, results: SearchResult): void {
    const { reader, direction, now, hasDeviceFault } = this.session;
    const context = { rules: reader.rules, zone: reader.zone, now, hasDeviceFault };
    const rows = results.attendees.map((attendee) =>
      createAttendeeRow(attendee, reader.tally ? direction : null, context, () => this.choose(attendee)),
    );
    updateRows(this.list, rows);
    const isUnmatched = rows.length === 0 && text.trim() !== '';
    if (isUnmatched && !document.hidden) this.session.requestNewTickets();
    if (this.list.dataset.query !== text) this.list.dataset.query = text;
    const coverage = this.getCoverage(text);
    const status = `${this.describeResults(coverage, results)}\n${describeSearchLimit(coverage)}`;
    setText(byId('search-status'), status.trim());
    const mayBeBuyer = isUnmatched && results.hasBookings;
    const mayBeReturning =
      reader.walkIns &&
      reader.rules.hasSessions &&
      results.attendees.every(({ answer }) => answer === 'expired');
    if (needsOnlineSearch(coverage, mayBeBuyer || mayBeReturning)) this.scheduleOnlineSearch(text);
    this.onlineButton.hidden = !coverage.maySearchOnline || coverage.hasSearchedOnline || text.trim() === '';
    // Many names and ticket numbers are also well-formed codes, so offer the lookup only if nothing matches.
    this.codeButton.hidden =
      rows.length > 0 || (parseShortCode(text) === null && !this.looksLikeBarcode(text));
    setText(this.codeButton, L('Check code {code}', { code: text.trim().toUpperCase() }));
  }

  private getCoverage(text: string): SearchCoverage {
    const { reader, connectivity, search } = this.session;
    return {
      text,
      maySearchOnline: reader.holdsNames || reader.searchesOnline === true,
      hasAllNames: reader.holdsNames && this.isDownloadComplete,
      isOnline: connectivity.status === 'online',
      hasSearchedOnline: search.hasSearchedOnline(text),
    };
  }

  private scheduleOnlineSearch(text: string): void {
    if (this.askedText === text || this.isSearchingOnline) return;
    this.askedText = text;
    this.onlineTimer = self.setTimeout(() => void this.searchOnline(), typingPauseMs);
  }

  private resetOnlineSearch(): void {
    clearTimeout(this.onlineTimer);
    this.askedText = null;
    this.session.search.forgetOnlineMatches();
  }

  private describeResults(coverage: SearchCoverage, results: SearchResult): string {
    const { attendees, hasMore, ticketCount } = results;
    const count = attendees.length;
    if (hasMore) return L('Showing the first {count}. Keep typing to find the others.', { count });
    if (count > 0) return N('{count} attendee found', '{count} attendees found', count);
    if (isLabelledNumber(coverage.text)) return L('Labels such as “Table” are not searched. Try a name.');
    if (coverage.hasSearchedOnline) return L('No attendee matches. Check the spelling.');
    // This phone holds no addresses or numbers, so it cannot say that there is no match.
    if (isEmailOrNumber(coverage.text) && coverage.maySearchOnline) return describeOnlineOnlySearch(coverage);
    const status = describeEmptyResults(coverage, ticketCount);
    const missesBuyers =
      results.hasBookings && coverage.hasAllNames && !coverage.isOnline && coverage.text.trim() !== '';
    return missesBuyers
      ? `${status} ${L('A buyer’s name can only be searched online. Try another name in the group.')}`
      : status;
  }

  private choose({ certificate, isRenewable }: FoundAttendee): void {
    if (performance.now() - this.chosenAt < doubleTapMs) return;
    this.chosenAt = performance.now();
    this.chosenCertificate = certificate.certificate;
    if (isRenewable && this.session.direction === 'entry') void this.renewAndCheckIn(certificate);
    else this.onChosen(certificate);
  }

  /** Only the API can renew a ticket, because it alone knows whether the walk-in has been blocked since. */
  private async renewAndCheckIn(ticket: StoredCertificate): Promise<void> {
    const { session } = this;
    if (this.renewing.has(ticket.certificate)) return;
    this.renewing.add(ticket.certificate);
    this.showProblem(null);
    const reply = await postWalkInRenewal(session.reader.uuid, ticket.certificate);
    if (reply.kind === 'ok') {
      session.walkIns.fullSession = reply.value.fullSession;
      const renewed = await session.tickets.downloadNewTicket(ticket.certificate).catch(console.warn);
      this.onChosen(renewed ?? ticket);
    } else {
      const reason = reply.kind === 'refused' ? describeApiError(reply.code) : describeSilence();
      this.showProblem(`${L('{name} is not checked in.', { name: getDisplayName(ticket) })} ${reason}`);
    }
    this.renewing.delete(ticket.certificate);
  }

  private mayBeBarcode(text: string): boolean {
    return Boolean(this.session.reader.barcodes) && text.trim().length >= minBarcodeLength;
  }

  private looksLikeBarcode(text: string): boolean {
    return this.mayBeBarcode(text) && /\d/.test(text) && !text.includes('@');
  }

  private async searchOnRequest(): Promise<void> {
    const text = this.typedText;
    await this.searchOnline();
    if (this.typedText === text) await this.checkCode(null);
  }

  /** Looks up the text as a short code, then as a barcode. The API limits failed lookups, so this is not automatic. */
  private get typedText(): string {
    return normaliseTypedCode(this.field.value);
  }

  private async checkCode(shortCode = parseShortCode(this.typedText)): Promise<void> {
    const text = this.typedText;
    if ((shortCode === null && !this.mayBeBarcode(text)) || this.isCheckingCode) return;
    this.isCheckingCode = true;
    try {
      const results = await this.search();
      if (this.typedText !== text || results?.attendees.length) return;
      if (shortCode !== null) await this.scanShortCode(text, shortCode);
      if (this.typedText === text && this.mayBeBarcode(text)) await this.listBarcode(text);
    } catch (error) {
      console.error(error);
      this.showProblem(describeSearchProblem('failed'));
    } finally {
      this.isCheckingCode = false;
    }
  }

  private async scanShortCode(text: string, code: string): Promise<void> {
    const found = await this.session.tickets.findByShortCode(code);
    // The operator has moved on to another attendee.
    if (this.typedText !== text || this.root.hidden) return;
    if (typeof found === 'string') return this.showProblem(describeCodeProblem(found));
    this.clear();
    this.field.focus();
    this.onChosen(found);
  }

  /** Lists the ticket without scanning it, because a mistyped serial number is often another ticket's. */
  private async listBarcode(text: string): Promise<void> {
    const { session } = this;
    const problem = await session.search.findBarcode(text, (...lookup) =>
      session.tickets.findByBarcode(...lookup),
    );
    if (this.typedText !== text) return;
    if (problem === null) {
      this.showProblem(null);
      this.field.focus();
      await this.search();
    } else if (this.looksLikeBarcode(text) && !byId('code-error').textContent) {
      this.showProblem(describeCodeProblem(codeProblems[problem]));
    }
  }

  private async searchOnline(): Promise<void> {
    const text = this.typedText;
    if (this.isSearchingOnline) return;
    this.isSearchingOnline = true;
    try {
      await this.search();
      if (this.onlineButton.hidden) return;
      const silenceTimer = self.setTimeout(() => {
        if (this.typedText === text) this.showProblem(describeSilence());
      }, silenceMs);
      const problem = await this.session.search
        .findOnline(text)
        .finally(() => self.clearTimeout(silenceTimer));
      if (this.typedText !== text) return;
      this.showProblem(problem && describeSearchProblem(problem));
      // The button is about to be hidden.
      const isAnswered = this.session.search.hasSearchedOnline(text);
      if (isAnswered && document.activeElement === this.onlineButton) this.field.focus();
    } catch (error) {
      console.error(error);
      this.showProblem(describeSearchProblem('failed'));
    } finally {
      this.isSearchingOnline = false;
      await this.search();
    }
  }

  private showProblem(message: string | null): void {
    this.field.setAttribute('aria-invalid', String(message !== null));
    setText(byId('code-error'), message ?? '');
  }
}

function describeSearchProblem(problem: OnlineSearchProblem): string | null {
  switch (problem) {
    case 'not-found':
      // The status line says so.
      return null;
    case 'offline':
      return L('This search needs the server, which cannot be reached.');
    case 'limited':
      return L('Too many attempts. Wait a moment and try again.');
    case 'no-answer':
      return describeSilence();
    case 'failed':
      return L('The search failed. Try again.');
  }
}

function describeEmptyResults(coverage: SearchCoverage, ticketCount: number): string {
  const { text, maySearchOnline, hasAllNames } = coverage;
  if (text.trim() === '' && !maySearchOnline) return L('Type a name or the code under the QR code.');
  if (text.trim() === '')
    return L('Type a name, a whole email address, a ticket number or the code under the QR code.');
  // Tickets without a name on this phone were not searched.
  if (!hasAllNames) return '';
  if (ticketCount === 0) return L('No tickets on this device yet.');
  return N(
    'No match in the {count} ticket on this device.',
    'No match in the {count} tickets on this device.',
    ticketCount,
  );
}

function describeCodeProblem(problem: ShortCodeProblem): string {
  switch (problem) {
    case 'not-found':
      return L('No ticket has this code. Check it and try again.');
    case 'offline':
      return L('Typed codes need the server, which cannot be reached. Scan the QR code or search by name.');
    case 'no-answer':
      return describeSilence();
    case 'limited':
      return L('Too many attempts. Wait a moment and try again.');
  }
}
