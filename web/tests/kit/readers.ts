import { defaultRules } from '../../src/tallying/admission/rules';
import type { SigningKey } from '../../src/tallying/certificates/certificate';
import {
  closeDatabase,
  databaseName,
  type Direction,
  type StoredReader,
  type TallyRecord,
} from '../../src/tallying/storage/database';
import { withIndexKeys } from '../../src/tallying/scans/records';
import type { Scan } from '../../src/tallying/scans/scans';
import { snapshotKind } from './snapshot';

export const north = '11111111-1111-4111-8111-111111111111';
export const south = '22222222-2222-4222-8222-222222222222';

export function storedReader(uuid: string, name: string, keys: readonly SigningKey[] = []): StoredReader {
  return {
    uuid,
    id: uuid,
    name,
    tally: true,
    direction: 'entry',
    zone: 'main',
    supervisor: false,
    rules: defaultRules,
    holdsNames: false,
    walkIns: false,
    printsBadges: false,
    sendsTickets: false,
    barcodes: null,
    snapshotKind,
    dataGeneration: 0,
    readableMetadata: [],
    validityStart: null,
    validityEnd: null,
    campaign: { slug: 'fete', name: 'Fête' },
    keys,
    clockOffset: 0,
    openedAt: 0,
    configuredAt: 0,
  };
}

let last = 0;

/** Creates an admitted entry, unless `change` says otherwise. */
export function record(change: Partial<TallyRecord> = {}): TallyRecord {
  const decisions = { seen: 'admitted', exit: 'left', refused: 'duplicate' } as const;
  return withIndexKeys({
    event_uuid: `00000000-0000-4000-8000-${String(++last).padStart(12, '0')}`,
    certificate_uuid: 'certificate',
    sent: 0,
    timestamp: 1000,
    time: 1000,
    reader: north,
    reader_name: 'Nord',
    campaign: 'fete',
    type: 'seen',
    own: true,
    zone: 'main',
    decision: decisions[(change.type ?? 'seen') as keyof typeof decisions],
    ...change,
  });
}

/** Creates the scan of a valid ticket that has no type. */
export function scanOf(certificate: string, direction: Direction = 'entry'): Scan {
  const ticket = { revoked: false, validityStart: null, validityEnd: null };
  return {
    certificate: { ...ticket, certificate, campaign: 'fete', version: 1, data: null, dataVersion: 0 },
    direction,
    override: [],
  };
}

export async function freshDatabase(): Promise<void> {
  await closeDatabase();
  await new Promise((resolve, reject) => {
    const request = indexedDB.deleteDatabase(databaseName);
    request.onsuccess = resolve;
    request.onerror = reject;
  });
}
