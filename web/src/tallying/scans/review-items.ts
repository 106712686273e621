/** Reads what needs review. It reads only the marked certificates, because a phone may hold 100,000 scans. */
import type { ActorsDb, StoredReader, TallyRecord } from '../storage/database';
import { listReviewItems, type ReviewItem } from './review';
import { processInSteps } from '../common/scan-priority';
import { loadSnapshot } from '../snapshot/storage';
import { mergeHistories } from './visits';

/** Only this many of the newest marked events are reviewed. The console lists every conflict. */
const maxMarkedEvents = 500;

export async function loadReviewItems(db: ActorsDb, reader: StoredReader): Promise<ReviewItem[]> {
  const snapshot = await loadSnapshot(db, reader);
  const certificates = new Set([
    ...(snapshot.header?.conflicts ?? []),
    ...(await listMarkedCertificates(db, reader)),
  ]);
  const records: TallyRecord[] = [];
  await processInSteps([...certificates], async (batch) => {
    const byCertificate = db.transaction('pointage').store.index('certificate_uuid');
    const histories = batch.map(async (certificate) =>
      mergeHistories(snapshot.findHistory(certificate), await byCertificate.getAll(certificate)),
    );
    records.push(...(await Promise.all(histories)).flat());
  });
  const ofCampaign = records.filter(({ campaign }) => campaign === reader.campaign.slug);
  return Promise.all(listReviewItems(reader, ofCampaign).map((item) => explainRejectedWalkIn(db, item)));
}

async function listMarkedCertificates(db: ActorsDb, { campaign }: StoredReader): Promise<string[]> {
  const range = IDBKeyRange.bound([campaign.slug, -Infinity], [campaign.slug, Infinity]);
  const events = await db.getAllKeysFromIndex('pointage', 'review', range);
  const certificates: string[] = [];
  await processInSteps(events.slice(-maxMarkedEvents), async (batch) => {
    const { store } = db.transaction('pointage');
    const records = await Promise.all(batch.map((event) => store.get(event)));
    certificates.push(...records.flatMap((record) => record?.certificate_uuid ?? []));
  });
  return certificates;
}

async function explainRejectedWalkIn(db: ActorsDb, item: ReviewItem): Promise<ReviewItem> {
  if (item.kind !== 'refused-later' || item.reason !== 'unknown') return item;
  const code = (await db.get('certificates', item.certificate))?.walkInError;
  return code === undefined
    ? item
    : { kind: 'walk-in-rejected', certificate: item.certificate, record: item.record, code };
}
