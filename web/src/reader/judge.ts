import { CertificateVerifier, validityAt, type Reading, type SigningKey } from '../shared/certificate';
import { serverNow } from '../shared/clock';
import {
  isOwn,
  openDatabase,
  type ActorsDb,
  type Direction,
  type StoredCertificate,
  type StoredReader,
  type TallyRecord,
} from '../shared/database';
import type { EventOutcome, ScanProblem } from '../shared/server';
import {
  isIncomplete,
  loadCursor,
  recordScan,
  rememberCertificate,
  updateRecord,
  yieldToEarlier,
} from '../shared/tally';
import type { AnswerView } from './answer-view';
import type { Session } from './session';

type ProblemReason = ScanProblem | 'malformed' | 'too-large' | 'not-saved';

interface About {
  /** The newest that is known of the certificate. */
  readonly certificate: StoredCertificate;
  /** The code that was shown is older than what is known. */
  readonly outdated: boolean;
  /** This device lacked scans or revocations when it looked the certificate up. */
  readonly incomplete?: boolean;
}

interface Scan extends About {
  readonly event: string;
  /** When this very scan was made, if the code had to be shown again. */
  readonly ownScanAt: number | null;
  /** An entry of somebody who had left. */
  readonly returning: boolean;
}

interface SeenBefore {
  readonly time: number;
  readonly readerName: string;
  readonly mine: boolean;
  /** The server has not heard of that scan yet. */
  readonly pending: boolean;
}

export type Answer =
  /** A reader that does not tally: it holds, nothing is recorded. */
  | (About & { readonly tone: 'valid' })
  /** An entry or an exit; local when nobody but this device was asked. */
  | (Scan & { readonly tone: 'first' | 'left'; readonly local: boolean })
  | (Scan & { readonly tone: 'unconfirmed' })
  | (About & { readonly tone: 'seen'; readonly first: SeenBefore | null })
  | (Partial<About> & {
      readonly tone: 'refused';
      readonly reason: ProblemReason;
      readonly time: number | null;
      readonly detail?: string;
    });

/** A yes that only this device gave, while it lacked scans or revocations. */
export function isUnreliableYes(answer: Answer): boolean {
  const isLocalYes = answer.tone === 'valid' || (answer.tone === 'first' && answer.local);
  return isLocalYes && answer.incomplete === true;
}

/** What became of asking the server about one scan. */
export type Asked =
  | { readonly kind: 'decided'; readonly outcome: EventOutcome }
  | { readonly kind: 'offline' }
  /** Asked, but no answer in time: it may have arrived. */
  | { readonly kind: 'unknown' };

/** From a code in view to an answer on the screen. */
export class Judge {
  private verifier: { keys: readonly SigningKey[]; verifier: CertificateVerifier } | null = null;

  constructor(
    private readonly session: Pick<Session, 'reader' | 'direction' | 'refreshKeys' | 'ask'>,
    private readonly database: () => Promise<ActorsDb> = openDatabase,
  ) {}

  async judgeText(text: string): Promise<Answer> {
    let reading = await this.read(text);
    if (reading.kind === 'foreign' && (await this.session.refreshKeys())) reading = await this.read(text);
    if (reading.kind !== 'signed') return refused(reading.kind);
    const { certificate, issuedAt, notBefore, expires, data } = reading.claims;
    return this.judge({
      certificate,
      campaign: this.session.reader.campaign.slug,
      version: issuedAt,
      revoked: false,
      validityStart: notBefore,
      validityEnd: expires,
      data,
      dataVersion: issuedAt,
    });
  }

  /** For a certificate found by its typed code or by name. */
  async judge(shown: StoredCertificate): Promise<Answer> {
    // before the lookups: a download that ends meanwhile was not part of them
    const incomplete = await this.isIncomplete();
    const certificate = await this.remember(shown);
    const { reader, direction } = this.session;
    const about = { certificate, outdated: certificate.version > shown.version, incomplete };
    // who is inside may leave, whatever became of the certificate
    if (reader.tally && direction === 'exit') return this.tally(about, direction);
    if (certificate.revoked) return refused('revoked', about);
    const validity = validityAt(certificate, serverNow(reader));
    if (validity !== 'valid') return refused(validity, about);
    return reader.tally ? this.tally(about, direction) : { tone: 'valid', ...about };
  }

  private async tally(about: About, direction: Direction): Promise<Answer> {
    const { reader } = this.session;
    try {
      const db = await this.database();
      const { kind, record } = await recordScan(db, reader, about.certificate.certificate, direction);
      if (kind === 'seen') return answerSeen(record, reader, about);
      const ownScanAt = kind === 'mine' ? record.time : null;
      const event = { event: record.event_uuid, ownScanAt, returning: record.returning ?? false, ...about };
      const asked = knownOutcome(record) ?? (await this.session.ask(record));
      const earlier =
        kind === 'new' && asked.kind === 'offline' ? await yieldToEarlier(db, reader, record) : null;
      if (earlier) return answerSeen(earlier, reader, about);
      const answer =
        asked.kind === 'decided'
          ? answerFromServer(event, asked.outcome, reader)
          : answerLocally(event, asked.kind, direction);
      await updateRecord(db, record.event_uuid, { answer: givenAnswer(answer) });
      return answer;
    } catch (error) {
      // no yes without a scan on disk
      const detail = error instanceof Error ? error.message : String(error);
      return { ...refused('not-saved', about), detail };
    }
  }

