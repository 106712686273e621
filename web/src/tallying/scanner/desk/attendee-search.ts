import { hashBarcode } from '../../certificates/barcode-hash';
import {
  openDatabase,
  type ActorsDb,
  type SnapshotPage,
  type StoredCertificate,
  type StoredReader,
} from '../../storage/database';
import { ignoreFullStorage } from '../../storage/database-connection';
import { splitNameIntoWords } from '../../certificates/names';
import type { FoundCertificates } from '../../api/certificate-format';
import { searchCertificates } from '../../api/certificate-requests';
import { yieldToScans } from '../../common/scan-priority';
import { ranks, NameQuery, type Rank } from '../../certificates/name-query';
import { createSearchWords, getSearchedValues, getWords } from '../../snapshot/format';
import { getLineAt } from '../../snapshot/lines';
import { getCertificateAt, type Snapshot } from '../../snapshot/snapshot';
import { loadSnapshot } from '../../snapshot/storage';
import {
  findCertificateByBarcode,
  merge,
  mergeWithSnapshot,
  readStoredCertificates,
  rememberCertificate,
} from '../../storage/certificates';
import { previewEntries, type EntryPreview } from '../../scans/scans';
import { readHolder } from '../../certificates/ticket-holder';
import { findUnnamedCompanions } from './booking-lookup';
import type { BarcodeProblem } from '../evaluation/scan-result';
import { sortByName, visitPages } from './ticket-listing';

export interface FoundAttendee extends EntryPreview {
  /** Whether this is a walk-in of an earlier visit, whose ticket this reader can have renewed. */
  readonly isRenewable?: boolean;
}

export interface SearchResult {
  /** The best matches. A ticket that was replaced is left out, so each attendee appears once. */
  readonly attendees: readonly FoundAttendee[];
  readonly hasMore: boolean;
  /** The number of tickets on this device. */
  readonly ticketCount: number;
  readonly hasBookings: boolean;
}

export type OnlineSearchProblem = 'not-found' | 'offline' | 'limited' | 'no-answer' | 'failed';

/** What is searched: the snapshot, and the certificates that have changed since. */
interface SearchIndex {
  readonly snapshot: Snapshot;
  readonly changed: ReadonlyMap<string, { readonly certificate: StoredCertificate; readonly key: string }>;
  readonly ticketCount: number;
  readonly hasBookings: boolean;
}

interface OnlineMatches {
  readonly text: string;
  readonly certificates: readonly StoredCertificate[];
  readonly more: boolean;
  readonly renewable: readonly unknown[];
}

const maxResults = 20;

/** Searches the tickets on this device by name, and adds those that the API finds. */
export class AttendeeSearch {
  private index: Promise<SearchIndex> | null = null;
  private searchCount = 0;
  /** The certificates that the API last found, and the text for which it found them. */
  private online: OnlineMatches | null = null;

  constructor(
    private readonly session: { readonly reader: StoredReader },
    private readonly getDatabase: () => Promise<ActorsDb> = openDatabase,
  ) {}

  /** Loads the current tickets. Call it when the search opens, and when the data has changed. */
  async prepare(): Promise<void> {
    const loading = this.loadIndex();
    // Until the new index is loaded, searches use the previous one.
    const isFirst = this.index === null;
    if (isFirst) this.index = loading;
    try {
      await loading;
      this.index = loading;
    } catch (error) {
      if (isFirst) this.index = null;
      throw error;
    }
  }

  /** Drops the loaded tickets, because they may contain names that have been removed from this device. */
  reset(): void {
    this.index = null;
    this.online = null;
  }

  /**
   * Asks the API for the tickets that match a text. `find` then lists them for this text.
   * @returns Null if there is a match.
   */
  async findOnline(text: string): Promise<OnlineSearchProblem | null> {
    const reply = await searchCertificates(this.session.reader.uuid, text);
    if (reply.kind === 'offline') return 'offline';
    if (reply.kind === 'unknown') return reply.isRateLimited ? 'limited' : 'no-answer';
    if (reply.kind === 'refused') return 'failed';
    await this.setMatches(text, reply.value);
    return reply.value.certificates.length === 0 ? 'not-found' : null;
  }

