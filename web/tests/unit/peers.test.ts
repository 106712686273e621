import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { overridableRefusals } from '../../src/tallying/admission/answers';
import { parseRules } from '../../src/tallying/admission/parsing';
import { runWithPriority } from '../../src/tallying/common/scan-priority';
import { listDoors } from '../../src/tallying/peers/doors';
import type { Gossip } from '../../src/tallying/peers/gossip';
import {
  buildSdpAnswer,
  extractLinkCode,
  formatLinkCode,
  formatPairingCode,
  mayShareNetwork,
  decidePairingAction,
  parseLinkCode,
  type LinkCode,
} from '../../src/tallying/peers/link-code';
import { hasScansToRelay, relayScans } from '../../src/tallying/peers/relay';
import { listReviewItems } from '../../src/tallying/scans/review';
import { recordLocalScan, recordRefusal, recordUndo } from '../../src/tallying/scans/scans';
import { loadOccupancy } from '../../src/tallying/storage/counters';
import { listPending } from '../../src/tallying/sync/outbox';
import { syncReader } from '../../src/tallying/sync/sync';
import { PassOffice, passSeconds, TestPhone, until } from '../kit/phones';
import { scanOf } from '../kit/readers';
import { addQuestion, loadPreview, receivePush } from '../kit/scans';

vi.setConfig({ testTimeout: 120_000 });

let office: PassOffice;
let a: TestPhone, b: TestPhone, c: TestPhone;

