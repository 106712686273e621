import type { SnapshotHeader, SnapshotPage, StoredCertificate, TallyRecord } from '../storage/database';
import { asString, parseUnixSeconds, type JsonObject } from '../common/json';
import { parseCertificateState } from '../api/certificate-format';
import { findToken, getPageNumber, parseBarcodes, parseEvent, toBarcodeToken } from './format';
import { getLineAt, getParallelLine } from './lines';

/** The events of one certificate in a snapshot. */
export interface SnapshotHistory {
  readonly records: readonly TallyRecord[];
  /** Whether older passages are left out, because no answer depends on them. */
  readonly isShortened: boolean;
  /** The most entries that it holds per zone. In a zone with fewer, only repeated exits are left out. */
  readonly maxEntries: number;
}

const emptyHistory: SnapshotHistory = { records: [], isShortened: false, maxEntries: 0 };

/**
 * A campaign's tickets and their passages at one position of the scan log. It is held in memory as text, and a ticket
 * is parsed only when it is looked up. Lookups are synchronous, so they can be made inside a transaction.
 *
 * A snapshot holds real events with their IDs, not counts. An event that also arrives from the log or from a linked
 * phone therefore counts once.
 */
export class Snapshot {
  /** Stands in for the snapshot until one has been downloaded. */
  static readonly empty = new Snapshot('', null, []);

  constructor(
    private readonly campaign: string,
    readonly header: SnapshotHeader | null,
    readonly pages: readonly SnapshotPage[],
  ) {}

  /** Returns a copy in which some pages, given by their numbers, are replaced. */
  withPages(changed: ReadonlyMap<number, SnapshotPage>): Snapshot {
    const pages = this.pages.map((page, number) => changed.get(number) ?? page);
    return new Snapshot(this.campaign, this.header, pages);
  }

  findCertificate(certificate: string): StoredCertificate | undefined {
    const found = this.findTicket(certificate);
    if (!found) return undefined;
    const { page, offset, ticket } = found;
    const state = parseCertificateState(ticket);
    const aliases = {
      revision: state.revision ?? 0,
      barcodes: parseBarcodes(getParallelLine(page.tickets, offset, page.keys)),
      replacedBy: asString(ticket.replacedBy) || undefined,
      booking: asString(ticket.booking) || undefined,
      signedUntil: parseUnixSeconds(ticket.signedUntil) ?? undefined,
    };
    return { certificate, campaign: this.campaign, ...state, aliases };
  }

  findHistory(certificate: string): SnapshotHistory {
    const { header, campaign } = this;
    const { events, truncated } = this.findTicket(certificate)?.ticket ?? {};
    if (!header || !Array.isArray(events)) return emptyHistory;
    return {
      records: events.map((event: unknown[]) => parseEvent(event, header, { certificate, campaign })),
      isShortened: truncated === true,
      maxEntries: header.entryLimit + header.spare,
    };
  }

  /** Returns the UUID of the certificate that has a barcode with this hash. */
  findBarcodeOwner(hash: string): string | undefined {
    const token = toBarcodeToken(hash);
    for (const page of this.pages) {
      const offset = findToken(page.keys, token);
      if (offset !== -1) return getCertificateAt(page, page.keys, offset);
    }
    return undefined;
  }

  private findTicket(certificate: string) {
    const page = this.pages[getPageNumber(certificate, this.pages.length)];
    if (!page || certificate === '') return null;
    // JSON escapes tabs, so this matches only at the start of a line.
    const prefix = `${certificate}\t`;
    const offset = page.tickets.indexOf(prefix);
    if (offset === -1) return null;
    const line = getLineAt(page.tickets, offset);
    if (!line.startsWith(prefix)) return null;
    return { page, offset, ticket: JSON.parse(line.slice(prefix.length)) as JsonObject };
  }
}

/**
 * Returns the UUID of the certificate whose line is at the given offset.
 * @param lines A text with one line for each ticket of the page, such as its keys.
 */
export function getCertificateAt(page: SnapshotPage, lines: string, offset: number): string {
  const line = getParallelLine(lines, offset, page.tickets);
  return line.slice(0, line.indexOf('\t'));
}
