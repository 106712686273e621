import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { parseEventReply } from '../../src/tallying/api/scan-format';
import { recordAnswer } from '../../src/tallying/scans/online-scan';
import { withdrawQuestion } from '../../src/tallying/scans/questions';
import { listReviewItems } from '../../src/tallying/scans/review';
import { recordLocalScan, recordResolve, recordUndo } from '../../src/tallying/scans/scans';
import { Snapshot } from '../../src/tallying/snapshot/snapshot';
import { openDatabase, type ActorsDb, type TallyRecord } from '../../src/tallying/storage/database';
import { listPending } from '../../src/tallying/sync/outbox';
import { recordReplies } from '../../src/tallying/sync/scan-log';
import { syncReader } from '../../src/tallying/sync/sync';
import { Door } from '../kit/door';
import { fakeNetwork } from '../kit/fake-fetch';
import { freshDatabase, north, scanOf, south, storedReader } from '../kit/readers';
import { addQuestion, loadPreview, receivePush } from '../kit/scans';

const reader = storedReader(north, 'Nord');
let db: ActorsDb;

beforeEach(async () => {
  await freshDatabase();
  db = await openDatabase();
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const admit = async () => (await recordLocalScan(db, reader, scanOf('a')))!;
const preview = async () => (await loadPreview(db, reader, scanOf('a'))).answer;
const review = async () => listReviewItems(reader, await db.getAll('pointage'));
const push = (...events: object[]) => receivePush(db, reader, { events });
const toRow = ({ event_uuid: event, type, time: timestamp }: TallyRecord) => ({
  event,
  certificate: 'a',
  type,
  timestamp,
  reader: north,
  reader_name: 'Nord',
});

describe('an offline admission whose ID is taken', () => {
  const refusal = { type: 'refused', reader: south, zone: 'vip', timestamp: 1 };

  it.each(['revoked', 'unknown', 'direction', 'admitted'])(
    'is uploaded again unchanged if the stored answer is %s',
    async (answer) => {
      const entry = await admit();
      const door = new Door();
      const type = answer === 'admitted' ? 'seen' : 'refused';
      door.log.push({ ...toRow(entry), ...refusal, type, answer });
      fakeNetwork(door);
      await syncReader(db, reader);
      expect(door.log.slice(1)).toMatchObject([
        { reader: north, type: 'seen', answer: 'admitted', zone: 'main', timestamp: entry.timestamp },
      ]);
      expect(await listPending(db, north)).toEqual([]);
      expect(await preview()).toBe('duplicate');
    },
  );

  it('is uploaded again only once if the reply describes no stored event', async () => {
    const idTaken = parseEventReply({ outcome: 'unknown' })!;
    const entry = await admit();
    await recordReplies(db, reader, [[entry.event_uuid, idTaken]]);
    const pending = await listPending(db, north);
    expect(pending).toMatchObject([{ decision: 'admitted', terms: entry.terms }]);
    expect(pending[0]!.event_uuid).not.toBe(entry.event_uuid);
    await recordReplies(db, reader, [[pending[0]!.event_uuid, idTaken]]);
    expect(await listPending(db, north)).toEqual([]);
    expect(await review()).toMatchObject([{ kind: 'refused-later', reason: 'unknown' }]);
  });

  it('is uploaded again if a phone with the same reader took the ID', async () => {
    await push({ ...toRow(await admit()), type: 'refused', answer: 'revoked' });
    expect(await listPending(db, north)).toMatchObject([{ decision: 'admitted' }]);
  });

  it('stays undone under its new ID', async () => {
    const entry = await admit();
    await recordUndo(db, reader, entry.event_uuid);
    await push({ ...toRow(entry), ...refusal, answer: 'revoked' });
    expect(await preview()).toBe('admitted');
  });
});

it.each(['unknown', 'foreign', 'direction'] as const)(
  'does not upload an admission again after the verdict %s',
  async (answer) => {
    const entry = await admit();
    await recordReplies(db, reader, [[entry.event_uuid, parseEventReply({ outcome: 'unknown', answer })!]]);
    await push({ ...toRow(entry), answer });
    expect(await listPending(db, north)).toEqual([]);
    expect(await review()).toMatchObject([{ kind: 'refused-later', reason: answer }]);
  },
);

describe('a question', () => {
  const close = ({ event_uuid: event }: TallyRecord) =>
    recordAnswer(db, reader, Snapshot.empty, { scan: scanOf('a'), event, reply: null });

  it('takes a refusal from its row if the reply was lost', async () => {
    const question = await addQuestion(db, reader, scanOf('a'));
    await push({ ...toRow(question), received: question.time + 8, answer: 'duplicate' });
    expect(await close(question)).toMatchObject({ kind: 'closed', record: { decision: 'duplicate' } });
  });

  it('is closed durably', async () => {
    const question = await addQuestion(db, reader, scanOf('a'));
    await push({ ...toRow(question), answer: 'duplicate' });
    const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction');
    expect(await close(question)).toMatchObject({ kind: 'closed' });
    expect(transaction.mock.calls).toEqual([
      [['pointage', 'certificates'], 'readwrite', { durability: 'strict' }],
    ]);
  });

  async function rejectWithdrawal(answer: string): Promise<TallyRecord> {
    const question = await addQuestion(db, reader, scanOf('a'));
    await withdrawQuestion(db, reader, question.event_uuid);
    const [undo] = await listPending(db, north);
    await push({ ...toRow(question), answer });
    expect(await review()).toEqual([]);
    await push({ ...toRow(undo!), outcome: 'unknown' });
    return question;
  }

  it.each(['resolved', 'voided'])('needs review after a rejected withdrawal until it is %s', async (end) => {
    const question = await rejectWithdrawal('admitted');
    const related = question.event_uuid;
    expect(await review()).toMatchObject([{ kind: 'not-withdrawn', record: { event_uuid: related } }]);
    if (end === 'resolved') await recordResolve(db, reader, question);
    else await push({ ...toRow(question), event: 'void', type: 'undo', related, reader: south, staff: true });
    expect(await review()).toEqual([]);
  });

  it('needs no review after a rejected withdrawal if the API refused it', async () => {
    await rejectWithdrawal('direction');
    expect(await review()).toEqual([]);
  });
});

describe('a check-in by staff', () => {
  it('counts once although the push and the sync give staff different reader IDs', async () => {
    const row = {
      event: 'e1',
      certificate: 'a',
      type: 'seen',
      timestamp: 1,
      answer: 'admitted',
      staff: true,
    };
    const door = new Door();
    door.log.push({ ...row, reader: crypto.randomUUID(), reader_name: '' });
    fakeNetwork(door);

    await push({ ...row, reader: '00000000-0000-0000-0000-000000000000' });
    await syncReader(db, reader);

    expect(await db.getAllKeys('pointage')).toEqual(['e1']);
    expect(await review()).toEqual([]);
  });
});