beforeEach(async () => {
  office = new PassOffice();
  a = await TestPhone.open('A', office);
  b = await TestPhone.open('B', office);
  c = await TestPhone.open('C', office);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const passTime = (seconds: number) => vi.setSystemTime(Date.now() + seconds * 1000);
const hears = (phone: TestPhone, names: string) =>
  until(async () => (await phone.heard()).join('') === names);
const logOf = async (phone: TestPhone, at: TestPhone) =>
  (await at.ledger.acceptPass(phone.ledger.ownLog!.signedPass))!;
const scansOf = async ({ ledger }: TestPhone) =>
  (await ledger.readScans(ledger.ownLog!, 0, 1_000)).map(({ signed }) => signed);
const verdict = async (phone: TestPhone, certificate: string) =>
  (await loadPreview(phone.db, phone.reader, scanOf(certificate))).answer;
const countInside = async ({ db, reader, now }: TestPhone) => (await loadOccupancy(db, reader, now)).inside;
const review = async ({ db, reader }: TestPhone) => listReviewItems(reader, await db.getAll('pointage'));

const wrongDirection = { type: 'refused', answer: 'direction' };

const scanBy = (signer: TestPhone, change: object = {}) =>
  signer.ledger.sign('scan', {
    phone: signer.id,
    number: 1,
    after: 0,
    event: crypto.randomUUID(),
    certificate: crypto.randomUUID(),
    timestamp: signer.now,
    type: 'seen',
    answer: 'admitted',
    zone: signer.reader.zone,
    offline: true,
    ...change,
  });

describe('gossip', () => {
  it('catches up in several batches and continues the sequence after a restart', async () => {
    for (let count = 0; count < 205; count++) await a.scan();
    await a.link(b);
    await hears(b, 'A'.repeat(205));
    await Promise.all([a.restart(), b.restart()]);
    await a.scan();
    await a.link(b);
    await hears(b, 'A'.repeat(206));
    expect(JSON.parse(a.sentMessages.at(-1)!)).toMatchObject({ first: 206, scans: [{}] });
  });

  it('counts each scan once in a ring and keeps all links working', async () => {
    const d = await TestPhone.open('D', office);
    for (const [one, other] of [
      [a, b],
      [a, c],
      [b, c],
      [c, d],
    ] as const)
      await one.link(other);
    await a.scan();
    await hears(d, 'A');
    await until(
      () => [...b.sentMessages, ...c.sentMessages].filter((text) => text.includes('"got"')).length >= 3,
    );
    // Without its own link to A, C depends on B.
    a.gossips.pop();
    await a.scan();
    await hears(d, 'AA');
    expect(await countInside(c)).toBe(2);
  });

  it('decides by itself only while the API lacks an entry that a linked phone reported', async () => {
    const { event_uuid: event, certificate_uuid: certificate, time: timestamp } = await a.scan();
    await a.link(b);
    await hears(b, 'A');
    const preview = () => loadPreview(b.db, b.reader, scanOf(certificate));
    expect(await preview()).toEqual({ answer: 'duplicate', dependsOnPeers: true });
    await receivePush(b.db, b.reader, {
      events: [{ event, certificate, timestamp, reader: a.reader.id, answer: 'admitted' }],
    });
    expect(await preview()).toEqual({ answer: 'duplicate', dependsOnPeers: false });
  });

  it('shares no holder data, reader keys, refusals or open questions', async () => {
    const certificate = crypto.randomUUID();
    await a.db.put('certificates', { certificate, data: { name: 'Ada' } } as never);
    await recordRefusal(a.db, a.reader, crypto.randomUUID(), 'expired');
    await addQuestion(a.db, a.reader, scanOf(crypto.randomUUID()));
    await a.scan(certificate);
    await a.link(b);
    await hears(b, 'A');
    const [scan, ...others] = await scansOf(a);
    expect(others).toEqual([]);
    expect(Object.keys(JSON.parse(scan!.text) as object).join()).toBe(
      'kind,phone,number,after,event,certificate,timestamp,type,offline,answer,zone,terms',
    );
    expect(a.sentMessages.join()).not.toMatch(new RegExp(`"Ada|${a.reader.uuid}`));
  });

  it('stops adding a peer scan to the count once the API reports it', async () => {
    const { event_uuid: event, certificate_uuid: certificate, time: timestamp } = await a.scan();
    await a.link(b);
    await hears(b, 'A');
    expect(await countInside(b)).toBe(1);
    await receivePush(b.db, b.reader, {
      events: [{ event, certificate, timestamp, received: a.now, reader: a.reader.id, answer: 'admitted' }],
    });
    expect(await countInside(b)).toBe(0);
  });

  it.each([
    '{',
    'null',
    '{"kind":"scans"}',
    '{"kind":"heads","heads":7}',
    'x'.repeat(300_000),
    new ArrayBuffer(1),
  ])('ends a link after a malformed message (%#)', async (data) => {
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    await a.link(b);
    b.gossips[0]!.receive(data);
    await until(() => b.ended.length > 0);
    expect(b.ended).toEqual([null]);
  });
});

describe('passes', () => {
  it('rejects a phone from another campaign before exchanging data', async () => {
    await a.scan();
    await a.link(await TestPhone.open('S', new PassOffice()));
    expect(a.ended).toEqual(['stranger']);
    expect(a.sentMessages.map((text) => (JSON.parse(text) as { kind: string }).kind)).toEqual([
      'hello',
      'refused',
    ]);
  });

  it('rejects a hello message replayed from another connection', async () => {
    await a.link(b);
    c.attach('c', 'thief', () => {}).receive(a.sentMessages[0]);
    await until(() => c.ended.length > 0);
    expect(c.ended).toEqual(['stranger']);
  });

  it('ends a link when a pass expires and reconnects with a new one', async () => {
    await a.link(b);
    passTime(passSeconds - 60);
    await a.ledger.acceptPollResponse(await office.news(a));
    passTime(61);
    await a.scan();
    await until(() => a.ended.length > 0 && b.ended.length > 0);
    await a.link(b);
    expect(a.ended).toEqual(['ended', 'ended']);
    expect(await b.heard()).toEqual([]);
    await b.ledger.acceptPollResponse(await office.news(b));
    await a.link(b);
    await hears(b, 'A');
  });

  it('forwards and persists revocations, and rejects older or forged lists', async () => {
    await a.link(b);
    await b.link(c);
    await a.ledger.acceptRevocations(await office.revocations([c.reader.id]));
    a.gossips[0]!.shareHeadsAndRevocations();
    await until(() => c.ended.length > 0);
    await b.ledger.acceptRevocations(await office.revocations([], b.now - 60));
    await b.ledger.acceptRevocations(await c.ledger.sign('revocations', { readers: [], issued: b.now + 60 }));
    await b.restart();
    await b.link(c);
    expect(b.ended).toEqual(['ended', 'ended']);
    expect(await b.ledger.acceptScans(await logOf(c, b), 1, [await scanBy(c)])).toBe(0);
  });
});

describe('the limit on passes', () => {
  it('accepts a reopened reader that presents a newer revocation list', async () => {
    await a.ledger.acceptRevocations(await office.revocations([b.reader.id], a.now - 60));
    await b.ledger.acceptRevocations(await office.revocations([]));
    await a.link(b);
    expect(a.ended).toEqual([]);
  });

  it('cannot be exhausted by one reader or by a revoked one', async () => {
    await a.ledger.acceptRevocations(await office.revocations([c.reader.id]));
    for (let count = 0; count < 60; count++) {
      for (const { reader, ledger, now } of [b, c])
        await a.ledger.acceptPass((await office.news({ id: crypto.randomUUID(), reader, ledger, now })).pass);
    }
    expect(a.ledger.logs.size).toBe(1 + 50);
  });
});

describe('signed scans', () => {
  it("clamps scan times to the reader's creation time", async () => {
    passTime(1);
    const notBefore = b.now - 60;
    const { pass } = await office.news(b, { notBefore });
    const log = (await c.ledger.acceptPass(pass))!;
    await c.ledger.acceptScans(log, 1, [await scanBy(b, { timestamp: 1e9 })]);
    expect(await c.db.getAll('pointage')).toMatchObject([{ time: notBefore }]);
  });

  it('rejects scans that impersonate another phone or were modified', async () => {
    const [log, genuine] = [await logOf(a, c), await scanBy(a)];
    const wrong = [
      await scanBy(b, { phone: a.id }),
      await scanBy(a, { phone: b.id }),
      { ...genuine, text: genuine.text.replace('seen', 'exit') },
      await scanBy(a, { certificate: '<b>' }),
      await scanBy(a, { type: 'revoked' }),
      await scanBy(a, { number: 1.5 }),
      await scanBy(a, { padding: 'x'.repeat(500) }),
      await scanBy(a, { kind: 'head' }),
      null,
    ];
    for (const scan of wrong) expect(await c.ledger.acceptScans(log, 1, [scan])).toBe(0);
    expect(await c.ledger.acceptScans(log, 1, [genuine])).toBe(1);
  });

  it("lets a reader undo its own scan, but not undo or replace another reader's", async () => {
    const { event_uuid: event, certificate_uuid: certificate } = await a.scan();
    await a.link(c);
    await hears(c, 'A');
    const attacks = [
      await scanBy(b, { type: 'undo', related: event, certificate }),
      await scanBy(b, { number: 2, event }),
    ];
    await c.ledger.acceptScans(await logOf(b, c), 1, attacks);
    expect(await verdict(c, certificate)).toBe('duplicate');
    await recordUndo(a.db, a.reader, event);
    await a.share();
    await hears(c, 'AABB');
    expect(await verdict(c, certificate)).toBe('admitted');
  });

  it('ignores an exit that the pass does not allow, but still relays it', async () => {
    const { certificate_uuid: certificate } = await a.scan();
    await a.link(c);
    await hears(c, 'A');
    passTime(1);
    await b.ledger.acceptPollResponse(await office.news(b, { direction: 'entry' }));
    const log = await logOf(b, c);
    await c.ledger.acceptScans(log, 1, [await scanBy(b, { type: 'exit', answer: 'left', certificate })]);
    expect(await verdict(c, certificate)).toBe('duplicate');
    expect(await c.ledger.readScans(log, 0, 10)).toHaveLength(1);
  });

  it.each(['before', 'after'])('drops an exit whose rejection arrives in the log %s it', async (order) => {
    const { certificate_uuid: certificate } = await a.scan();
    await a.link(c);
    await hears(c, 'A');
    passTime(1);
    const event = crypto.randomUUID();
    const refusal = { event, certificate, timestamp: b.now, reader: b.reader.id, ...wrongDirection };
    if (order === 'before') await receivePush(c.db, c.reader, { events: [refusal] });
    await c.ledger.acceptScans(await logOf(b, c), 1, [
      await scanBy(b, { type: 'exit', answer: 'left', certificate, event }),
    ]);
    if (order === 'after') await receivePush(c.db, c.reader, { events: [refusal] });
    expect(await verdict(c, certificate)).toBe('duplicate');
  });

  it('does not send its own refused exit again, and lists it for review', async () => {
    const { event_uuid: event, certificate_uuid: certificate } = await a.scan(undefined, 'exit');
    const refusal = { event, certificate, timestamp: a.now, reader: a.reader.id, ...wrongDirection };
    await receivePush(a.db, a.reader, { events: [refusal] });
    expect(await listPending(a.db, a.reader.uuid)).toEqual([]);
    expect(await review(a)).toMatchObject([{ kind: 'refused-later' }]);
  });

  it("keeps an entry whose uuid is in another reader's refused scan", async () => {
    const { event_uuid: event, certificate_uuid: certificate } = await a.scan();
    const refusal = { event, certificate, timestamp: a.now, reader: b.reader.id, ...wrongDirection };
    await receivePush(a.db, a.reader, { events: [refusal] });
    expect(await verdict(a, certificate)).toBe('duplicate');
  });

  it('keeps an entry that another reader copies and then undoes', async () => {
    const { event_uuid: event, certificate_uuid: certificate } = await a.scan();
    const copy = { event, certificate, timestamp: a.now, reader: b.reader.id, answer: 'admitted' };
    const undo = { ...copy, event: crypto.randomUUID(), type: 'undo', related: event };
    await receivePush(a.db, a.reader, { events: [copy, undo] });
    expect(await verdict(a, certificate)).toBe('duplicate');
    expect(await listPending(a.db, a.reader.uuid)).toHaveLength(1);
  });

  it('keeps a scan whose uuid another reader has used first', async () => {
    const { event_uuid: event, certificate_uuid: certificate } = await a.scan();
    await c.ledger.acceptScans(await logOf(b, c), 1, [await scanBy(b, { event })]);
    await a.link(c);
    await hears(c, 'AB');
    expect(await verdict(c, certificate)).toBe('duplicate');
    const events = [{ event, certificate: crypto.randomUUID(), timestamp: a.now, answer: 'unknown' }];
    await receivePush(a.db, a.reader, { events });
    const [again] = await listPending(a.db, a.reader.uuid);
    expect(again).toMatchObject({ certificate_uuid: certificate });
    expect(again!.event_uuid).not.toBe(event);
  });

  it('continues after a scan with a timestamp far in the future', async () => {
    const log = await logOf(a, c);
    expect(
      await c.ledger.acceptScans(log, 1, [
        await scanBy(a, { timestamp: a.now + 2e5 }),
        await scanBy(a, { number: 2 }),
      ]),
    ).toBe(2);
    await c.ledger.acceptHead(log, await a.ledger.sign('head', { phone: a.id, count: 2, time: a.now + 2e5 }));
    expect(log.head).toBeNull();
  });

  it('prevents a relaying phone from hiding a scan and marking the door as current', async () => {
    await a.scan();
    await a.scan();
    await a.ledger.signHead();
    const [log, scans] = [await logOf(a, c), await scansOf(a)];
    expect(await c.ledger.acceptScans(log, 1, scans.slice(1))).toBe(0);
    await c.ledger.acceptHead(log, a.ledger.ownLog!.head!.signed);
    await c.ledger.acceptHead(log, await b.ledger.sign('head', { phone: a.id, count: 0, time: a.now + 1 }));
    expect(log.knownAt).toBe(0);
    await c.ledger.acceptScans(log, 1, scans);
    expect(log.knownAt).toBe(a.ledger.ownLog!.head!.time);
  });

  it('prunes delivered scans after a day, and a new phone starts after the gap', async () => {
    await a.ledger.acceptScans(await logOf(c, a), 1, [await scanBy(c)]);
    await a.ledger.acceptScans(await logOf(b, a), 1, [await scanBy(b)]);
    await a.scan();
    for (const { id } of [a, b])
      await a.db.put('peerScans', { ...(await a.db.get('peerScans', [id, 1]))!, due: undefined });
    passTime(40 * 3600);
    await a.ledger.acceptPollResponse(await office.news(a));
    await a.ledger.deleteOldData();
    expect(await a.db.getAllKeys('peerScans')).toEqual([[c.id, 1]]);
    expect([...a.ledger.logs.keys()]).toEqual([a.id, c.id]);
    await a.scan();
    const d = await TestPhone.open('D', office);
    await a.link(d);
    await hears(d, 'A');
  });
});

describe('zones', () => {
  const rules = parseRules({ zones: { main: {}, vip: {} } });
  const zonesAt = async ({ db }: TestPhone) => (await db.getAll('pointage')).map(({ zone }) => zone).sort();

  it('counts only the scans in the zone of the pass', async () => {
    const vip = await TestPhone.open('V', office, { zone: 'vip', rules });
    await c.ledger.acceptScans(await logOf(a, c), 1, [
      await scanBy(a, { zone: 'vip' }),
      await scanBy(a, { number: 2 }),
    ]);
    expect(await zonesAt(c)).toEqual(['main']);
    await c.ledger.acceptScans(await logOf(vip, c), 1, [
      await scanBy(vip, { zone: 'main' }),
      await scanBy(vip, { number: 2 }),
    ]);
    expect(await zonesAt(c)).toEqual(['main', 'vip']);
  });

  it('counts the scans in every zone of a pass, and those made before it lost a zone', async () => {
    const phone = await TestPhone.open('V', office, { zones: ['main', 'vip', 'bar'], rules });
    await logOf(phone, c);
    phone.reader = { ...phone.reader, zone: 'vip' };
    await phone.scan();
    passTime(1);
    phone.reader = { ...phone.reader, zone: 'main', zones: ['main', 'bar'] };
    await phone.ledger.acceptPollResponse(await office.news(phone));
    passTime(1);
    await c.ledger.acceptScans(await logOf(phone, c), 1, [
      ...(await scansOf(phone)),
      await scanBy(phone, { number: 2, zone: 'vip' }),
      await scanBy(phone, { number: 3, zone: 'stage' }),
      await scanBy(phone, { number: 4, zone: 'bar' }),
    ]);
    expect(await zonesAt(c)).toEqual(['bar', 'vip']);
  });

  it('counts the scans of a moved reader in the zone in which each was made', async () => {
    await logOf(a, c);
    await a.scan();
    passTime(1);
    a.reader = { ...a.reader, zone: 'vip', rules };
    await a.scan();
    expect(await scansOf(a)).toHaveLength(1);
    await a.ledger.acceptPollResponse(await office.news(a));
    await a.share();
    passTime(1);
    const tooLate = await scanBy(a, { number: 3, zone: 'main' });
    await logOf(a, c);
    await c.restart();
    await c.ledger.acceptScans(await logOf(a, c), 1, [...(await scansOf(a)), tooLate]);
    expect(await zonesAt(c)).toEqual(['main', 'vip']);
  });

  it.each([
    [true, 0],
    [false, 1],
  ])('honours an override only from a supervisor (%s)', async (supervisor, conflicts) => {
    const { certificate_uuid: certificate } = await c.scan();
    passTime(1);
    const phone = await TestPhone.open('S', office, { supervisor });
    await c.ledger.acceptScans(await logOf(phone, c), 1, [
      await scanBy(phone, { certificate, override: ['duplicate'] }),
    ]);
    expect(await review(c)).toHaveLength(conflicts);
  });

  it('signs no scan that is too long for its peers', async () => {
    const zone = 'z'.repeat(64);
    const longRules = parseRules({ zones: { [zone]: { policy: 'limited', max: 1000, checkOut: true } } });
    const phone = await TestPhone.open('S', office, { zone, rules: longRules, supervisor: true });
    await recordLocalScan(phone.db, phone.reader, {
      ...scanOf(crypto.randomUUID()),
      override: overridableRefusals,
    });
    await phone.share();
    const scans = await scansOf(phone);
    expect(scans[0]!.text.length).toBeLessThanOrEqual(500);
    c.reader = { ...c.reader, rules: longRules };
    await c.ledger.acceptScans(await logOf(phone, c), 1, scans);
    expect(await c.db.getAll('pointage')).toMatchObject([{ terms: { policy: 'limited', max: 1000 } }]);
  });

  it('exchanges no scans with a phone that uses another protocol version', async () => {
    await a.scan();
    await b.scan();
    const current: Gossip = a.attach('a', 'b', (text) => other.receive(text));
    const other = b.attach('b', 'a', (text) => current.receive(text.replace('"protocol":2,', '')));
    await until(() => b.ended.length > 0);
    expect([a.ended, b.ended]).toEqual([['stranger'], ['refused']]);
    expect([await a.heard(), await b.heard()]).toEqual([[], []]);
  });
});

describe('catching up', () => {
  const signScans = (count: number) =>
    Promise.all(Array.from({ length: count }, (_, index) => scanBy(a, { number: index + 1, offline: true })));

  it('repeats a transaction that a scan has interrupted, and stores each scan once', async () => {
    const [log, scans] = [await logOf(a, b), await signScans(50)];
    const abort = vi.spyOn(IDBTransaction.prototype, 'abort');
    const add = vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementationOnce(function (
      this: IDBObjectStore,
      value,
    ) {
      queueMicrotask(() => void runWithPriority(() => Promise.resolve()));
      return this.add(value);
    });
    expect(await b.ledger.acceptScans(log, 1, scans)).toBe(50);
    expect(abort).toHaveBeenCalledOnce();
    expect(await countInside(b)).toBe(50);
    for (const spy of [abort, add]) spy.mockRestore();
  });

  it('stores news from another door while a scan is being answered', async () => {
    const [log, scans] = [await logOf(a, b), await signScans(1)];
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    expect(await runWithPriority(() => b.ledger.acceptScans(log, 1, scans))).toBe(1);
  });

  it('forwards from the middle of a stored batch', async () => {
    const [log, scans] = [await logOf(a, b), await signScans(9)];
    await b.ledger.acceptScans(log, 1, scans.slice(0, 4));
    await b.ledger.acceptScans(log, 1, scans);
    const readNumbers = async (after: number, limit: number) =>
      (await b.ledger.readScans(log, after, limit)).map(({ number }) => number);
    expect(await readNumbers(2, 4)).toEqual([3, 4, 5, 6]);
    expect(await readNumbers(5, 2)).toEqual([6, 7]);
    expect(await readNumbers(9, 2)).toEqual([]);
  });
});

describe('relaying', () => {
  it('uploads an exit even if its entry at another door could not be relayed', async () => {
    const { certificate_uuid: certificate } = await a.scan();
    await a.link(b);
    await hears(b, 'A');
    await b.scan(certificate, 'exit');
    const sent: object[] = [];
    vi.stubGlobal('fetch', (url: string, { body }: { body: string }) => {
      if (url.includes('relay')) return Promise.resolve(new Response('', { status: 503 }));
      sent.push(...(JSON.parse(body) as { events: object[] }).events);
      return Promise.resolve(Response.json({ err: 0, data: { timestamp: 'p' } }));
    });
    await syncReader(b.db, b.reader);
    expect(sent).toMatchObject([{ type: 'exit', answer: 'left' }]);
  });

  it('relays a scan that a peer claims was delivered but is missing from the log', async () => {
    await b.ledger.acceptScans(await logOf(a, b), 1, [await scanBy(a, { offline: false })]);
    expect(await hasScansToRelay(b.db, b.reader)).toBe(false);
    passTime(121);
    expect(await hasScansToRelay(b.db, b.reader)).toBe(true);
  });

  it('relays missing scans once and retries those of an ended reader later', async () => {
    const [logged, taken, waiting] = [await a.scan(), await a.scan(), await a.scan()];
    expect(await hasScansToRelay(a.db, a.reader)).toBe(false);
    await a.link(b);
    await hears(b, 'AAA');
    const event = {
      event: logged.event_uuid,
      certificate: logged.certificate_uuid,
      reader: a.reader.id,
      timestamp: 1,
      received: 1,
      answer: 'admitted',
    };
    await receivePush(b.db, b.reader, { events: [event] });
    const counts: number[] = [];
    vi.stubGlobal('fetch', (_url: string, { body }: { body: string }) => {
      counts.push((JSON.parse(body) as { scans: [] }).scans.length);
      const outcomes = { [taken.event_uuid]: 'first', [waiting.event_uuid]: 'reader_ended' };
      return Promise.resolve(
        counts.length === 1
          ? new Response('', { status: 503 })
          : Response.json({ err: 0, data: { outcomes } }),
      );
    });
    for (const seconds of [0, 0, 0, 601]) {
      passTime(seconds);
      await relayScans(b.db, b.reader);
    }
    expect(counts).toEqual([2, 2, 1]);
  });

  it.each([
    ['seen', 'x'],
    ['seen', undefined],
    ['seen', 'left'],
    ['exit', 'admitted'],
  ])('does not count a scan of the type %s with the answer %s', async (type, answer) => {
    const log = await logOf(a, b);
    await b.ledger.acceptScans(log, 1, [await scanBy(a, { type, answer })]);
    expect(await b.db.count('peerScans')).toBe(1);
    expect(await b.db.getAll('pointage')).toEqual([]);
  });

  it.each([undefined, 'reader_ended'])('stops counting a scan with the outcome %s', async (outcome) => {
    const [unrecorded, logged] = [await a.scan(), await a.scan()];
    await a.link(b);
    await hears(b, 'AA');
    const pushRow = ({ event_uuid: event, certificate_uuid: certificate, time: timestamp }: typeof logged) =>
      receivePush(b.db, b.reader, {
        events: [{ event, certificate, timestamp, received: a.now, reader: a.reader.id, answer: 'admitted' }],
      });
    await pushRow(logged);
    const outcomes = { [unrecorded.event_uuid]: outcome };
    vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ err: 0, data: { outcomes } })));
    await relayScans(b.db, b.reader);
    expect(await verdict(b, unrecorded.certificate_uuid)).toBe('admitted');
    expect(await verdict(b, logged.certificate_uuid)).toBe('duplicate');
    await pushRow(unrecorded);
    expect(await verdict(b, unrecorded.certificate_uuid)).toBe('duplicate');
  });
});

