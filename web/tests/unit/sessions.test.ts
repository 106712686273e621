import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { fetchAndStoreReader } from '../../src/tallying/scanner/session/reader-configuration';
import {
  describeFullSession,
  describeNextVisit,
  explainRefusal,
} from '../../src/tallying/scanner/result/refusal-texts';
import { parseRules } from '../../src/tallying/admission/parsing';
import { findCurrentSession } from '../../src/tallying/admission/rules';
import { downloadSnapshot, needsSnapshot } from '../../src/tallying/snapshot/download';
import { syncCertificates, syncReader } from '../../src/tallying/sync/sync';
import { loadCursor, updateCursor } from '../../src/tallying/storage/cursors';
import { deletePastSessions } from '../../src/tallying/storage/retention';
import { recordWalkIn, uploadWalkIns } from '../../src/tallying/scans/walk-ins';
import { south } from '../kit/readers';
import { createScanner, type Scanner } from '../kit/scanner';

const day = 86_400;
const at = (date: string, time: string) => Date.parse(`2027-01-${date}T${time}+09:00`) / 1000;
const createSlot = (id: string, start: number, calledOff = false) => ({
  id,
  start,
  end: start + 1800,
  validityStart: start - 900,
  validityEnd: start + 2700,
  calledOff,
});

const first = createSlot('first', at('06', '14:00'));
const second = createSlot('second', at('06', '14:30'));
const calledOff = createSlot('off', at('06', '15:00'), true);
const nextWeek = createSlot('next', at('13', '14:00'));
const rules = parseRules({ timeZone: 'Asia/Tokyo', sessions: [first, second, calledOff, nextWeek] });

describe('wording', () => {
  const context = { rules, zone: 'main', now: at('06', '08:00') };

  it.each([
    ['For 14:30', 'early', second],
    ['For Wednesday 13 January', 'early', nextWeek],
    ['For Wednesday 27 January', 'early', createSlot('distant', at('27', '00:00'))],
    ['For Friday 1 January', 'expired', createSlot('past', at('01', '23:30'))],
    ['For Thursday 14 January', 'early', createSlot('next', at('14', '14:00'))],
    ['This session has been called off.', 'revoked', calledOff],
    ['Ticket revoked.', 'revoked', second],
  ] as const)('says "%s"', (expected, reason, slot) => {
    const ticket = { ...slot, sessionId: slot.id, revoked: false };
    expect(explainRefusal(reason, { ...context, ticket }).replace(',', '')).toBe(expected);
  });

  it.each([
    ['Monday 11 January', { policy: 'weekly', dayEnds: '22:00' }],
    ['Wednesday 13 January', { policy: 'weekly', weekStarts: 'wednesday' }],
    ['Monday 1 February', { policy: 'monthly' }],
  ])('allows the next visit from %s', (date, main) => {
    const text = describeNextVisit({
      ...context,
      rules: parseRules({ timeZone: 'Asia/Tokyo', zones: { main } }),
    });
    expect(text?.replace(',', '')).toBe(`Next visit: from ${date}.`);
  });
});

it.each([
  ['13:44', undefined],
  ['13:45', 'first'],
  ['14:29', 'first'],
  ['14:30', 'second'],
  ['15:00', undefined],
])('the current session at %s is %s', (time, id) =>
  expect(findCurrentSession(rules, at('06', time))?.id).toBe(id),
);

