import { serverNow } from './clock';
import type { ActorsDb, PeerScan, StoredReader } from './database';
import { postRelay } from './server';

const batchSize = 500;
const maxBatches = 400;
/** The staff may reopen a reader that has ended. */
const retrySeconds = { reader_ended: 600, unconfirmed: 20 } as Readonly<Record<string, number>>;

const dueOf = (reader: StoredReader) =>
  IDBKeyRange.bound([reader.campaign.slug, 0], [reader.campaign.slug, serverNow(reader)]);

async function listDue(db: ActorsDb, reader: StoredReader) {
  const own = (await db.get('meta', `identity-${reader.uuid}`)) as { phone?: string } | undefined;
  const due = await db.getAllKeysFromIndex('peerScans', 'due', dueOf(reader));
  return { all: due, own: due.filter(([phone]) => phone === own?.phone) };
}

/** Whether this phone carries scans of others that the server may lack. */
export async function hasScansToRelay(db: ActorsDb, reader: StoredReader): Promise<boolean> {
  const { all, own } = await listDue(db, reader);
  return all.length > own.length;
}

/** This phone's own scans that went by its outbox need no relay. */
export async function settleOwnScans(db: ActorsDb, reader: StoredReader): Promise<void> {
  const { own } = await listDue(db, reader);
  if (own.length === 0) return;
  const tx = db.transaction(['peerScans', 'pointage'], 'readwrite');
  const settle = async (key: [string, number]) => {
    const row = await tx.objectStore('peerScans').get(key);
    if (row && (await tx.objectStore('pointage').get(row.event))?.sent !== 0)
      await tx.objectStore('peerScans').put({ ...row, due: undefined });
  };
  await Promise.all([...own.map(settle), tx.done]);
}

/**
 * Hands in what phones scanned without the server and its log does not have, the oldest first. This phone's own go with them:
 * an exit here must not overtake the entry at another door. What fails is tried again by the next synchronisation.
 * True when the server took any.
 */
export async function relayScans(db: ActorsDb, reader: StoredReader): Promise<boolean> {
  let hasSent = false;
  for (let batch = 0; batch < maxBatches; batch++) {
    const rows = await db.getAllFromIndex('peerScans', 'due', dueOf(reader), batchSize);
    if (rows.length === 0) break;
    const tally = db.transaction('pointage').store;
    const records = await Promise.all(rows.map(({ event }) => tally.get(event)));
    const lacking = rows.filter(
      (_, index) => records[index]?.outcome === undefined || records[index].sent === 0,
    );
    const outcomes = await send(db, reader, lacking);
    if (!outcomes) break;
    hasSent ||= lacking.length > 0;
    const tx = db.transaction(['peerScans', 'pointage'], 'readwrite');
    const writes = rows.map(async (row) => {
      const outcome = outcomes[row.event] ?? '';
      const wait = retrySeconds[outcome];
      const due = wait === undefined ? undefined : serverNow(reader) + wait;
      await tx.objectStore('peerScans').put({ ...row, due });
      // what the server decided comes back by its log; what it does not take holds nothing up, and is not in its count
      const record =
        outcome === '' || outcome === 'reader_ended' ? await tx.objectStore('pointage').get(row.event) : null;
      if (record?.peerChange !== undefined)
        await tx.objectStore('pointage').put({ ...record, awaited: undefined, peerChange: undefined });
    });
    await Promise.all([...writes, tx.done]);
  }
  return hasSent;
}

async function send(db: ActorsDb, reader: StoredReader, rows: readonly PeerScan[]) {
  if (rows.length === 0) return {};
  const phones = await Promise.all(
    [...new Set(rows.map(({ phone }) => phone))].map((id) => db.get('phones', id)),
  );
  const passes = phones.flatMap((phone) => phone?.pass ?? []);
  const reply = await postRelay(
    reader.uuid,
    passes,
    rows.map(({ signed }) => signed),
  );
  return reply.kind === 'ok' ? reply.value : null;
}
