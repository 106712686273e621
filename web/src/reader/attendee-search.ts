import {
  openDatabase,
  type ActorsDb,
  type SnapshotPage,
  type StoredCertificate,
  type StoredReader,
} from '../shared/database';
import { hashLookup } from '../shared/lookup-hashes';
import { NameQuery, splitNameIntoWords } from '../shared/names';
import { yieldThread, yieldToScans } from '../shared/scan-priority';
import { createSearchKey, findToken, getWords, toLookupToken } from '../shared/snapshot/format';
import { getLineAt, getParallelLine } from '../shared/snapshot/lines';
import { getCertificateAt, type Snapshot } from '../shared/snapshot/snapshot';
import { loadSnapshot } from '../shared/snapshot/storage';
import { mergeWithSnapshot, readStoredCertificates } from '../shared/tally/certificates';
import { previewEntries, type EntryPreview } from '../shared/tally/scans';
import { splitNameFromData } from './attendee-name';

export type FoundAttendee = EntryPreview;

export interface SearchResult {
  /** The best matches. A ticket that was replaced is left out, so each attendee appears once. */
  readonly attendees: readonly FoundAttendee[];
  readonly hasMore: boolean;
  /** The number of tickets on this device. */
  readonly ticketCount: number;
}

/** What is searched: the snapshot, and the certificates that have changed since. */
interface SearchIndex {
  readonly snapshot: Snapshot;
  readonly changed: ReadonlyMap<string, { readonly certificate: StoredCertificate; readonly key: string }>;
  readonly ticketCount: number;
}

const maxResults = 20;
/** A search gives the thread back after this long, so that a scan or the next key does not wait for it. */
const timeSliceMs = 12;

/** Searches the tickets on this device by name, email address or ticket number. */
export class AttendeeSearch {
  private index: Promise<SearchIndex> | null = null;
  private searchCount = 0;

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
  }

  /** Returns null if another search has started in the meantime. */
  async find(text: string): Promise<SearchResult | null> {
    const number = ++this.searchCount;
    const isSuperseded = () => number !== this.searchCount;
    const { reader } = this.session;
    if (!this.index) await this.prepare();
    const index = await this.index!;
    const lookupHash = reader.lookupKey ? await hashLookup(reader.lookupKey, text) : null;
    const matches = new Matches(index, new NameQuery(text), lookupHash && toLookupToken(lookupHash));

    matches.addChanged();
    await visitPages(index.snapshot, (page) => matches.addPage(page), isSuperseded);
    if (isSuperseded()) return null;

    const found = matches.list();
    await yieldToScans();
    const attendees = await previewEntries(await this.getDatabase(), reader, found.slice(0, maxResults));
    return isSuperseded()
      ? null
      : { attendees, hasMore: found.length > maxResults, ticketCount: index.ticketCount };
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
        changed.set(stored.certificate, { certificate, key: createSearchKey(certificate) });
      }
    }
    await visitPages(snapshot, getWords);
    return { snapshot, changed, ticketCount };
  }
}

async function visitPages(
  snapshot: Snapshot,
  visit: (page: SnapshotPage) => unknown,
  isCancelled = () => false,
): Promise<void> {
  let sliceStart = performance.now();
  for (const page of snapshot.pages) {
    visit(page);
    if (performance.now() - sliceStart < timeSliceMs) continue;
    await yieldThread();
    await yieldToScans();
    if (isCancelled()) return;
    sliceStart = performance.now();
  }
}

/** Collects matching tickets by rank. Each rank keeps one more than is shown, which proves that there are more. */
class Matches {
  private readonly byLookup: StoredCertificate[] = [];
  private readonly byWholeWords: StoredCertificate[] = [];
  private readonly byWordStarts: StoredCertificate[] = [];

  constructor(
    private readonly index: SearchIndex,
    private readonly query: NameQuery,
    private readonly lookupToken: string | null,
  ) {}

  addChanged(): void {
    for (const { certificate, key } of this.index.changed.values()) {
      if (this.lookupToken && key.includes(this.lookupToken)) this.add(this.byLookup, () => certificate);
      else this.add(this.rankByName(key), () => certificate);
    }
  }

  addPage(page: SnapshotPage): void {
    const { lookupToken, query } = this;
    const { keys } = page;
    const load = (lines: string, offset: number) => () => {
      const id = getCertificateAt(page, lines, offset);
      return this.index.changed.has(id) ? undefined : this.index.snapshot.findCertificate(id);
    };
    let at = lookupToken ? findToken(keys, lookupToken) : -1;
    const lookupInPage = at === -1 ? null : lookupToken;
    while (lookupInPage && at !== -1) {
      this.add(this.byLookup, load(keys, at));
      at = findToken(keys, lookupInPage, keys.indexOf('\n', at));
    }
    if (isFull(this.byWholeWords)) return;
    // Once enough names start with the typed words, only a name with the whole words can improve the result.
    const needsWholeWords = isFull(this.byWordStarts);
    const words = getWords(page);
    at = query.findMatch(words, 0, needsWholeWords);
    while (at !== -1) {
      const isListed = lookupInPage && getParallelLine(words, at, keys).includes(lookupInPage);
      if (!isListed) this.add(this.rankByName(getLineAt(words, at)), load(words, at));
      at = query.findMatch(words, words.indexOf('\n', at), needsWholeWords);
    }
  }

  list(): StoredCertificate[] {
    return [this.byLookup, this.byWholeWords, this.byWordStarts].flatMap(sortByName);
  }

  private rankByName(key: string): StoredCertificate[] | null {
    if (!this.query.matchesWordStarts(key)) return null;
    return this.query.matchesWholeWords(key) ? this.byWholeWords : this.byWordStarts;
  }

  /** @param load Parses the ticket. It is called only if the rank has room. */
  private add(rank: StoredCertificate[] | null, load: () => StoredCertificate | undefined): void {
    if (!rank || isFull(rank)) return;
    const certificate = load();
    if (certificate && !this.isReplaced(certificate)) rank.push(certificate);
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

const isFull = (rank: readonly StoredCertificate[]): boolean => rank.length > maxResults;

function sortByName(certificates: readonly StoredCertificate[]): StoredCertificate[] {
  const getSortKey = ({ data, certificate }: StoredCertificate) =>
    `${splitNameIntoWords(splitNameFromData(data).name).join(' ')}\t${certificate}`;
  return certificates
    .map((certificate) => ({ certificate, key: getSortKey(certificate) }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ certificate }) => certificate);
}
