import { isRefusal } from '../../admission/answers';
import { isOwn } from '../../scans/readers';
import { computeVisit, readVisitRecords } from '../../scans/visits';
import { loadSnapshot } from '../../snapshot/storage';
import type { ActorsDb, StoredReader, TallyRecord } from '../../storage/database';
import type { CheckedCertificate, EarlierEntry, ScanResult } from './scan-result';

/** Converts an answered scan to its result. */
export async function createResult(
  db: ActorsDb,
  reader: StoredReader,
  checked: CheckedCertificate,
  record: TallyRecord,
  unconfirmedScanAt: number | null,
): Promise<ScanResult> {
  const { decision: answer, terms, zone = checked.zone } = record;
  if (answer === 'duplicate') {
    return { ...checked, zone, tone: 'duplicate', first: await findEarlierEntry(db, reader, record, zone) };
  }
  if (isRefusal(answer) || answer === 'absent') return { ...checked, zone, tone: 'refused', reason: answer };
  const scan = { ...checked, zone, event: record.event_uuid, unconfirmedScanAt };
  if (answer !== 'admitted' && answer !== 'left') return { ...scan, tone: 'unconfirmed' };

  const local = record.acceptedLocally === true;
  const max = terms?.policy === 'limited' && !checked.incomplete && !checked.isUnsaved ? terms.max : null;
  return {
    ...scan,
    tone: answer === 'left' ? 'left' : 'admitted',
    local,
    incomplete: local && checked.incomplete === true,
    returning: record.returning ?? false,
    usage:
      max === null
        ? null
        : {
            used: computeVisit(reader, await loadHistory(db, reader, record, zone), zone).entries,
            max,
          },
  };
}

async function findEarlierEntry(
  db: ActorsDb,
  reader: StoredReader,
  record: TallyRecord,
  zone: string,
): Promise<EarlierEntry | null> {
  if (record.first) return { ...record.first, mine: isOwn(reader, record.first.reader), pending: false };
  const history = await loadHistory(db, reader, record, zone);
  const { lastEntry } = computeVisit(reader, history, zone);
  const entry = history.find(({ event_uuid }) => event_uuid === lastEntry?.id);
  if (!entry) return null;
  const { time, reader_name: readerName, sent } = entry;
  return { time, readerName, mine: isOwn(reader, entry.reader), pending: sent === 0 };
}

async function loadHistory(
  db: ActorsDb,
  reader: StoredReader,
  { certificate_uuid: certificate }: TallyRecord,
  zone: string,
) {
  const snapshot = await loadSnapshot(db, reader);
  return readVisitRecords(db.transaction('pointage').store, reader, snapshot, certificate, zone);
}
