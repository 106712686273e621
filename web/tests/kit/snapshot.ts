import { isPassage, isUndoOf, type AdmissionEvent } from '../../src/tallying/admission/fold';
import { splitNameIntoWords } from '../../src/tallying/certificates/names';
import { getPageNumber } from '../../src/tallying/snapshot/format';

export const snapshotKind = 'names';
export const entryLimit = 5;
export const spare = 3;
const pageCount = 32;

/** A ticket, with the members of the certificates feed. */
export interface SnapshotTicket {
  readonly certificate: string;
  readonly details?: Record<string, string>;
  readonly data?: Record<string, string>;
  readonly barcodes?: readonly string[];
  readonly [member: string]: unknown;
}

export type SnapshotEvent = AdmissionEvent & { readonly certificate: string; readonly readerName: string };

/** Writes the body of `GET /pointage/snapshot` as its specification describes it. */
export function writeSnapshot(
  tickets: readonly SnapshotTicket[],
  events: readonly SnapshotEvent[],
  cursors: { readonly logCursor: string; readonly feedCursor: string },
  conflicts: readonly string[],
): string {
  const readers = [...new Map(events.map(({ reader, readerName }) => [reader, readerName]))];
  const terms: unknown[] = [];
  const toItem = (event: SnapshotEvent) => [
    event.id,
    event.type,
    event.time,
    readers.findIndex(([id]) => id === event.reader),
    event.zone,
    event.answer,
    event.terms && terms.push(event.terms) - 1,
    event.override,
    event.related,
  ];

  const pages = Array.from({ length: pageCount }, () => ({ lines: '', keys: '' }));
  for (const { certificate, barcodes = [], ...state } of tickets) {
    const { kept, truncated } = selectEvents(events.filter((event) => event.certificate === certificate));
    const json = JSON.stringify({ version: 100, revision: 1, ...state, events: kept.map(toItem), truncated });
    const words = splitNameIntoWords(Object.values({ ...state.data, ...state.details }).join(' ')).map(
      (word) => ` ${word}`,
    );
    const tokens = barcodes.map((hash) => `\t!${hash}`);
    const page = pages[getPageNumber(certificate, pageCount)]!;
    page.lines += `${certificate}\t${json}\n`;
    page.keys += `${[...words, ...tokens].join('')}\n`;
  }
  const header = {
    format: 1,
    kind: snapshotKind,
    ...cursors,
    pages: pageCount,
    tickets: tickets.length,
    entryLimit,
    spare,
    readers: readers.map(([id, name]) => ({ id, name, staff: id === 'staff' })),
    terms,
    conflicts,
  };
  return `${JSON.stringify(header)}\f${pages.map(({ lines, keys }) => `${lines}\f${keys}\f`).join('')}`;
}

function selectEvents(events: readonly SnapshotEvent[]) {
  const passages = events
    .filter((event) => isPassage(event) && !events.some((undo) => isUndoOf(undo, event)))
    .sort((a, b) => b.time - a.time || (a.id < b.id ? 1 : -1));
  const counts = new Map<string, { entries: number; exitsInARow: number }>();
  const newest = passages.filter(({ zone, type }) => {
    const { entries, exitsInARow } = counts.get(zone) ?? { entries: 0, exitsInARow: 0 };
    if (entries === entryLimit + spare || (type === 'exit' && exitsInARow > spare)) return false;
    counts.set(
      zone,
      type === 'exit' ? { entries, exitsInARow: exitsInARow + 1 } : { entries: entries + 1, exitsInARow: 0 },
    );
    return true;
  });
  const corrections = events.filter(({ type }) => type === 'undo' || type === 'resolve');
  return { kept: [...newest, ...corrections], truncated: newest.length < passages.length };
}
