/**
 * Version 1.0.0 stored hashes of email addresses and ticket numbers, from which those values can be guessed. They are
 * removed once from each device, also while it is offline.
 */
import type { ActorsDb } from '../database';
import { processInSteps, yieldToScans } from '../scan-priority';
import { loadSnapshot, rewritePages } from '../snapshot/storage';
import { readStoredCertificates } from './certificates';

const doneKey = 'lookups-removed';
const lookupTokens = /\t#[^\t\n]*/g;

export async function removeLookupHashes(db: ActorsDb): Promise<void> {
  if (await db.get('meta', doneKey)) return;
  for (const reader of await db.getAll('readers')) {
    for (const [number, { keys }] of (await loadSnapshot(db, reader)).pages.entries()) {
      if (!keys.includes('\t#')) continue;
      await yieldToScans();
      await rewritePages(db, reader.uuid, [number], (page) => ({
        ...page,
        keys: page.keys.replace(lookupTokens, ''),
      }));
    }
  }
  for await (const batch of readStoredCertificates(db)) {
    const affected = batch.filter(({ aliases }) => aliases && 'lookups' in aliases);
    await processInSteps(affected, async (certificates) => {
      const tx = db.transaction('certificates', 'readwrite');
      for (const { certificate } of certificates) {
        const stored = await tx.store.get(certificate);
        if (!stored?.aliases) continue;
        const { revision, barcodes, replacedBy } = stored.aliases;
        await tx.store.put({ ...stored, aliases: { revision, barcodes, replacedBy } });
      }
      await tx.done;
    });
  }
  await db.put('meta', true, doneKey);
}
