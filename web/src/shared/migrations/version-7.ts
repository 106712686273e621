import type { UpgradeTransaction } from '../database-connection';

/** Adds the index of bookings. A database that the step to version 6 has recreated already has it. */
export function upgradeToVersion7(tx: UpgradeTransaction): void {
  const certificates = tx.objectStore('certificates');
  if (!certificates.indexNames.contains('booking')) certificates.createIndex('booking', 'aliases.booking');
}