  private async read(text: string): Promise<Reading> {
    const { keys } = this.session.reader;
    if (this.verifier?.keys !== keys) this.verifier = { keys, verifier: new CertificateVerifier(keys) };
    return this.verifier.verifier.read(text);
  }

  private async isIncomplete(): Promise<boolean> {
    const { reader } = this.session;
    try {
      return isIncomplete(reader, await loadCursor(await this.database(), reader.uuid));
    } catch {
      // without its storage this device knows no revocation
      return true;
    }
  }

  private async remember(shown: StoredCertificate): Promise<StoredCertificate> {
    try {
      return await rememberCertificate(await this.database(), shown);
    } catch {
      // checking needs no storage; counting does, and says so itself
      return shown;
    }
  }
}

/** What the server has decided of a scan, as far as this device knows. */
export function knownOutcome({ sent, outcome, first, returning = false }: TallyRecord): Asked | null {
  if (sent === 0 || !outcome) return null;
  return { kind: 'decided', outcome: { outcome, first: first ?? null, returning } };
}

function answerSeen(record: TallyRecord, reader: StoredReader, about: About): Answer {
  const { time, reader_name: readerName, sent } = record;
  return {
    tone: 'seen',
    first: { time, readerName, mine: isOwn(reader, record.reader), pending: sent === 0 },
    ...about,
  };
}

function answerFromServer(event: Scan, decision: EventOutcome, reader: StoredReader): Answer {
  const { outcome, first, returning = false } = decision;
  const { certificate, outdated } = event;
  switch (outcome) {
    case 'first':
    case 'left':
      return { tone: outcome, local: false, ...event, returning, incomplete: false };
    case 'duplicate':
      return {
        tone: 'seen',
        first: first && { ...first, mine: isOwn(reader, first.reader), pending: false },
        certificate,
        outdated,
      };
    case 'unconfirmed':
    case 'undone':
    case 'reinstated':
    case 'unchanged':
    case 'resolved':
      // the last four are outcomes of undos and resolves, which nobody waits for
      return { tone: 'unconfirmed', ...event };
    default:
      return refused(outcome, { certificate, outdated });
  }
}

/** Offline a certificate nobody was seen with is let in, and marked so; when the server was asked and stayed silent it is not. */
function answerLocally(event: Scan, asked: 'offline' | 'unknown', direction: Direction): Answer {
  return asked === 'offline' && event.ownScanAt === null
    ? { tone: direction === 'exit' ? 'left' : 'first', local: true, ...event }
    : { tone: 'unconfirmed', ...event };
}

type Refused = Extract<Answer, { tone: 'refused' }>;

const refused = (reason: ProblemReason, about?: About): Refused => ({
  tone: 'refused',
  reason,
  time: timeOfProblem(reason, about?.certificate),
  ...about,
});

/** Since when, or until when, a certificate is refused. */
export function timeOfProblem(reason: ProblemReason, certificate?: StoredCertificate | null): number | null {
  if (reason === 'expired') return certificate?.validityEnd ?? null;
  return reason === 'early' ? (certificate?.validityStart ?? null) : null;
}

function givenAnswer(answer: Answer): NonNullable<TallyRecord['answer']> {
  if (answer.tone === 'first' || answer.tone === 'left') return answer.local ? 'local' : 'confirmed';
  return answer.tone === 'valid' ? 'confirmed' : answer.tone;
}

const maxWaiting = 8;

/** Takes codes from camera, scanner, field and list, one at a time and in order. */
export class ScanService {
  private readonly waiting: (string | StoredCertificate)[] = [];
  private isRunning = false;

  constructor(
    private readonly session: Session,
    private readonly view: AnswerView,
    private readonly onBusy: (busy: boolean) => void,
    private readonly onAnswer: (answer: Answer) => void,
  ) {}

  submit(shown: string | StoredCertificate): void {
    if (this.waiting.length < maxWaiting) this.waiting.push(shown);
    if (!this.isRunning) void this.run();
  }

  /** A scan that was not confirmed may have been decided meanwhile. */
  async recheck(): Promise<void> {
    const { answer } = this.view;
    if (this.isRunning || answer?.tone !== 'unconfirmed') return;
    const record = await (await openDatabase()).get('pointage', answer.event);
    if (record?.sent === 1 && this.view.answer === answer) this.submit(answer.certificate);
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    for (let shown = this.waiting.shift(); shown !== undefined; shown = this.waiting.shift()) {
      await this.view.whenFree();
      this.onBusy(true);
      await this.session.checkClock();
      const { judge } = this.session;
      const answer = await (typeof shown === 'string' ? judge.judgeText(shown) : judge.judge(shown));
      this.onBusy(false);
      this.view.show(answer, this.session.now);
      this.onAnswer(answer);
    }
    this.isRunning = false;
  }
}
