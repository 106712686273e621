import type { UpgradeTransaction } from './step';

export function createStores({ db }: UpgradeTransaction): void {
  const events = db.createObjectStore('pointage', { keyPath: 'event_uuid' });
  events.createIndex('certificate_uuid', 'certificate_uuid');
  events.createIndex('event_uuid', 'event_uuid', { unique: true });
  events.createIndex('sent', 'sent');
  events.createIndex('reader', 'reader');
  events.createIndex('outbox', ['reader', 'sent']);
  events.createIndex('campaign', 'campaign');

  const certificates = db.createObjectStore('certificates', { keyPath: 'certificate' });
  certificates.createIndex('campaign', 'campaign');
  certificates.createIndex('code', 'code');

  db.createObjectStore('readers', { keyPath: 'uuid' });
  db.createObjectStore('cursors', { keyPath: 'reader' });
  db.createObjectStore('meta');
}
