import type { UpgradeTransaction } from './step';

export function indexPassages(tx: UpgradeTransaction): void {
  const events = tx.objectStore('pointage');
  events.createIndex('passages', ['certificate_uuid', 'zone', 'passage', 'time']);
  events.createIndex('related', 'related');
  events.createIndex('questions', ['reader', 'questionExpiresAt']);
  events.createIndex('discardAt', 'discardAt');
}
