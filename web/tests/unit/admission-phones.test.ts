import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { fold, getVisit, type Visit } from '../../src/tallying/admission/fold';
import { parseRules } from '../../src/tallying/admission/parsing';
import { defaultRules, policies, type Rules } from '../../src/tallying/admission/rules';
import { hasScansToRelay } from '../../src/tallying/peers/relay';
import { listReviewItems } from '../../src/tallying/scans/review';
import { recordLocalScan, recordUndo } from '../../src/tallying/scans/scans';
import { computeVisit, readVisitRecords } from '../../src/tallying/scans/visits';
import { downloadSnapshot } from '../../src/tallying/snapshot/download';
import { Snapshot } from '../../src/tallying/snapshot/snapshot';
import { loadSnapshot } from '../../src/tallying/snapshot/storage';
import { loadOccupancy } from '../../src/tallying/storage/counters';
import type { TallyRecord } from '../../src/tallying/storage/database';
import { syncReader } from '../../src/tallying/sync/sync';
import { Door, toAdmissionEvent } from '../kit/door';
import { fakeNetwork } from '../kit/fake-fetch';
import { PassOffice, TestPhone } from '../kit/phones';
import { record, scanOf } from '../kit/readers';
import { loadPreview, receivePush } from '../kit/scans';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const passTime = (seconds: number) => vi.setSystemTime(Date.now() + seconds * 1000);

async function openVenue(rules: Rules, zones: readonly string[]) {
  vi.setSystemTime('2026-10-24T19:00Z');
  const office = new PassOffice();
  const door = new Door();
  door.rules = rules;
  fakeNetwork(door);
  const phones: TestPhone[] = [];
  for (const zone of zones) {
    const phone = await TestPhone.open(`Door ${phones.length}`, office, { zone, rules });
    door.addReader(phone.reader.uuid, phone.reader.name, phone.reader.id);
    phones.push(phone);
  }
  return { door, phones };
}

/** Delivers the signed scans of one phone to another, as a link does. */
async function forward(from: TestPhone, to: TestPhone): Promise<void> {
  await from.share();
  const ownLog = from.ledger.ownLog!;
  const scans = (await from.ledger.readScans(ownLog, 0, 1_000)).map(({ signed }) => signed);
  await to.ledger.acceptScans((await to.ledger.acceptPass(ownLog.signedPass))!, 1, scans);
}

const summarise = ({ entries, exits, last, lastEntry }: Visit) => [
  entries,
  exits,
  last?.id,
  last?.terms,
  lastEntry?.id,
];

async function loadVisit({ db, reader }: TestPhone, certificate: string, zone: string): Promise<Visit> {
  const snapshot = await loadSnapshot(db, reader);
  const records = await readVisitRecords(
    db.transaction('pointage').store,
    reader,
    snapshot,
    certificate,
    zone,
  );
  return computeVisit(reader, records, zone);
}

const listConflicts = async ({ db, reader }: TestPhone) =>
  listReviewItems(reader, await db.getAll('pointage')).map((item) => item.record.event_uuid);

