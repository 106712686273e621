import type { ReaderSessionView } from '../../src/tallying/scanner/evaluation/reader-session-view';
import { ScanEvaluator } from '../../src/tallying/scanner/evaluation/scan-evaluator';
import type { SigningKey } from '../../src/tallying/certificates/certificate';
import { openDatabase } from '../../src/tallying/storage/database';
import { sendQuestion, syncCertificates } from '../../src/tallying/sync/sync';
import { Door } from './door';
import { fakeNetwork } from './fake-fetch';
import { freshDatabase, north, south, storedReader } from './readers';

export const lookupKey = 'AAECAwQFBgcICQoLDA0ODw';

export type Scanner = Awaited<ReturnType<typeof createScanner>>;

/** Creates the north door's scanner, with an empty database and a fake API that also knows the south door. */
export async function createScanner(keys: readonly SigningKey[] = []) {
  await freshDatabase();
  const db = await openDatabase();
  const door = new Door();
  door.addReader(north, 'Nord', 'public-north');
  door.addReader(south, 'Sud');
  const session: { -readonly [Key in keyof ReaderSessionView]: ReaderSessionView[Key] } = {
    reader: { ...storedReader(north, 'Nord', keys), id: 'public-north', lookupKey },
    direction: 'entry',
    isApiDown: false,
    clockState: 'measured',
    isStorageFull: false,
    configuration: {
      refreshKeys: () => Promise.resolve(false),
      refreshRulesAndCertificates: async () =>
        void (await syncCertificates(db, session.reader, { isForScan: true })),
    },
    tickets: {
      findByQrCode: () => Promise.resolve(null),
      findByShortCode: () => Promise.resolve('not-found'),
      findByBarcode: () => Promise.resolve(session.isApiDown ? 'unsynced-barcode' : 'unknown-barcode'),
    },
    questions: {
      ask: async (question) => {
        if (session.isApiDown) return 'offline';
        const reply = await sendQuestion(db, session.reader, question, 60_000);
        return reply.kind === 'offline' ? 'offline' : 'asked';
      },
    },
  };
  return { db, door, network: fakeNetwork(door), session, evaluator: new ScanEvaluator(session) };
}
