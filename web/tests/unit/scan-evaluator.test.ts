import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { parseRules } from '../../src/tallying/admission/parsing';
import { yieldThread, yieldToScans } from '../../src/tallying/common/scan-priority';
import { ScanEvaluator } from '../../src/tallying/scanner/evaluation/scan-evaluator';
import { ScanQueue } from '../../src/tallying/scanner/evaluation/scan-queue';
import { createOverrideAttempt, type ScanResult } from '../../src/tallying/scanner/evaluation/scan-result';
import { questionLifetimeSeconds } from '../../src/tallying/scans/questions';
import { Snapshot } from '../../src/tallying/snapshot/snapshot';
import { hasOutdatedData, rememberCertificate } from '../../src/tallying/storage/certificates';
import type { ActorsDb } from '../../src/tallying/storage/database';
import { countPending } from '../../src/tallying/sync/outbox';
import { syncCertificates, syncReader } from '../../src/tallying/sync/sync';
import type { Door } from '../kit/door';
import type { FakeNetwork } from '../kit/fake-fetch';
import { Issuer } from '../kit/issuer';
import { north, record, scanOf, south } from '../kit/readers';
import { createScanner, type Scanner } from '../kit/scanner';
import { askOverHub, receivePush } from '../kit/scans';

const certificate = '33333333-3333-4333-8333-333333333333';
let issuer: Issuer;
let code: string;
let db: ActorsDb;
let door: Door;
let network: FakeNetwork;
let session: Scanner['session'];
let evaluator: ScanEvaluator;

beforeAll(async () => {
  issuer = await Issuer.create();
  code = await issuer.sign({ certificate, issuedAt: 100, data: { name: 'Jeanne' } });
});