// The longest tests take seconds, and many times that on a busy machine.
describe('Admission on phones', { timeout: 300_000 }, () => {
  const certificate = crypto.randomUUID();

  it('phones that receive the same events in different orders reach the same state', async () => {
    const zone = fc.record({
      policy: fc.constantFrom(...policies),
      max: fc.constant(2),
      checkOut: fc.boolean(),
    });
    const step = fc.record({
      action: fc.constantFrom('entry', 'entry', 'entry', 'exit', 'exit', 'undo', 'link', 'sync', 'push'),
      phone: fc.nat(3),
      pick: fc.nat(99),
      // Long enough to pass midnight, and short enough for the peer credentials to stay usable.
      wait: fc.constantFrom(0, 1, 3600),
    });
    const steps = fc.array(step, { minLength: 10, maxLength: 25 });
    const property = fc.property(zone, zone, steps, fc.boolean(), async (main, vip, history, endsOffline) => {
      const rules = parseRules({ timeZone: 'Europe/Paris', zones: { main, vip } });
      const { door, phones } = await openVenue(rules, ['main', 'main', 'main', 'vip']);
      const scans: string[] = [];
      for (const { action, phone: index, pick, wait } of history) {
        passTime(wait);
        const phone = phones[index]!;
        if (action === 'entry' || action === 'exit')
          scans.push((await phone.scan(certificate, action)).event_uuid);
        if (action === 'undo') await recordUndo(phone.db, phone.reader, scans[pick % scans.length] ?? '');
        // Allow for scans that were dated a few milliseconds ahead, which a link would cap at their reception.
        if (action === 'link') passTime(1);
        if (action === 'link') await forward(phones[pick % 4]!, phone);
        if (action === 'sync') await syncReader(phone.db, phone.reader);
        if (action === 'push')
          await receivePush(phone.db, phone.reader, { events: door.log.slice(pick % 5).reverse() });
      }

      passTime(1);
      if (endsOffline) {
        for (const to of phones) for (const from of phones.toReversed()) await forward(from, to);
      } else {
        for (const phone of [...phones, ...phones]) await syncReader(phone.db, phone.reader);
      }
      const conflicts = await Promise.all(phones.slice(0, 3).map(listConflicts));
      for (const each of conflicts) expect(each.sort()).toEqual(conflicts[0]!.sort());
      for (const id of ['main', 'vip']) {
        const visits = await Promise.all(phones.map((phone) => loadVisit(phone, certificate, id)));
        const expected = endsOffline ? visits[0]! : getVisit(fold(door.log.map(toAdmissionEvent)), id);
        for (const visit of visits) expect(summarise(visit)).toEqual(summarise(expected));
      }
    });
    await fc.assert(property, { numRuns: 15, endOnFailure: true });
  });

  it('a phone keeps a scan that it has relayed, and the API logs it once', async () => {
    const { door, phones } = await openVenue(parseRules({}), ['main', 'main']);
    const [entrance, relay] = phones as [TestPhone, TestPhone];
    const { event_uuid: event } = await entrance.scan(certificate);
    await forward(entrance, relay);

    await syncReader(relay.db, relay.reader);
    expect(await loadVisit(relay, certificate, 'main')).toMatchObject({ entries: 1 });

    await syncReader(entrance.db, entrance.reader);
    expect(door.log).toMatchObject([{ event, reader: entrance.reader.id }]);
  });

  it('40 people come and go through four offline doors, and all get the right answer afterwards', async () => {
    const { phones } = await openVenue(parseRules({}), ['main', 'main', 'main', 'main']);
    const routes = await fc.sample(fc.array(fc.nat(3), { minLength: 1, maxLength: 4 }), {
      numRuns: 40,
      seed: 39,
    });
    const people = routes.map((doors) => ({ ticket: crypto.randomUUID(), doors, isInside: false }));
    for (let round = 0; round < 4; round++) {
      for (const person of people.filter(({ doors }) => doors.length > round)) {
        passTime(1);
        const { db, reader } = phones[person.doors[round]!]!;
        const scan = await recordLocalScan(
          db,
          reader,
          scanOf(person.ticket, person.isInside ? 'exit' : 'entry'),
        );
        // A door that has not heard of the exit refuses the re-entry, and the person stays outside.
        person.isInside = scan!.decision === 'admitted';
      }
    }

    for (const { db, reader } of [...phones, ...phones]) await syncReader(db, reader);
    for (const phone of phones) {
      const answers = people.map(
        async ({ ticket }) => (await loadPreview(phone.db, phone.reader, scanOf(ticket))).answer,
      );
      expect(await Promise.all(answers)).toEqual(
        people.map(({ isInside }) => (isInside ? 'duplicate' : 'admitted')),
      );
      expect(await listConflicts(phone)).toEqual([]);
    }
  });

  it('linked phones count the same occupancy when an exit arrives before its entry', async () => {
    const { phones } = await openVenue(parseRules({}), ['main', 'main', 'main']);
    const [entrance, exit, observer] = phones as [TestPhone, TestPhone, TestPhone];
    await entrance.scan(certificate);
    await entrance.scan();
    passTime(1);
    await exit.scan(certificate, 'exit');
    for (const to of phones) for (const from of [exit, entrance]) await forward(from, to);
    for (const { db, reader, now } of [entrance, exit, observer])
      expect(await loadOccupancy(db, reader, now)).toMatchObject({ inside: 1 });
  });

  it('a long history is answered from a few records', async () => {
    const rules = parseRules({ zones: { main: { policy: 'limited', max: 10 } } });
    const { db, reader } = (await openVenue(rules, ['main'])).phones[0]!;
    const history = Array.from({ length: 400 }, (_, time) =>
      record({ certificate_uuid: certificate, type: time % 2 ? 'exit' : 'seen', time }),
    );
    const undos = history
      .slice(-3)
      .map(({ event_uuid: related }) =>
        record({ certificate_uuid: certificate, type: 'undo', related, time: 0 }),
      );
    const tx = db.transaction('pointage', 'readwrite');
    await Promise.all([...history, ...undos].map((entry) => tx.store.add(entry)));

    const records = await readVisitRecords(
      db.transaction('pointage').store,
      reader,
      Snapshot.empty,
      certificate,
      'main',
    );
    expect(records.length).toBeLessThan(20);
    expect(computeVisit(reader, records, 'main').last).toMatchObject({ type: 'seen', time: 396 });
    expect(await loadPreview(db, reader, scanOf(certificate))).toMatchObject({ answer: 'duplicate' });
  });
});