  /**
   * Looks up a typed barcode, also in capitals, on this device and then through the API. `find` then lists its ticket.
   * @returns Null if there is a match.
   */
  async findBarcode(
    text: string,
    askApi: (barcode: string, immediate: boolean) => Promise<StoredCertificate | BarcodeProblem>,
  ): Promise<BarcodeProblem | null> {
    const { reader } = this.session;
    const db = await this.getDatabase();
    let problem: BarcodeProblem = 'unknown-barcode';
    for (const barcode of new Set([text.trim(), text.trim().toUpperCase()])) {
      const known = reader.lookupKey
        ? await findCertificateByBarcode(db, reader, await hashBarcode(reader.lookupKey, barcode))
        : undefined;
      const found = known ?? (await askApi(barcode, barcode !== text.trim()));
      if (typeof found !== 'string') {
        await this.setMatches(text, { certificates: [found], more: false });
        return null;
      }
      if (found !== 'unknown-barcode') problem = found;
    }
    return problem;
  }

  /** Downloads the names in a booking, if this reader searches online only. It counts as a search. */
  async downloadNames(booking: string): Promise<void> {
    const { reader } = this.session;
    if (!reader.searchesOnline) return;
    const reply = await searchCertificates(reader.uuid, booking);
    if (reply.kind === 'ok') await this.remember(reply.value.certificates);
  }

  /** Returns the tickets that have this whole name. A reader that holds no names asks the API, if it is online. */
  async findNamesakes(name: string, isOnline: boolean): Promise<StoredCertificate[]> {
    if (isOnline && this.session.reader.searchesOnline) await this.findOnline(name);
    await this.prepare();
    const found = await this.find(name);
    return (found?.attendees ?? [])
      .map(({ certificate }) => certificate)
      .filter(({ data }) => sortWords(readHolder(data).name) === sortWords(name));
  }

  /** Makes the next search ask the API again, because attendees may have been added. */
  forgetOnlineMatches(): void {
    this.online = null;
  }

  hasSearchedOnline(text: string): boolean {
    return this.online?.text === text;
  }

  /** Returns null if another search has started in the meantime. */
  async find(text: string): Promise<SearchResult | null> {
    const number = ++this.searchCount;
    const isSuperseded = () => number !== this.searchCount;
    const { reader } = this.session;
    if (!this.index) await this.prepare();
    const index = await this.index!;
    const online = this.hasSearchedOnline(text) ? this.online : null;
    const matches = new Matches(index, new NameQuery(text), online?.certificates ?? []);

    matches.addFoundOnline();
    matches.addChanged();
    await visitPages(index.snapshot, (page) => matches.addPage(page), isSuperseded);
    if (isSuperseded()) return null;

    const found = matches.list();
    const db = await this.getDatabase();
    if (reader.holdsNames && found.length < maxResults)
      found.push(...(await findUnnamedCompanions(db, reader, found)));
    await yieldToScans();
    const previews = await previewEntries(db, reader, found.slice(0, maxResults));
    const attendees = previews.map((preview): FoundAttendee =>
      preview.answer === 'expired' && online?.renewable.includes(preview.certificate.certificate)
        ? { ...preview, isRenewable: true }
        : preview,
    );
    const hasMore = found.length > maxResults || online?.more === true;
    const { ticketCount, hasBookings } = index;
    return isSuperseded() ? null : { attendees, hasMore, ticketCount, hasBookings };
  }

  private async setMatches(
    text: string,
    { certificates, more, renewable = [] }: FoundCertificates,
  ): Promise<void> {
    await this.remember(certificates).catch(ignoreFullStorage);
    await this.prepare();
    const campaign = this.session.reader.campaign.slug;
    this.online = {
      text,
      certificates: certificates.map((found) => ({ ...found, campaign })),
      more,
      renewable,
    };
  }

  private async remember(certificates: FoundCertificates['certificates']): Promise<void> {
    const { reader } = this.session;
    const db = await this.getDatabase();
    const snapshot = await loadSnapshot(db, reader);
    for (const found of certificates) {
      await rememberCertificate(db, snapshot, { ...found, campaign: reader.campaign.slug });
    }
  }