describe('a phone', () => {
  const now = Date.now() / 1000;
  const longAgo = now - 30 * day;
  const [past, movedBack, pass] = [crypto.randomUUID(), crypto.randomUUID(), crypto.randomUUID()];
  let scanner: Scanner;

  beforeEach(async () => {
    scanner = await createScanner();
    const sessions = [createSlot('running', now - 60)];
    scanner.session.reader = { ...scanner.session.reader, rules: parseRules({ sessions }) };
    const empty = scanner.door.createSnapshot().replace('{', `{"prunedBefore":${now - day},`);
    scanner.door.createSnapshot = () => empty;
    await downloadSnapshot(scanner.db, scanner.session.reader, () => {});
  });

  afterEach(() => vi.unstubAllGlobals());

  async function receive(...tickets: object[]) {
    const { db, door, session } = scanner;
    door.feed.push(
      ...tickets.map((ticket) => ({ version: 1, revision: 2, validityEnd: longAgo, ...ticket })),
    );
    await updateCursor(db, session.reader.uuid, { feedPosition: undefined });
    await syncCertificates(db, session.reader);
  }

  it('forgets a past ticket and its scans, except those that it may have to send', async () => {
    const { db, door, session } = scanner;
    await receive(
      { certificate: past, signedUntil: longAgo },
      { certificate: movedBack, signedUntil: now + day },
      { certificate: pass },
    );
    const event = crypto.randomUUID();
    door.receive(south, { certificate: past, event, type: 'seen', timestamp: longAgo, answer: 'admitted' });
    await syncReader(db, session.reader);
    const old = { ...(await db.get('pointage', event))!, received: longAgo };
    await db.put('pointage', old);
    await db.put('pointage', { ...old, event_uuid: 'of a pass', certificate_uuid: pass });
    await db.put('pointage', { ...old, event_uuid: 'recent', received: now - 3 * day });
    await db.put('pointage', { ...old, event_uuid: 'unsent', sent: 0 });

    await deletePastSessions(db, session.reader);

    expect(await db.getAllKeys('certificates')).toEqual([movedBack, pass].sort());
    expect(await db.getAllKeys('pointage')).toEqual(['of a pass', 'recent', 'unsent']);
  });

  it.each([
    ['a forgotten ticket moves to a later session', true, longAgo, now + day],
    ['a forgotten ticket leaves its session', true, longAgo, undefined],
    ['a forgotten ticket moves within the past', false, longAgo, longAgo + day],
    ['a new ticket moves', false, now, now + day],
  ])('needs a snapshot after %s: %s', async (_, expected, firstSignedUntil, signedUntil) => {
    const { reader } = scanner.session;
    await receive({ certificate: past, firstSignedUntil, signedUntil });
    expect(needsSnapshot(reader, await loadCursor(scanner.db, reader.uuid))).toBe(expected);
  });

  it('renews its snapshot daily only if the event has sessions', async () => {
    const later = { ...scanner.session.reader, clockOffset: 2 * day };
    const cursor = await loadCursor(scanner.db, later.uuid);
    expect(needsSnapshot(later, cursor)).toBe(true);
    expect(needsSnapshot({ ...later, rules: parseRules({}) }, cursor)).toBe(false);
  });

  it.each([true, false])('keeps its sessions if the API lists none but has some: %s', async (hasSessions) => {
    const { reader } = scanner.session;
    await scanner.db.put('readers', reader);
    const configuration = { reader: { uuid: reader.uuid }, campaign: {}, rules: { hasSessions } };
    vi.stubGlobal('fetch', () => Promise.resolve(Response.json(configuration)));

    await fetchAndStoreReader(reader.uuid);

    const stored = await scanner.db.get('readers', reader.uuid);
    expect(stored?.rules.sessions).toEqual(hasSessions ? reader.rules.sessions : undefined);
  });

  it('uploads a walk-in with the session of the visit', async () => {
    const { db, session } = scanner;
    const details = { certificate: past, firstName: 'Ada', surname: '', email: null, type: null };
    const send = vi.fn(fetch);
    vi.stubGlobal('fetch', send);

    const ticket = await recordWalkIn(db, session.reader, details);
    await uploadWalkIns(db, session.reader.uuid);

    expect(ticket).toMatchObject({ sessionId: 'running', validityEnd: now - 60 + 2700 });
    expect(send.mock.calls[0]?.[1]?.body).toContain('"sessionId":"running"');
  });

  it.each([
    ['leaves the session to the API after the last one that it knows', [-day], undefined],
    ['states that no session runs between two that it knows', [-day, day], null],
  ])('%s', async (_, starts, sessionId) => {
    const sessions = starts.map((start) => createSlot(`at ${start}`, now + start));
    const reader = { ...scanner.session.reader, rules: parseRules({ hasSessions: true, sessions }) };
    const details = { certificate: past, firstName: 'Ada', surname: '', email: null, type: null };

    await recordWalkIn(scanner.db, reader, details);

    expect((await scanner.db.getAll('walkIns')).map((walkIn) => walkIn.sessionId)).toEqual([sessionId]);
  });

  it('warns that a walk-in has overbooked the session', async () => {
    const details = { certificate: past, firstName: 'Ada', surname: '', email: null, type: null };
    const { db, session } = scanner;
    const data = {
      outcomes: { [past]: { outcome: 'issued' } },
      fullSession: { places: 20, taken: 21, awaited: 15 },
    };
    vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ err: 0, data })));
    await recordWalkIn(db, session.reader, details);

    const reply = await uploadWalkIns(db, session.reader.uuid);

    expect(reply.kind === 'ok' && reply.value && describeFullSession(reply.value)).toBe(
      'This session is full. Places taken: 21 of 20. 15 places are held for people who have not come.',
    );
  });
});