describe('Linked phones with a snapshot', () => {
  let door: Door;
  let sender: TestPhone;
  let receiver: TestPhone;
  let scan: TallyRecord;

  beforeEach(async () => {
    const venue = await openVenue(defaultRules, ['main', 'main']);
    door = venue.door;
    [sender, receiver] = venue.phones as [TestPhone, TestPhone];
    scan = await sender.scan();
    await syncReader(sender.db, sender.reader);
  });

  const download = async () =>
    expect(await downloadSnapshot(receiver.db, receiver.reader, () => {})).toBe('stored');
  const getAnswer = async () =>
    (await loadPreview(receiver.db, receiver.reader, scanOf(scan.certificate_uuid))).answer;
  /** The fake API sends no counters, so this is what the phone would add to them. */
  const countUncounted = async () => (await loadOccupancy(receiver.db, receiver.reader, receiver.now)).inside;
  const voidScan = () =>
    door.receive('staff', {
      certificate: scan.certificate_uuid,
      event: crypto.randomUUID(),
      timestamp: scan.time + 1,
      type: 'undo',
      related: scan.event_uuid,
    });

  async function syncTwice(): Promise<void> {
    await syncReader(receiver.db, receiver.reader);
    passTime(30);
    await syncReader(receiver.db, receiver.reader);
  }

  it('counts a scan of the snapshot once, and does not relay it', async () => {
    await download();
    await forward(sender, receiver);
    expect(await getAnswer()).toBe('duplicate');
    expect(await countUncounted()).toBe(0);
    expect(await hasScansToRelay(receiver.db, receiver.reader)).toBe(false);
    expect(await receiver.ledger.readScans(receiver.ledger.logs.get(sender.id)!, 0, 10)).toHaveLength(1);
  });

  it('stops waiting for a scan that a later snapshot contains', async () => {
    await forward(sender, receiver);
    expect(await countUncounted()).toBe(1);
    await download();
    const relay = vi.spyOn(door, 'relay');
    await syncReader(receiver.db, receiver.reader);
    expect(relay).not.toHaveBeenCalled();
    expect(await countUncounted()).toBe(0);
    expect(await getAnswer()).toBe('duplicate');
  });

  it('keeps a scan void that staff voided before the snapshot', async () => {
    voidScan();
    await download();
    await forward(sender, receiver);
    expect([await getAnswer(), await countUncounted()]).toEqual(['admitted', 0]);
    await syncTwice();
    expect([await getAnswer(), await countUncounted()]).toEqual(['admitted', 0]);
  });

  it('stops waiting for a relayed scan whose row is neither in the snapshot nor after it', async () => {
    await forward(sender, receiver);
    voidScan();
    await download();
    const relay = vi.spyOn(door, 'relay');
    await syncTwice();
    expect(relay).toHaveBeenCalledOnce();
    expect(await countUncounted()).toBe(0);
    expect((await receiver.db.get('pointage', scan.event_uuid))?.awaited).toBeUndefined();
    expect(await hasScansToRelay(receiver.db, receiver.reader)).toBe(false);
  });

  it('counts and relays a scan whose ID another reader has used in the snapshot', async () => {
    const other = await sender.scan();
    const { certificate_uuid: certificate, event_uuid: event, time: timestamp } = other;
    door.receive('rogue', { certificate, event, timestamp, type: 'exit', answer: 'absent' });
    await download();
    await forward(sender, receiver);
    expect((await loadPreview(receiver.db, receiver.reader, scanOf(certificate))).answer).toBe('duplicate');
    expect(await hasScansToRelay(receiver.db, receiver.reader)).toBe(true);
  });
});