describe('link codes', () => {
  const candidate = (host: string, transport = 'udp') =>
    `a=candidate:1 1 ${transport} 1 ${host} 5000 typ host`;
  const fingerprint = `a=fingerprint:sha-256 ${Array<string>(32).fill('A7').join(':')}`;
  const codeAt = (...hosts: string[]) =>
    extractLinkCode(
      [
        fingerprint,
        'a=ice-ufrag:abcd',
        `a=ice-pwd:${'p'.repeat(24)}`,
        candidate('10.9.9.9', 'tcp'),
        ...hosts.map((host) => candidate(host)),
      ].join('\r\n'),
    );

  it('lists at most three addresses, Wi-Fi first, and round-trips', () => {
    const code = codeAt('2A01:db8::1', '100.64.0.1', '10.0.0.2', '192.168.1.20');
    expect(code.addresses.map(({ host }) => host)).toEqual(['192.168.1.20', '10.0.0.2', '100.64.0.1']);
    for (const each of [code, codeAt(), codeAt('fd00::1', `${crypto.randomUUID()}.local`)])
      expect(parseLinkCode(formatLinkCode(each))).toEqual(each);
    expect(buildSdpAnswer(code, code)).toContain(fingerprint);
  });

  it.each(['\r\na=x', '\n', ' evil.example 53', ' 10.0.0.1 70000', ' 10.0.0.1', ' 10.0.0.1 1'.repeat(3)])(
    'refuses one that ends with %j',
    (end) => {
      expect(parseLinkCode(formatLinkCode(codeAt('10.0.0.2')) + end)).toBeNull();
    },
  );

  it('pairs successfully after any sequence of scans and restarts', () => {
    let made = 0;
    const fresh = () => ({
      ownCode: { ...codeAt(), fingerprint: String(made++).padEnd(43, 'x') },
      peerCode: null as LinkCode | null,
    });
    for (let history = 0; history < 4 ** 5; history++) {
      const phones = [fresh(), fresh()];
      const scan = (who: number) => {
        const shown = phones[1 - who]!;
        const step = decidePairingAction(formatPairingCode(shown.ownCode, shown.peerCode), phones[who]!);
        if (step?.renew) phones[who] = fresh();
        if (step?.connect) phones[who]!.peerCode = step.code;
      };
      for (const act of [...history.toString(4).padStart(5, '0')].map(Number)) {
        if (act < 2) scan(act);
        else phones[act - 2] = fresh();
      }
      for (const who of [0, 1, 0]) scan(who);
      expect(phones.map(({ peerCode }) => peerCode)).toEqual([phones[1]!.ownCode, phones[0]!.ownCode]);
    }
  });

  it('does not mistake a mobile network for the Wi-Fi', () => {
    const other = codeAt('192.168.1.20');
    const codes = [codeAt('192.168.1.7'), codeAt('10.20.0.1'), codeAt()];
    expect(codes.map((code) => mayShareNetwork(code, other))).toEqual([true, false, false]);
  });
});

