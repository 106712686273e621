import { getZoneFor } from '../admission/rules';
import { estimateApiTime } from '../common/clock';
import type { ActorsDb, StoredCertificate, StoredReader, TallyRecord } from '../storage/database';
import { previewEntries } from './scans';

/** The desk has the same interval in `PassRules`. */
const repeatIntervalSeconds = 60;

export const isRecentCardEntry = ({ decision, terms, time }: TallyRecord, now: number): boolean =>
  decision === 'admitted' && terms?.policy === 'limited' && now - time < repeatIntervalSeconds;

/** Returns whether an entry would be deducted so soon after the last one that it may be a mistake. */
export async function isRepeat(
  db: ActorsDb,
  reader: StoredReader,
  certificate: StoredCertificate,
): Promise<boolean> {
  if (getZoneFor(reader.rules, reader.zone, certificate).policy !== 'limited') return false;
  const [preview] = await previewEntries(db, reader, [certificate]);
  if (preview?.answer !== 'admitted' || preview.lastEntryAt === null) return false;
  return estimateApiTime(reader) - preview.lastEntryAt < repeatIntervalSeconds;
}
