import { IDBFactory } from 'fake-indexeddb';
import { vi } from 'vitest';
import { Gossip, type LinkRejection } from '../../src/tallying/peers/gossip';
import { Ledger } from '../../src/tallying/peers/ledger';
import { createKeyPair, signMessage } from '../../src/tallying/peers/signatures';
import type { ActorsDb, Direction, StoredReader, TallyRecord } from '../../src/tallying/storage/database';
import { recordLocalScan } from '../../src/tallying/scans/scans';
import { scanOf, storedReader } from './readers';

export const passSeconds = 12 * 3600;

/** Signs like the API. `PeerTests` verifies that the API produces the same shapes. */
export class PassOffice {
  readonly key = createKeyPair();

  async revocations(readers: readonly string[], issued = Date.now() / 1000) {
    return signMessage((await this.key).privateKey, 'revocations', { readers, issued });
  }

  async news({ id, reader, ledger, now }: Pick<TestPhone, 'id' | 'reader' | 'ledger' | 'now'>, claims = {}) {
    const { privateKey, publicKey } = await this.key;
    const pass = {
      phone: id,
      reader: reader.id,
      name: reader.name,
      zone: reader.zone,
      zones: reader.zones,
      supervisor: reader.supervisor,
      key: ledger.publicKey,
      issued: now,
      expires: now + passSeconds,
      ...claims,
    };
    const revocations = await this.revocations([], 0);
    return {
      pass: await signMessage(privateKey, 'pass', pass),
      passKey: publicKey,
      revocations,
      phones: [],
      calls: [],
    };
  }
}

/** A phone's database, ledger and gossip, with a function in place of each data channel. */
export class TestPhone {
  readonly id = crypto.randomUUID();
  readonly gossips: Gossip[] = [];
  /** Every message that this phone has sent. */
  readonly sentMessages: string[] = [];
  readonly ended: (LinkRejection | null)[] = [];
  ledger!: Ledger;

  private constructor(
    public reader: StoredReader,
    readonly db: ActorsDb,
  ) {}

  static async open(
    name: string,
    office: PassOffice,
    settings: Partial<StoredReader> = {},
  ): Promise<TestPhone> {
    vi.resetModules();
    vi.stubGlobal('indexedDB', new IDBFactory());
    const { openDatabase } = await import('../../src/tallying/storage/database');
    const reader = { ...storedReader(crypto.randomUUID(), name), id: crypto.randomUUID(), ...settings };
    const phone = new TestPhone(reader, await openDatabase());
    await phone.restart();
    await phone.ledger.acceptPollResponse(await office.news(phone));
    return phone;
  }

  get now(): number {
    return Date.now() / 1000;
  }

  async restart(): Promise<void> {
    this.gossips.length = 0;
    this.ledger = await Ledger.open(this, () => Promise.resolve(this.db));
  }

  async scan(
    certificate: string = crypto.randomUUID(),
    direction: Direction = 'entry',
  ): Promise<TallyRecord> {
    const record = (await recordLocalScan(this.db, this.reader, scanOf(certificate, direction)))!;
    await this.share();
    return record;
  }

  async share(): Promise<void> {
    await this.ledger.signNewScans();
    for (const gossip of this.gossips) gossip.shareScans();
  }

  /** Returns the reader name of each stored scan. */
  async heard(): Promise<string[]> {
    return (await this.db.getAll('pointage'))
      .flatMap(({ own, reader_name }) => (own ? [] : reader_name))
      .sort();
  }

  /** One end of a link. */
  attach(own: string, other: string, send: (text: string) => void): Gossip {
    const gossip = new Gossip(this.ledger, {
      fingerprints: { own, other },
      send: (text) => {
        this.sentMessages.push(text);
        setTimeout(() => send(text));
      },
      onHandshakeComplete: () => {},
      onEnded: (refusal) => this.ended.push(refusal),
      onUpdate: (kind) =>
        this.gossips.forEach((each) =>
          kind === 'scans' ? each.shareScans() : each.shareHeadsAndRevocations(),
        ),
      onSpares: () => {},
    });
    this.gossips.push(gossip);
    return gossip;
  }

  /** Links two phones. Resolves when both have joined or both have ended the link. */
  async link(other: TestPhone): Promise<void> {
    const [one, two] = [crypto.randomUUID(), crypto.randomUUID()];
    const ended = this.ended.length + other.ended.length;
    const here: Gossip = this.attach(one, two, (text) => there.receive(text));
    const there = other.attach(two, one, (text) => here.receive(text));
    await until(
      () =>
        (here.isHandshakeComplete && there.isHandshakeComplete) ||
        this.ended.length + other.ended.length === ended + 2,
    );
  }
}

export const until = (condition: () => unknown) => vi.waitUntil(condition, { timeout: 60_000, interval: 5 });
