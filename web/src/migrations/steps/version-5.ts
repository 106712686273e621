import type { UpgradeTransaction } from './step';

/** Leads to the database of Actors 1.0. That release kept the values of earlier ones, so the next step converts them. */
export function addSnapshotsAndWalkIns(tx: UpgradeTransaction): void {
  tx.db.createObjectStore('snapshotHeaders');
  tx.db.createObjectStore('snapshotPages');
  tx.db.createObjectStore('walkIns', { keyPath: 'certificate' }).createIndex('reader', 'reader');
  tx.objectStore('certificates').createIndex('barcodes', 'aliases.barcodes', { multiEntry: true });

  const events = tx.objectStore('pointage');
  events.createIndex('occupancyChanges', 'occupancyChanges', { multiEntry: true });
  events.createIndex('review', ['reviewIn', 'time']);
  events.createIndex('recent', ['scannedBy', 'time']);
}
