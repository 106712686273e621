/** The format of `GET /pointage/snapshot`. It is specified in docs/reference/scanner-snapshot.md. */
import { parseAnswer, parseOverride, parseTerms } from '../admission/parsing';
import { mainZone } from '../admission/rules';
import { parseCertificateState } from '../api/certificate-format';
import { splitNameIntoWords } from '../certificates/names';
import {
  asNumberOrNull,
  asObjectList,
  asString,
  asStringList,
  isJsonObject,
  parseUnixSeconds,
  type JsonObject,
} from '../common/json';
import type { SnapshotHeader, SnapshotPage, StoredCertificate, TallyRecord } from '../storage/database';

const supportedFormat = 1;

/** Returns null if the text is not a header of the supported format, such as the page of a captive portal. */
export function parseHeader(text: string): SnapshotHeader | null {
  let header: unknown;
  try {
    header = JSON.parse(text);
  } catch {
    return null;
  }
  if (!isJsonObject(header) || header.format !== supportedFormat) return null;
  return {
    kind: asString(header.kind),
    logCursor: asString(header.logCursor),
    feedCursor: asString(header.feedCursor),
    pageCount: asNumberOrNull(header.pages) ?? 1,
    ticketCount: asNumberOrNull(header.tickets) ?? 0,
    entryLimit: asNumberOrNull(header.entryLimit) ?? 0,
    spare: asNumberOrNull(header.spare) ?? 0,
    prunedBefore: parseUnixSeconds(header.prunedBefore) ?? undefined,
    readers: asObjectList(header.readers).map(({ id, name, staff }) => ({
      id: asString(id),
      name: asString(name),
      staff: staff === true,
    })),
    terms: asObjectList(header.terms).map(parseTerms),
    conflicts: asStringList(header.conflicts),
  };
}

/** Returns the page of a certificate. The hash (FNV-1a) spreads UUIDs that a client has numbered in sequence. */
export function getPageNumber(certificate: string, pageCount: number): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < certificate.length; index++) {
    hash = Math.imul(hash ^ certificate.charCodeAt(index), 0x01000193);
  }
  return (hash >>> 0) % pageCount;
}

/** Parses a line of a page's `tickets`. `replacedBy` is empty unless the ticket was replaced. */
export function parseTicketLine(line: string, header: SnapshotHeader, campaign: string) {
  const tab = line.indexOf('\t');
  const owner = { certificate: line.slice(0, tab), campaign };
  const ticket = JSON.parse(line.slice(tab + 1)) as JsonObject;
  const events = (ticket.events ?? []) as unknown[][];
  return {
    certificate: owner.certificate,
    state: parseCertificateState(ticket),
    replacedBy: asString(ticket.replacedBy),
    records: events.map((event) => parseEvent(event, header, owner)),
  };
}

/** Converts an item of a ticket's `events` to a record. */
export function parseEvent(
  event: readonly unknown[],
  header: SnapshotHeader,
  ticket: Pick<StoredCertificate, 'certificate' | 'campaign'>,
): TallyRecord {
  const [id, type, timestamp, readerIndex, zone, answer, termsIndex, override, related] = event;
  const reader = header.readers[asNumberOrNull(readerIndex) ?? -1];
  const time = asNumberOrNull(timestamp) ?? 0;
  return {
    event_uuid: asString(id),
    certificate_uuid: ticket.certificate,
    campaign: ticket.campaign,
    type: asString(type),
    timestamp: time,
    time,
    reader: reader?.id ?? '',
    reader_name: reader?.name ?? '',
    staff: reader?.staff,
    zone: asString(zone) || mainZone,
    decision: parseAnswer(answer),
    terms: header.terms[asNumberOrNull(termsIndex) ?? -1],
    override: parseOverride(override),
    related: asString(related) || undefined,
    own: false,
    sent: 1,
  };
}

const barcodePrefix = '!';

/** Returns the text by which a search key contains the hash of a barcode. */
export const toBarcodeToken = (hash: string): string => `\t${barcodePrefix}${hash}`;

/** Returns the offset of a token in search keys, or -1. */
export function findToken(keys: string, token: string, from = 0): number {
  // A search is slow if its first character is frequent, as the tab and the prefix are.
  const prefixLength = 2;
  const hash = token.slice(prefixLength);
  for (let at = keys.indexOf(hash, from); at !== -1; at = keys.indexOf(hash, at + 1)) {
    if (keys.startsWith(token, at - prefixLength)) return at - prefixLength;
  }
  return -1;
}

const wordsByPage = new WeakMap<SnapshotPage, string>();

/** Returns a page's search keys without their tokens, which make up most of the text. */
export function getWords(page: SnapshotPage): string {
  const words = wordsByPage.get(page) ?? page.keys.replace(/\t[^\n]*/g, '');
  wordsByPage.set(page, words);
  return words;
}

export const getSearchedValues = ({ data, details }: StoredCertificate): string[] => [
  ...Object.values(data ?? {}),
  ...Object.values(details ?? {}),
];

/** Returns a ticket's normalised words, each after a space, as its search key begins. */
export const createSearchWords = (certificate: StoredCertificate): string =>
  splitNameIntoWords(getSearchedValues(certificate).join(' '))
    .map((word) => ` ${word}`)
    .join('');

/** Returns the hashes of the barcodes in a search key. */
export function parseBarcodes(searchKey: string): string[] {
  const [, ...tokens] = searchKey.split('\t');
  return tokens
    .filter((token) => token.startsWith(barcodePrefix))
    .map((token) => token.slice(barcodePrefix.length));
}
