import { parseShortCode } from '../shared/certificate';
import type { StoredCertificate } from '../shared/database';
import { matchesName, splitNameIntoWords } from '../shared/names';
import { byId, create, setText } from '../ui/dom';
import { formatShortId, splitNameFromData } from './answer-view';
import { translator } from './messages';
import type { ShortCodeProblem, Session } from './session';

const modes = ['scan', 'code', 'search'] as const;
type Mode = (typeof modes)[number];

/** Sets up the camera, code and search tabs. Returns a function that selects a tab. */
export function listenToTabs(onMode: (mode: Mode) => void): (mode: Mode) => void {
  const select = (mode: Mode) => {
    for (const other of modes) {
      byId(`tab-${other}`).setAttribute('aria-selected', String(other === mode));
      byId(`tab-${other}`).tabIndex = other === mode ? 0 : -1;
      byId(`panel-${other}`).hidden = other !== mode;
    }
    onMode(mode);
  };
  for (const [i, mode] of modes.entries()) {
    const tab = byId(`tab-${mode}`);
    tab.addEventListener('click', () => select(mode));
    tab.addEventListener('keydown', (event) => {
      const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
      if (step === undefined) return;
      event.preventDefault();
      const next = modes[(i + step + modes.length) % modes.length]!;
      select(next);
      byId(`tab-${next}`).focus();
    });
  }
  select('scan');
  return select;
}

/** Sets up the form for the short code that is printed under a QR code. */
export function listenToShortCodes(
  session: Session,
  onFound: (certificate: StoredCertificate) => void,
): void {
  const field = byId<HTMLInputElement>('code');
  const show = (problem: ShortCodeProblem | null) => {
    field.setAttribute('aria-invalid', String(problem !== null));
    setText(byId('code-error'), problem ? translator.text(`code.${problem}`) : '');
    if (problem) field.select();
  };
  const check = async () => {
    const code = parseShortCode(field.value);
    const found = code ? await session.findByShortCode(code) : 'invalid';
    if (typeof found === 'string') {
      show(found);
      return;
    }
    show(null);
    field.value = '';
    onFound(found);
  };
  field.addEventListener('input', () => show(null));
  byId('code-form').addEventListener('submit', (event) => {
    event.preventDefault();
    void check();
  });
}

const maxResults = 30;
const debounceMs = 150;

/** Searches the certificates stored on this device by name. */
export class SearchPanel {
  private readonly field = byId<HTMLInputElement>('search');
  private readonly results = byId('search-results');
  private timer = 0;
  private lastRenderedJson = '';

  constructor(
    private readonly session: Session,
    private readonly onChosen: (certificate: StoredCertificate) => void,
  ) {
    this.field.addEventListener('input', () => this.scheduleSearch());
  }

  open(): void {
    this.field.focus();
    void this.search();
  }

  /** Repeats the search after the data or the language has changed. */
  refresh(): void {
    if (!byId('panel-search').hidden) this.scheduleSearch();
  }

  private scheduleSearch(): void {
    self.clearTimeout(this.timer);
    this.timer = self.setTimeout(() => void this.search(), debounceMs);
  }

  private async search(): Promise<void> {
    const named = (await this.session.listCertificates()).filter(({ data }) => data !== null);
    const found = findByName(named, this.field.value);
    setText(byId('search-status'), this.describeResults(found.length, named.length));
    this.show(found.slice(0, maxResults));
  }

  /** Renders the results if they have changed, preserving the focus. */
  private show(found: readonly StoredCertificate[]): void {
    const content = JSON.stringify([translator.language, found]);
    if (content === this.lastRenderedJson) return;
    this.lastRenderedJson = content;
    const focused = this.results.querySelector<HTMLElement>(':focus')?.dataset.certificate;
    const items = found.map((certificate) => this.createResultButton(certificate));
    this.results.replaceChildren(...items.map((item) => create('li', '', item)));
    if (focused) items.find((item) => item.dataset.certificate === focused)?.focus();
  }

  private describeResults(found: number, known: number): string {
    if (known === 0) return translator.text('search.empty');
    if (this.field.value.trim() === '') return '';
    return found === 0
      ? translator.text('search.none', { count: known })
      : translator.plural('search.results', found);
  }

  private createResultButton(certificate: StoredCertificate): HTMLElement {
    const { name, entries } = splitNameFromData(certificate.data);
    const details = entries.map(([, value]) => value).join(' · ') || formatShortId(certificate);
    const button = create(
      'button',
      'result',
      create('span', '', create('span', 'result-name', name), create('span', 'result-more', details)),
      create('span', 'result-action', translator.text('search.check')),
    );
    button.type = 'button';
    button.dataset.certificate = certificate.certificate;
    button.addEventListener('click', () => this.onChosen(certificate));
    return button;
  }
}

function findByName(certificates: readonly StoredCertificate[], typed: string): StoredCertificate[] {
  const words = splitNameIntoWords(typed);
  return certificates.filter(({ data }) => matchesName(Object.values(data ?? {}).join(' '), words));
}