beforeEach(async () => {
  ({ db, door, network, session, evaluator } = await createScanner([issuer.jwk]));
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const scan = (text = code) => evaluator.evaluateCode(text);
const sync = () => syncReader(db, session.reader);
const passTime = (seconds: number) => vi.setSystemTime(Date.now() + seconds * 1000);
const listLog = () => door.log.map(({ type, answer }) => answer ?? type);

function setMainZone(main: object): void {
  door.rules = parseRules({ zones: { main } });
  session.reader = { ...session.reader, rules: door.rules };
}

/** Scans a ticket whose question reaches the API, but whose reply times out. */
async function scanWithLostReply(): Promise<ScanResult> {
  const { ask } = session.questions;
  session.questions.ask = async (question) => {
    network.fault = 'answer-lost';
    await ask(question);
    network.fault = null;
    return 'asked';
  };
  return scan().finally(() => (session.questions.ask = ask));
}

const askAtAnotherDoor = () =>
  door.receive(south, { certificate, event: crypto.randomUUID(), type: 'seen', timestamp: 0, answer: 'ask' });

const useHub = () => void (session.questions.ask = (question) => askOverHub(door, question));

describe('a scan over the hub', () => {
  beforeEach(useHub);

  it('writes twice, both times durably', async () => {
    door.tickets.set(certificate, { version: 100, revision: 2 });
    const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction');
    await scan();
    const writes = transaction.mock.calls.filter(([, mode]) => mode === 'readwrite');
    transaction.mockRestore();
    expect(writes.map(([, , options]) => options?.durability)).toEqual(['strict', 'strict']);
    expect(await db.getAll('pointage')).toMatchObject([
      { decision: 'admitted', sent: 1, questionExpiresAt: undefined, unshared: north },
    ]);
    expect(await db.get('certificates', certificate)).toMatchObject({
      revision: 2,
      data: { name: 'Jeanne' },
    });
  });

  it('is repeated with the same ID if the API could not confirm it', async () => {
    door.undecided = true;
    const unconfirmed = await scan();
    door.undecided = false;
    expect(await scan()).toMatchObject({ tone: 'admitted' });
    expect(unconfirmed).toMatchObject({ tone: 'unconfirmed', event: door.log[0]!.event });
  });

  it('is asked anew if a sync withdrew it before the reply was stored', async () => {
    session.questions.ask = async (question) => {
      useHub();
      const reply = await askOverHub(door, question);
      passTime(questionLifetimeSeconds + 1);
      await sync();
      return reply;
    };
    expect(await scan()).toMatchObject({ tone: 'admitted' });
    expect(listLog().sort()).toEqual(['admitted', 'admitted', 'unconfirmed', 'undo']);
  });

  it('is admitted once if another tab repeats its question', async () => {
    session.questions.ask = async (question) => {
      useHub();
      expect(await new ScanEvaluator(session).evaluateCode(code)).toMatchObject({ tone: 'admitted' });
      return askOverHub(door, question);
    };
    expect(await scan()).toMatchObject({ tone: 'duplicate' });
  });
});

describe.each(['hub', 'HTTP'])('an online scan (%s)', (route) => {
  beforeEach(() => {
    if (route === 'hub') useHub();
  });

  it('is answered by the API, duplicates included', async () => {
    expect(await scan()).toMatchObject({ tone: 'admitted', local: false });
    expect(await scan()).toMatchObject({ tone: 'duplicate', first: { mine: true, pending: false } });
    expect(listLog()).toEqual(['admitted', 'duplicate']);
  });

  it('is stored before it is sent', async () => {
    let pending = -1;
    session.questions.ask = async () => {
      pending = await countPending(db, north);
      return 'asked';
    };
    await scan();
    expect(pending).toBe(1);
  });

  it("names another reader's entry", async () => {
    askAtAnotherDoor();
    if (route === 'hub') await receivePush(db, session.reader, { events: door.log });
    expect(await scan()).toMatchObject({ tone: 'duplicate', first: { readerName: 'Sud', mine: false } });
  });

  it('admits a ticket that was extended after its code was printed', async () => {
    door.tickets.set(certificate, { version: 100, revision: 2, validityEnd: null });
    const result = await scan(await issuer.sign({ certificate, issuedAt: 100, expires: 200 }));
    expect(result).toMatchObject({ tone: 'admitted', certificate: { validityEnd: null } });
  });

  it.each([
    ['revoked', { revoked: true }],
    ['blocked', { blocked: true }],
    ['expired', { validityEnd: 200 }],
  ])('is refused if the API knows that the ticket is %s', async (reason, change) => {
    door.tickets.set(certificate, { version: 100, revision: 2, ...change });
    expect(await scan()).toMatchObject({ tone: 'refused', reason, certificate: change });
  });

  it('does not admit a ticket whose entry only a linked phone knows', async () => {
    const entry = {
      certificate_uuid: certificate,
      reader: south,
      own: false,
      sent: 1,
      awaited: true,
    } as const;
    await db.put('pointage', record(entry));
    expect(await scan()).toMatchObject({ tone: 'duplicate' });
    await sync();
    expect(listLog()).toEqual(['duplicate']);
  });

  it('counts the entries of a limited pass', async () => {
    setMainZone({ policy: 'limited', max: 2 });
    await sync();
    await syncCertificates(db, session.reader);
    expect(await scan()).toMatchObject({ usage: { used: 1, max: 2 } });
    session.isApiDown = true;
    passTime(61);
    expect(await scan()).toMatchObject({ usage: { used: 2, max: 2 } });
    expect(await scan()).toMatchObject({ tone: 'duplicate' });
  });
});

describe('a card', () => {
  it.each([false, true])(
    'asks before it uses a second entry in a minute (offline: %s)',
    async (isOffline) => {
      setMainZone({ policy: 'limited', max: 5 });
      session.isApiDown = isOffline;
      await scan();
      const { tone, attempt } = await scan();
      expect(tone).toBe('repeat');
      await evaluator.evaluateAttempt({ ...attempt!, isRepeatConfirmed: true });
      expect(await scan()).toMatchObject({ tone: 'repeat' });
      await sync();
      expect(listLog()).toEqual(['admitted', 'admitted']);
    },
  );

  it('keeps its balance and its old code offline, after many top-ups and a renewal', async () => {
    setMainZone({ policy: 'limited', max: 2 });
    const terms = { policy: 'limited', max: 70, dayEnd: 100, until: null, objection: null } as const;
    for (let time = 0; time < 70; time++)
      await db.add('pointage', record({ certificate_uuid: certificate, time, terms }));
    door.feed.push({ certificate, version: 300, revision: 9, validityEnd: null, extraEntries: 69 });
    await sync();
    await syncCertificates(db, session.reader);
    session.isApiDown = true;

    const expired = await issuer.sign({ certificate, issuedAt: 100, expires: 200 });
    expect(await scan(expired)).toMatchObject({ tone: 'admitted', usage: { used: 71, max: 71 } });
    expect(await scan(expired)).toMatchObject({ tone: 'duplicate' });
  });
});

describe('the old code of a ticket that has moved with its event', () => {
  it.each([
    { printed: -1, moved: 0, result: { tone: 'admitted' } },
    { printed: 1, moved: 0, result: { tone: 'admitted' } },
    { printed: 0, moved: 1, result: { tone: 'refused', reason: 'early' } },
    { printed: 0, moved: -1, result: { tone: 'refused', reason: 'expired' } },
  ])('has the new dates offline (day $printed to day $moved)', async ({ printed, moved, result }) => {
    const startOf = (day: number) => Math.floor(Date.now() / 1000) + (day - 0.5) * 86_400;
    const validity = { validityStart: startOf(moved), validityEnd: startOf(moved + 1) };
    door.feed.push({ certificate, version: 300, revision: 2, ...validity });
    await sync();
    await syncCertificates(db, session.reader);
    session.isApiDown = true;

    const claims = { certificate, issuedAt: 100, notBefore: startOf(printed), expires: startOf(printed + 1) };
    expect(await scan(await issuer.sign(claims))).toMatchObject(result);
  });
});

describe('an offline scan', () => {
  beforeEach(() => void (session.isApiDown = true));

  it('is answered by the phone, which uploads its refusals too', async () => {
    expect(await scan()).toMatchObject({ tone: 'admitted', local: true });
    expect(await scan()).toMatchObject({ tone: 'duplicate', first: { mine: true, pending: true } });
    setMainZone({ types: ['vip'] });
    expect(await scan()).toMatchObject({ reason: 'wrong-type' });
    expect(await scan(await (await Issuer.create()).sign({}))).toMatchObject({ reason: 'foreign' });
    expect(await scan('hello')).toMatchObject({ reason: 'malformed' });
    await sync();
    expect(listLog().sort()).toEqual(['admitted', 'duplicate', 'foreign', 'wrong-type']);
    expect(network.posts[0]!.events).toContainEqual(
      expect.objectContaining({ type: 'refused', answer: 'wrong-type' }),
    );
  });

  it('is checked against the API clock', async () => {
    session.reader = { ...session.reader, clockOffset: 3600 };
    const expires = Math.floor(Date.now() / 1000) + 60;
    expect(await scan(await issuer.sign({ expires }))).toMatchObject({ reason: 'expired' });
  });

  it('marks an older code and shows the newest data', async () => {
    await scan(await issuer.sign({ certificate, issuedAt: 200, data: { name: 'Jeanne D.' } }));
    expect(await scan()).toMatchObject({ outdated: true, certificate: { data: { name: 'Jeanne D.' } } });
  });

  describe('of a ticket that was corrected since', () => {
    const data = { name: 'Jeanne Dupont', table: '4' };
    const corrected = {
      ...scanOf(certificate).certificate,
      version: 200,
      revision: 2,
      data,
      dataVersion: 200,
    };

    beforeEach(() => door.tickets.set(certificate, { version: 200, revision: 2 }));

    it('gets the latest data after the result, and keeps it for offline scans', async () => {
      const lookUp = vi.fn(() => Promise.resolve(corrected));
      session.tickets.findByQrCode = lookUp;
      session.isApiDown = false;
      const result = await scan();
      expect([result.tone, hasOutdatedData(result.certificate!)]).toEqual(['admitted', true]);

      expect(await evaluator.downloadName(result)).toMatchObject({ data });
      session.isApiDown = true;
      const again = await scan();
      await evaluator.downloadName(again);

      expect(again).toMatchObject({ outdated: true, certificate: { data } });
      expect(hasOutdatedData(again.certificate!)).toBe(false);
      expect(lookUp).toHaveBeenCalledExactlyOnceWith(code);
    });

    it('is known to be out of date offline if the feed has the change, but no names', async () => {
      door.feed.push({ certificate, version: 200, revision: 2 });
      await syncCertificates(db, session.reader);
      session.isApiDown = true;

      const result = await scan();

      expect(await evaluator.downloadName(result)).toBeNull();
      expect(hasOutdatedData(result.certificate!)).toBe(true);
    });

    it('needs no lookup if it is the new code', async () => {
      session.tickets.findByQrCode = vi.fn();

      await evaluator.downloadName(await scan(await issuer.sign({ certificate, issuedAt: 200, data })));

      expect(session.tickets.findByQrCode).not.toHaveBeenCalled();
    });
  });

  it('is not accepted if it cannot be stored', async () => {
    evaluator = new ScanEvaluator(session, () => Promise.reject(new Error('disk full')));
    expect(await scan()).toMatchObject({ tone: 'unchecked', reason: 'not-saved' });
  });
});

describe.each([false, true])('an exit (offline: %s)', (isOffline) => {
  it('is allowed with a revoked ticket, and warns if the attendee is not inside', async () => {
    session.isApiDown = isOffline;
    await scan();
    await rememberCertificate(db, Snapshot.empty, { ...scanOf(certificate).certificate, revoked: true });
    session.direction = 'exit';
    expect(await scan()).toMatchObject({ tone: 'left', local: isOffline });
    expect(await scan()).toMatchObject({ tone: 'refused', reason: 'absent' });
  });
});

describe('an unconfirmed scan', () => {
  it('is repeated with the same ID', async () => {
    expect(await scanWithLostReply()).toMatchObject({ tone: 'unconfirmed', unconfirmedScanAt: null });
    expect(await scan()).toMatchObject({ tone: 'admitted', unconfirmedScanAt: expect.any(Number) as number });
    expect(listLog()).toEqual(['admitted']);
    expect(await scan()).toMatchObject({ tone: 'duplicate' });
  });

  it('shows the answer that a sync has received', async () => {
    door.undecided = true;
    expect(await scan()).toMatchObject({ tone: 'unconfirmed' });
    door.undecided = false;
    await sync();
    network.fault = 'offline';
    expect(await scan()).toMatchObject({ tone: 'admitted', local: false });
  });

  it('is undone and replaced by a new event if the phone answers by itself', async () => {
    network.fault = 'answer-lost';
    expect(await scan()).toMatchObject({ tone: 'admitted', local: true });
    network.fault = null;
    await sync();
    expect(listLog().sort()).toEqual(['admitted', 'admitted', 'undo']);
    expect(door.log.find(({ type }) => type === 'undo')).toMatchObject({ related: door.log[0]!.event });
    expect(await scan()).toMatchObject({ tone: 'duplicate' });
  });

  it.each([false, true])(
    'leaves the ticket unused if it is abandoned (synced before: %s)',
    async (wasSynced) => {
      await scanWithLostReply();
      if (wasSynced) expect(await sync()).toMatchObject({ unconfirmedCount: 1 });
      passTime(questionLifetimeSeconds);
      expect(await sync()).toMatchObject({ unconfirmedCount: 0 });
      expect(listLog().sort()).toEqual(['admitted', 'unconfirmed', 'undo']);
      expect(askAtAnotherDoor()).toMatchObject({ answer: 'admitted' });
    },
  );

  it('is never sent after it has expired', async () => {
    network.fault = { status: 503 };
    await scan();
    network.fault = null;
    passTime(3600);
    await sync();
    expect(listLog().sort()).toEqual(['unconfirmed', 'undo']);
  });

  it('does not refuse the visitor who comes back before the undo was sent', async () => {
    await scanWithLostReply();
    passTime(3600);
    expect(await scan()).toMatchObject({ tone: 'admitted', unconfirmedScanAt: null });
  });

  it('still checks the attendee out if it was an exit', async () => {
    await scan();
    passTime(1);
    session.direction = 'exit';
    network.fault = { status: 503 };
    expect(await scan()).toMatchObject({ tone: 'unconfirmed' });
    network.fault = null;
    passTime(3600);
    await sync();
    expect(askAtAnotherDoor()).toMatchObject({ answer: 'admitted' });
  });
});

describe.each([false, true])('an override (offline: %s)', (isOffline) => {
  it('is not offered for an erased ticket', async () => {
    session.isApiDown = isOffline;
    const { attempt, certificate } = await scan();
    const refused = {
      tone: 'refused',
      reason: 'revoked',
      attempt: attempt!,
      certificate: certificate!,
    } as const;
    const erased: ScanResult = { ...refused, certificate: { ...refused.certificate, erased: true } };
    const supervisor = { ...session.reader, supervisor: true };

    expect(createOverrideAttempt(refused, supervisor)).not.toBeNull();
    expect(createOverrideAttempt(erased, supervisor)).toBeNull();
  });

  it('waives one refusal after another, for a supervisor only', async () => {
    session.isApiDown = isOffline;
    await scan();
    setMainZone({ types: ['vip'] });
    let result = await scan();
    expect(createOverrideAttempt(result, session.reader)).toBeNull();

    session.reader = { ...session.reader, supervisor: true };
    result = await evaluator.evaluateAttempt(createOverrideAttempt(result, session.reader)!);
    expect(result).toMatchObject({ tone: 'duplicate' });
    result = await evaluator.evaluateAttempt(createOverrideAttempt(result, session.reader)!);
    expect(result).toMatchObject({ tone: 'admitted', local: isOffline });
    await sync();
    expect(door.log).toContainEqual(
      expect.objectContaining({ answer: 'admitted', override: ['wrong-type', 'duplicate'] }),
    );
  });
});

describe.each(['on the phone', 'on an offline phone', 'only to the API', 'only to the hub'])(
  'a note that is known %s',
  (where) => {
    const note = 'Check the student card';

    beforeEach(async () => {
      door.tickets.set(certificate, { version: 100, revision: 2, note });
      if (where === 'only to the hub') useHub();
      else if (where !== 'only to the API')
        await rememberCertificate(db, Snapshot.empty, {
          ...scanOf(certificate).certificate,
          revision: 2,
          note,
        });
      session.isApiDown = where === 'on an offline phone';
    });

    it('must be confirmed before the entry, which a second scan does not do', async () => {
      expect(await scan()).toMatchObject({ tone: 'note', certificate: { note } });
      const { tone, attempt } = await scan();
      expect(tone).toBe('note');
      expect(await evaluator.evaluateAttempt({ ...attempt!, confirmedNote: note })).toMatchObject({
        tone: 'admitted',
      });
      await sync();
      expect(listLog()).toEqual(['admitted']);
    });

    it('leaves the ticket unused if the visitor is turned away', async () => {
      const { attempt } = await scan();
      const result = await evaluator.evaluateAttempt({ ...attempt!, isDeclined: true });
      expect(result).toMatchObject({ reason: 'declined' });
      expect(createOverrideAttempt(result, { ...session.reader, supervisor: true })).toBeNull();
      await sync();
      expect(listLog()).toContain('declined');
      expect(askAtAnotherDoor()).toMatchObject({ answer: 'admitted' });
    });
  },
);

describe.each(['on the phone', 'on an offline phone', 'only to the API', 'only to the hub'])(
  'a note at check-out that is known %s',
  (where) => {
    const note = 'Only the mother may collect';

    beforeEach(async () => {
      await scan();
      door.tickets.set(certificate, { version: 100, revision: 2, note });
      if (where === 'only to the hub') useHub();
      else if (where !== 'only to the API')
        await rememberCertificate(db, Snapshot.empty, {
          ...scanOf(certificate).certificate,
          revision: 2,
          note,
        });
      session.isApiDown = where === 'on an offline phone';
      session.direction = 'exit';
    });

    it('must be confirmed before the exit', async () => {
      const { tone, attempt } = await scan();
      expect(tone).toBe('note');
      expect(await evaluator.evaluateAttempt({ ...attempt!, confirmedNote: note })).toMatchObject({
        tone: 'left',
      });
      await sync();
      expect(listLog()).toEqual(['admitted', 'left']);
    });

    it('leaves the attendee inside if the operator declines', async () => {
      const { attempt } = await scan();
      await evaluator.evaluateAttempt({ ...attempt!, isDeclined: true });
      await sync();
      expect(askAtAnotherDoor()).toMatchObject({ answer: 'duplicate' });
    });

    it('leaves the attendee inside if the page is closed without a choice', async () => {
      await scan();
      passTime(questionLifetimeSeconds + 1);
      await sync();
      expect(askAtAnotherDoor()).toMatchObject({ answer: 'duplicate' });
    });
  },
);

it('a note is not skipped if the admission arrives in a push', async () => {
  door.tickets.set(certificate, { version: 100, revision: 2, note: 'Check ID' });
  await scanWithLostReply();
  await receivePush(db, session.reader, { events: door.log });
  expect(await scan()).toMatchObject({ tone: 'note' });
});

describe('a reader that only verifies', () => {
  it('downloads the changes before it refuses, and records nothing', async () => {
    session.reader = { ...session.reader, tally: false };
    const expired = await issuer.sign({ certificate, issuedAt: 100, expires: 200 });
    network.fault = 'offline';
    expect(await scan(expired)).toMatchObject({ reason: 'expired' });
    network.fault = null;
    door.feed.push({ certificate, version: 100, revision: 2, validityEnd: null });
    expect(await scan(expired)).toMatchObject({ tone: 'valid' });
    expect(await db.count('pointage')).toBe(0);
  });
});

describe('ScanQueue', () => {
  function createQueue(isKioskMode = false) {
    vi.stubGlobal('self', { setInterval: () => 0, setTimeout, clearTimeout });
    const view = {
      result: null as ScanResult | null,
      isKioskMode,
      show: (result: ScanResult) => void (view.result = result),
      dismiss: () => void (view.result = null),
      keepShowing: () => {},
      waitingCounts: [] as number[],
      showWaitingCount: (count: number) => void view.waitingCounts.push(count),
      waitUntilPainted: () => Promise.resolve(),
      waitUntilReplaceable: () => Promise.resolve(),
    };
    const shown: string[] = [];
    const queueSession = {
      evaluator,
      reader: session.reader,
      now: 0,
      correctForClockJump: () => Promise.resolve(),
    };
    const queue = new ScanQueue(
      queueSession,
      view,
      () => {},
      ({ tone }) => shown.push(tone),
    );
    const waitForResults = (count: number) => vi.waitUntil(() => shown.length >= count, { timeout: 30_000 });
    return { queue, view, shown, waitForResults };
  }

  it('records one refusal for a code that is held up', async () => {
    const { queue, shown, waitForResults } = createQueue();
    for (const text of [code, code, code, code, code, 'hello']) queue.enqueueCode(text);
    await waitForResults(3);
    expect(shown).toEqual(['admitted', 'duplicate', 'refused']);
    expect(listLog()).toEqual(['admitted', 'duplicate']);
  });

  it('removes a result while the next scan waits for its answer', async () => {
    const { queue, view, shown, waitForResults } = createQueue();
    queue.enqueueCode(code);
    await waitForResults(1);
    const { ask } = session.questions;
    session.questions.ask = async (question) => {
      await vi.waitUntil(() => view.result === null, { timeout: 30_000 });
      return ask(question);
    };
    queue.enqueueCode(await issuer.sign({ certificate: crypto.randomUUID() }));
    await waitForResults(2);
    expect(shown).toEqual(['admitted', 'admitted']);
  });

  it('holds background work back until the result is painted', async () => {
    const { queue, view } = createQueue();
    const paint = await new Promise<() => void>((onWaiting) => {
      view.waitUntilPainted = () => new Promise((resolve) => onWaiting(resolve));
      queue.enqueueCode(code);
    });
    const work = vi.fn();
    const background = yieldToScans().then(work);
    await yieldThread();
    expect(work).not.toHaveBeenCalled();
    paint();
    await background;
  });

  it('reports how many scans came after the displayed one', async () => {
    const { queue, view, waitForResults } = createQueue();
    for (const text of [code, 'hello', 'other']) queue.enqueueCode(text);
    await waitForResults(3);
    expect(view.waitingCounts).toEqual([1, 2, 3, 2, 1, 0]);
  });

  it('drops no tick of the attendance list, however many are waiting', async () => {
    const { queue, shown } = createQueue();
    for (let count = 0; count < 12; count++)
      queue.enqueueTick(scanOf(crypto.randomUUID()).certificate, 'entry');
    await queue.finished;
    expect(shown).toHaveLength(12);
  });

  it('turns a ticket with a note away in kiosk mode', async () => {
    door.tickets.set(certificate, { version: 100, revision: 2, note: 'Check ID' });
    const { queue, shown, waitForResults } = createQueue(true);
    queue.enqueueCode(code);
    await waitForResults(1);
    await sync();
    expect(shown).toEqual(['refused']);
    expect(askAtAnotherDoor()).toMatchObject({ answer: 'admitted' });
  });
});