  private async loadIndex(): Promise<SearchIndex> {
    const { reader } = this.session;
    const db = await this.getDatabase();
    const snapshot = await loadSnapshot(db, reader);
    const changed = new Map<string, { certificate: StoredCertificate; key: string }>();
    let ticketCount = snapshot.header?.ticketCount ?? 0;
    for await (const batch of readStoredCertificates(db)) {
      for (const stored of batch.filter(({ campaign }) => campaign === reader.campaign.slug)) {
        const certificate = mergeWithSnapshot(snapshot, stored.certificate, stored) ?? stored;
        if (certificate === stored) ticketCount++;
        changed.set(stored.certificate, { certificate, key: createSearchWords(certificate) });
      }
    }
    let hasBookings = [...changed.values()].some(({ certificate }) => certificate.aliases?.booking);
    await visitPages(snapshot, (page) => {
      getWords(page);
      hasBookings ||= page.tickets.includes('booking":"');
    });
    return { snapshot, changed, ticketCount, hasBookings };
  }
}

/** Collects matching tickets by rank. Each rank keeps one more than is shown, which proves that there are more. */
class Matches {
  private readonly onlineIds: readonly string[];
  private readonly foundOnline: StoredCertificate[] = [];
  private readonly byRank: Record<Rank, StoredCertificate[]> = {
    wholeWords: [],
    wordStarts: [],
    anywhere: [],
  };

  constructor(
    private readonly index: SearchIndex,
    private readonly query: NameQuery,
    private readonly online: readonly StoredCertificate[],
  ) {
    this.onlineIds = online.map(({ certificate }) => certificate);
  }

  addFoundOnline(): void {
    const { changed, snapshot } = this.index;
    for (const found of this.online) {
      const stored =
        changed.get(found.certificate)?.certificate ?? snapshot.findCertificate(found.certificate);
      // A full storage has not taken what the API found.
      const certificate = stored ? merge(stored, found) : found;
      if (!this.isReplaced(certificate)) this.foundOnline.push(certificate);
    }
  }

  addChanged(): void {
    for (const [id, { certificate, key }] of this.index.changed) {
      if (!this.onlineIds.includes(id)) this.add(key, () => certificate);
    }
  }

  addPage(page: SnapshotPage): void {
    const { query } = this;
    const load = (lines: string, offset: number) => () => {
      const id = getCertificateAt(page, lines, offset);
      const isListed = this.index.changed.has(id) || this.onlineIds.includes(id);
      return isListed ? undefined : this.index.snapshot.findCertificate(id);
    };
    // Once a rank is full, only a better one can improve the result.
    const firstFull = ranks.findIndex((rank) => isFull(this.byRank[rank]));
    const needed = firstFull === -1 ? 'anywhere' : ranks[firstFull - 1];
    if (!needed) return;
    const words = getWords(page);
    let at = query.findCandidate(words, 0, needed);
    while (at !== -1) {
      this.add(getLineAt(words, at), load(words, at));
      at = query.findCandidate(words, words.indexOf('\n', at), needed);
    }
  }

  list(): StoredCertificate[] {
    return [this.foundOnline, ...ranks.map((rank) => this.byRank[rank])].flatMap(sortByName);
  }

  /** @param load Parses the ticket. It is called only if the key's rank has room. */
  private add(key: string, load: () => StoredCertificate | undefined): void {
    const rank = this.query.getRank(key);
    if (!rank || isFull(this.byRank[rank])) return;
    const certificate = load();
    if (!certificate || this.isReplaced(certificate)) return;
    const values = [readHolder(certificate.data).name, ...getSearchedValues(certificate)];
    if (this.query.matches(values)) this.byRank[rank].push(certificate);
  }

  private isReplaced({ aliases }: StoredCertificate): boolean {
    const { changed, snapshot } = this.index;
    const replacement = aliases?.replacedBy;
    return (
      replacement !== undefined &&
      (changed.has(replacement) || snapshot.findCertificate(replacement) !== undefined)
    );
  }
}

/** Lists put the surname first or last. */
const sortWords = (name: string): string => splitNameIntoWords(name).sort().join(' ');

const isFull = (rank: readonly StoredCertificate[]): boolean => rank.length > maxResults;
