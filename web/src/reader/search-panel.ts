import { getLanguage, L, N } from '../i18n';
import type { StoredCertificate } from '../shared/database';
import { matchesName, splitNameIntoWords } from '../shared/names';
import { getRules } from '../shared/tally/readers';
import { byId, create, setText } from '../ui/dom';
import { formatShortId, splitNameFromData } from './attendee-name';
import type { ReaderSession } from './reader-session';
import { createTicketTypeLabel } from './ticket-type-label';

const maxResults = 30;
const debounceMs = 150;

/** Searches the certificates stored on this device by name. */
export class SearchPanel {
  private readonly searchField = byId<HTMLInputElement>('search');
  private readonly results = byId('search-results');
  private debounceTimer = 0;
  private lastRenderedJson = '';

  constructor(
    private readonly session: ReaderSession,
    private readonly onCertificateChosen: (certificate: StoredCertificate) => void,
  ) {
    this.searchField.addEventListener('input', () => this.scheduleSearch());
  }

  open(): void {
    this.searchField.focus();
    void this.search();
  }

  /** Repeats the search after the data or the language has changed. */
  refresh(): void {
    if (!byId('panel-search').hidden) this.scheduleSearch();
  }

  private scheduleSearch(): void {
    self.clearTimeout(this.debounceTimer);
    this.debounceTimer = self.setTimeout(() => void this.search(), debounceMs);
  }

  private async search(): Promise<void> {
    const named = (await this.session.listCertificates()).filter(({ data }) => data !== null);
    const found = findByName(named, this.searchField.value);
    setText(byId('search-status'), this.describeResults(found.length, named.length));
    this.show(found.slice(0, maxResults));
  }

  /** Renders the results if they have changed, preserving the focus. */
  private show(found: readonly StoredCertificate[]): void {
    const content = JSON.stringify([getLanguage(), found]);
    if (content === this.lastRenderedJson) return;
    this.lastRenderedJson = content;
    const focused = this.results.querySelector<HTMLElement>(':focus')?.dataset.certificate;
    const items = found.map((certificate) => this.createResultButton(certificate));
    this.results.replaceChildren(...items.map((item) => create('li', '', item)));
    if (focused) items.find((item) => item.dataset.certificate === focused)?.focus();
  }

  private describeResults(found: number, known: number): string {
    if (known === 0) return L('No tickets on this device yet.');
    if (this.searchField.value.trim() === '') return '';
    if (found > 0) return N('{count} attendee found', '{count} attendees found', found);
    return N(
      'No match in the {count} ticket on this device.',
      'No match in the {count} tickets on this device.',
      known,
    );
  }

  private createResultButton(certificate: StoredCertificate): HTMLElement {
    const { name, entries } = splitNameFromData(certificate.data);
    const details = entries.map(([, value]) => value).join(' · ') || formatShortId(certificate);
    const typeLabel = createTicketTypeLabel(getRules(this.session.reader), certificate);
    const button = create(
      'button',
      'result',
      create(
        'span',
        '',
        create('span', 'result-name', name),
        create('span', 'result-more', ...typeLabel, details),
      ),
      create('span', 'result-action', L('Check ticket')),
    );
    button.type = 'button';
    button.dataset.certificate = certificate.certificate;
    button.addEventListener('click', () => this.onCertificateChosen(certificate));
    return button;
  }
}

function findByName(certificates: readonly StoredCertificate[], typed: string): StoredCertificate[] {
  const words = splitNameIntoWords(typed);
  return certificates.filter(({ data }) => matchesName(Object.values(data ?? {}).join(' '), words));
}
