import type { ActorsDb, StoredCertificate, StoredReader } from './database';
import { processInSteps } from '../common/scan-priority';
import type { Snapshot } from '../snapshot/snapshot';
import { deleteSnapshot, loadSnapshot } from '../snapshot/storage';
import { findCertificate } from './certificates';
import { getCountersKey } from './counters';
import { loadCursor } from './cursors';
import { findLinkEnd } from './link-end';
import { isOpenQuestion } from '../scans/questions';
import { maxResendAgeSeconds } from '../sync/resend';

/** A campaign's data is deleted this long after its last reader on this device expired or was removed. */
const endedReaderRetentionSeconds = 24 * 3600;
/** A campaign's data is also deleted if none of its readers was used for this long. */
const unusedReaderRetentionSeconds = 30 * 86_400;

/** Deletes old refusals and the data of campaigns that are no longer in use. Keeps unsent and rejected events. */
export async function deleteOldData(db: ActorsDb, now: number): Promise<void> {
  await deleteSettled(db, await db.getAllKeysFromIndex('pointage', 'discardAt', IDBKeyRange.upperBound(now)));

  const readers = await db.getAll('readers');
  const campaigns = new Set([
    ...(await listCampaignsWithScans(db)),
    ...readers.map(({ campaign }) => campaign.slug),
  ]);
  for (const reader of readers) {
    if (await isInUse(db, reader, now)) campaigns.delete(reader.campaign.slug);
  }
  for (const campaign of campaigns) {
    // Reset the cursors first. If a reader is used again, it then downloads everything, even after an interruption.
    for (const { uuid } of readers.filter((reader) => reader.campaign.slug === campaign)) {
      await deleteSnapshot(db, uuid);
    }
    await deleteCampaign(db, campaign);
  }
}

/** Deletes what this device still holds of the tickets that the reader's snapshot leaves out. */
export async function deletePastSessions(db: ActorsDb, reader: StoredReader): Promise<void> {
  const snapshot = await loadSnapshot(db, reader);
  const prunedBefore = snapshot.header?.prunedBefore;
  if (prunedBefore === undefined) return;
  const campaign = reader.campaign.slug;
  await processInSteps(await db.getAllKeysFromIndex('certificates', 'campaign', campaign), async (batch) => {
    const tx = db.transaction('certificates', 'readwrite');
    for (const id of batch.filter((id) => !snapshot.findCertificate(id))) {
      const stored = await tx.store.get(id);
      if (stored && !stored.isAwaitingIssue && getSignedUntil(stored) < prunedBefore)
        await tx.store.delete(id);
    }
    await tx.done;
  });
  // The database may lose recent scans, which this device then has to send again.
  await deleteScansWithoutTicket(db, snapshot, campaign, prunedBefore - maxResendAgeSeconds);
}

/** A ticket without aliases has not come from the feed yet. If it is still needed, the feed will bring it. */
const getSignedUntil = ({ aliases, validityEnd }: StoredCertificate): number =>
  (aliases ? aliases.signedUntil : validityEnd) ?? Infinity;

async function deleteScansWithoutTicket(
  db: ActorsDb,
  snapshot: Snapshot,
  campaign: string,
  before: number,
): Promise<void> {
  const obsolete: string[] = [];
  await processInSteps(await db.getAllKeysFromIndex('pointage', 'campaign', campaign), async (batch) => {
    const { store } = db.transaction('pointage');
    for (const record of await Promise.all(batch.map((event) => store.get(event)))) {
      if (!record || (record.received ?? record.time) >= before) continue;
      if (!(await findCertificate(db, snapshot, record.certificate_uuid))) obsolete.push(record.event_uuid);
    }
  });
  await deleteSettled(db, obsolete);
}

async function isInUse(db: ActorsDb, reader: StoredReader, now: number): Promise<boolean> {
  const { lastSync, certificatesAt = 0, refusal } = await loadCursor(db, reader.uuid);
  const lastUsed = Math.max(reader.openedAt + reader.clockOffset, lastSync ?? 0, certificatesAt);
  const endedAt =
    refusal?.code === 'reader_unknown' ? lastUsed : ((await findLinkEnd(db, reader)) ?? Infinity);
  return now < endedAt + endedReaderRetentionSeconds && now < lastUsed + unusedReaderRetentionSeconds;
}

async function listCampaignsWithScans(db: ActorsDb): Promise<string[]> {
  const campaigns: string[] = [];
  let cursor = await db.transaction('pointage').store.index('campaign').openKeyCursor(null, 'nextunique');
  while (cursor) {
    campaigns.push(cursor.key);
    cursor = await cursor.continue();
  }
  return campaigns;
}

async function deleteCampaign(db: ActorsDb, campaign: string): Promise<void> {
  await deleteSettled(db, await db.getAllKeysFromIndex('pointage', 'campaign', campaign));
  const certificates = await db.getAllKeysFromIndex('certificates', 'campaign', campaign);
  await processInSteps(certificates, async (batch) => {
    const tx = db.transaction('certificates', 'readwrite');
    await Promise.all([...batch.map((certificate) => tx.store.delete(certificate)), tx.done]);
  });
  await db.delete('meta', getCountersKey(campaign));
}

/** Deletes the given events, except those that still need an upload or a review. */
async function deleteSettled(db: ActorsDb, events: readonly string[]): Promise<void> {
  await processInSteps(events, async (batch) => {
    const tx = db.transaction('pointage', 'readwrite');
    for (const event of batch) {
      const record = await tx.store.get(event);
      if (record?.sent === 1 && !record.refusal && !isOpenQuestion(record)) await tx.store.delete(event);
    }
    await tx.done;
  });
}
