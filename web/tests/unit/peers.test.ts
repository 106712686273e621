import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  buildSdpAnswer,
  extractLinkCode,
  formatLinkCode,
  formatPairingCode,
  mayShareNetwork,
  decidePairingAction,
  parseLinkCode,
  type LinkCode,
} from '../../src/peers/link-code';
import { listDoors } from '../../src/peers/doors';
import { hasScansToRelay, relayScans } from '../../src/shared/relay';
import { review } from '../../src/shared/review';
import { syncReader } from '../../src/shared/sync';
import {
  applyPush,
  recordScan,
  unsentInsideChange,
  yieldToEarlier,
  pendingOf,
  judgeLocally,
  peerInsideChange,
  recordRefused,
  recordUndo,
} from '../../src/shared/tally';
import { PassOffice, passSeconds, TestPhone, until } from '../kit/phones';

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
  judgeLocally(await phone.db.getAllFromIndex('pointage', 'certificate_uuid', certificate), phone.reader.uuid)
    .kind;

const wrongDirection = { type: 'refused', outcome: 'absent', reason: 'direction' };

const scanBy = (signer: TestPhone, change: object = {}) =>
  signer.ledger.sign('scan', {
    phone: signer.id,
    number: 1,
    after: 0,
    event: crypto.randomUUID(),
    certificate: crypto.randomUUID(),
    timestamp: signer.now,
    type: 'seen',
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
    expect(await peerInsideChange(c.db, 'fete')).toBe(2);
  });

  it('accepts a code at only one of two doors while the API is unresponsive', async () => {
    const certificate = crypto.randomUUID();
    const { record: first } = await recordScan(a.db, a.reader, certificate);
    passTime(0.1);
    const { record: second } = await recordScan(b.db, b.reader, certificate);
    passTime(0.25);
    await a.link(b);
    await Promise.all([a.share(), b.share()]);
    await Promise.all([hears(a, 'B'), hears(b, 'A')]);
    expect(await yieldToEarlier(a.db, a.reader, first)).toBeNull();
    expect(await yieldToEarlier(b.db, b.reader, second)).toMatchObject({ reader_name: 'A' });
    await b.share();
    await hears(a, 'BB');
    for (const { db } of [a, b]) expect(review(await db.getAll('pointage'))).toEqual([]);
    expect(
      unsentInsideChange(await pendingOf(b.db, b.reader.uuid)) + (await peerInsideChange(b.db, 'fete')),
    ).toBe(1);
  });

  it('shares no holder data, reader keys or rejected codes', async () => {
    const certificate = crypto.randomUUID();
    await a.db.put('certificates', { certificate, data: { name: 'Ada' } } as never);
    await recordRefused(a.db, a.reader, crypto.randomUUID(), 'expired');
    await a.scan(certificate);
    await a.link(b);
    await hears(b, 'A');
    const [scan, ...others] = await scansOf(a);
    expect(others).toEqual([]);
    expect(Object.keys(JSON.parse(scan!.text) as object).join()).toBe(
      'kind,phone,number,after,event,certificate,timestamp,type,offline',
    );
    expect(a.sentMessages.join()).not.toMatch(new RegExp(`"Ada|${a.reader.uuid}`));
  });

  it('stops adding a peer scan to the count once the API reports it', async () => {
    const { event_uuid: event, certificate_uuid: certificate, time: timestamp } = await a.scan();
    await a.link(b);
    await hears(b, 'A');
    expect(await peerInsideChange(b.db, 'fete')).toBe(1);
    await applyPush(b.db, b.reader, { events: [{ event, certificate, timestamp, outcome: 'first' }] });
    expect(await peerInsideChange(b.db, 'fete')).toBe(0);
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
    await a.ledger.acceptRevocations(await office.revocations([c.reader.id!]));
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
    await a.ledger.acceptRevocations(await office.revocations([b.reader.id!], a.now - 60));
    await b.ledger.acceptRevocations(await office.revocations([]));
    await a.link(b);
    expect(a.ended).toEqual([]);
  });

  it('cannot be exhausted by one reader or by a revoked one', async () => {
    await a.ledger.acceptRevocations(await office.revocations([c.reader.id!]));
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
    expect(await verdict(c, certificate)).toBe('seen');
    await recordUndo(a.db, a.reader, event);
    await a.share();
    await hears(c, 'AAB');
    expect(await verdict(c, certificate)).toBe('new');
  });

  it('ignores an exit that the pass does not allow, but still relays it', async () => {
    const { certificate_uuid: certificate } = await a.scan();
    await a.link(c);
    await hears(c, 'A');
    passTime(1);
    await b.ledger.acceptPollResponse(await office.news(b, { direction: 'entry' }));
    const log = await logOf(b, c);
    await c.ledger.acceptScans(log, 1, [await scanBy(b, { type: 'exit', certificate })]);
    expect(await verdict(c, certificate)).toBe('seen');
    expect(await c.ledger.readScans(log, 0, 10)).toHaveLength(1);
  });

  it.each(['before', 'after'])('drops an exit whose rejection arrives in the log %s it', async (order) => {
    const { certificate_uuid: certificate } = await a.scan();
    await a.link(c);
    await hears(c, 'A');
    passTime(1);
    const event = crypto.randomUUID();
    const refusal = { event, certificate, timestamp: b.now, reader: b.reader.id, ...wrongDirection };
    if (order === 'before') await applyPush(c.db, c.reader, { events: [refusal] });
    await c.ledger.acceptScans(await logOf(b, c), 1, [await scanBy(b, { type: 'exit', certificate, event })]);
    if (order === 'after') await applyPush(c.db, c.reader, { events: [refusal] });
    expect(await verdict(c, certificate)).toBe('seen');
  });

  it('does not send its own refused exit again, and lists it for review', async () => {
    const { event_uuid: event, certificate_uuid: certificate } = await a.scan(undefined, 'exit');
    const refusal = { event, certificate, timestamp: a.now, reader: a.reader.id, ...wrongDirection };
    await applyPush(a.db, a.reader, { events: [refusal] });
    expect(await pendingOf(a.db, a.reader.uuid)).toEqual([]);
    expect(review(await a.db.getAll('pointage'))).toMatchObject([{ kind: 'refused-later' }]);
  });

  it("keeps an entry whose uuid is in another reader's refused scan", async () => {
    const { event_uuid: event, certificate_uuid: certificate } = await a.scan();
    const refusal = { event, certificate, timestamp: a.now, reader: b.reader.id, ...wrongDirection };
    await applyPush(a.db, a.reader, { events: [refusal] });
    expect(await verdict(a, certificate)).toBe('seen');
  });

  it('keeps a scan whose uuid another reader has used first', async () => {
    const { event_uuid: event, certificate_uuid: certificate } = await a.scan();
    await c.ledger.acceptScans(await logOf(b, c), 1, [await scanBy(b, { event })]);
    await a.link(c);
    await hears(c, 'AB');
    expect(await verdict(c, certificate)).toBe('seen');
    const events = [{ event, certificate: crypto.randomUUID(), timestamp: a.now, outcome: 'unknown' }];
    await applyPush(a.db, a.reader, { events });
    const [again] = await pendingOf(a.db, a.reader.uuid);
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

describe('relaying', () => {
  it('holds an exit back until the server has the entry at the other door', async () => {
    const { event_uuid: event, certificate_uuid: certificate } = await a.scan();
    await a.link(b);
    await hears(b, 'A');
    passTime(1);
    await b.scan(certificate, 'exit');
    await b.scan();
    const sent: string[] = [];
    const log: object[] = [];
    let relays = 0;
    vi.stubGlobal('fetch', (url: string, { body }: { body: string }) => {
      const { events = [] } = JSON.parse(body) as { events?: { type: string; event: string }[] };
      const isRelay = url.includes('relay');
      if (isRelay && relays++ === 0) return Promise.resolve(new Response('', { status: 503 }));
      if (isRelay) log.push({ event, certificate, timestamp: 1, outcome: 'first' });
      sent.push(...(isRelay ? ['relay'] : events.map(({ type }) => type)));
      const outcomes = isRelay
        ? { [event]: 'first' }
        : Object.fromEntries(events.map((each) => [each.event, { outcome: 'first' }]));
      return Promise.resolve(Response.json({ err: 0, data: { timestamp: 'p', events: log, outcomes } }));
    });
    await syncReader(b.db, b.reader);
    await syncReader(b.db, b.reader);
    expect(sent).toEqual(['seen', 'relay', 'exit']);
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
      timestamp: 1,
      outcome: 'first',
    };
    await applyPush(b.db, b.reader, { events: [event] });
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
