import type { UpgradeTransaction } from './step';

/** Leads to the database of Actors 2.0 to 2.3. */
export function indexBookings(tx: UpgradeTransaction): void {
  tx.objectStore('certificates').createIndex('booking', 'aliases.booking');
}