describe('the list of doors', () => {
  const now = 100_000;
  const phone = (name: string, age: number, link: 'up' | 'down' | null = null) => ({
    reader: name,
    name,
    upToDateAt: now - age,
    linkState: link,
  });
  const contact = (name: string, age: number) => ({ reader: name, name, contact: now - age });
  const list = (...given: Parameters<typeof listDoors>) =>
    listDoors(...given).map(({ name, route, upToDateAt }) => `${name} ${route} ${now - upToDateAt}`);

  it('lists the worst connected first and omits doors from an earlier day', () => {
    const phones = [
      phone('B', 5, 'up'),
      phone('C', 30),
      phone('D', 300),
      phone('E', 9, 'down'),
      phone('F', 90_000),
    ];
    const doors = list(phones, [contact('D', 200), contact('G', 1)], {
      now,
      lastSync: now - 250,
      isOnline: false,
    });
    expect(doors).toEqual(['D silent 250', 'G silent 250', 'E broken 9', 'C relayed 30', 'B linked 5']);
  });

  it('requires a link for "relayed" and a recent API contact for "server"', () => {
    const doors = list([phone('C', 30)], [contact('D', 10), contact('E', 600)], {
      now,
      lastSync: now - 5,
      isOnline: true,
    });
    expect(doors).toEqual(['C silent 30', 'E silent 600', 'D server 10']);
  });
});
