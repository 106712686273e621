import type { UpgradeTransaction } from './step';

/** Leads to the database of Actors 0.0. */
export function indexSettledEvents(tx: UpgradeTransaction): void {
  tx.objectStore('pointage').createIndex('settled', ['sent', 'time']);
}
