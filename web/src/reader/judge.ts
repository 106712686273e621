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
import type { ScanProblem } from '../shared/outcomes';
import type { EventOutcome } from '../shared/server';
import {
  isIncomplete,
  loadCursor,
  recordScan,
  rememberCertificate,
  updateRecord,
  yieldToEarlier,
} from '../shared/tally';

type ProblemReason = ScanProblem | 'malformed' | 'too-large' | 'not-saved';

interface CertificateContext {
  /** The newest known version of the certificate. */
  readonly certificate: StoredCertificate;
  /** Whether the scanned QR code holds an older version than `certificate`. */
  readonly outdated: boolean;
  /** Whether this device had not yet downloaded all scans and revocations when it looked the certificate up. */
  readonly incomplete?: boolean;
}

interface Scan extends CertificateContext {
  readonly event: string;
  /**
   * If this scan repeats one that the API had not confirmed, the time of the earlier scan. Otherwise null.
   */
  readonly ownScanAt: number | null;
  /** Whether this is a re-entry after an exit. */
  readonly returning: boolean;
}

/** The earlier entry of an attendee who is already checked in. */
interface SeenBefore {
  readonly time: number;
  readonly readerName: string;
  /** Whether this reader made the earlier scan. */
  readonly mine: boolean;
  /** Whether the earlier scan has not reached the API yet. */
  readonly pending: boolean;
}

/** The result shown to the operator. `tone` selects the colour, icon and sound. */
export type ScanResult =
  /** The certificate is valid. Nothing is recorded, because this reader only verifies certificates. */
  | (CertificateContext & { readonly tone: 'valid' })
  /** An accepted entry (`first`) or exit (`left`). `local` means that this device decided without the API. */
  | (Scan & { readonly tone: 'first' | 'left'; readonly local: boolean })
  /** The scan is stored, but the API has not confirmed it yet. */
  | (Scan & { readonly tone: 'unconfirmed' })
  /** The attendee is already checked in. */
  | (CertificateContext & { readonly tone: 'seen'; readonly first: SeenBefore | null })
  | (Partial<CertificateContext> & {
      readonly tone: 'refused';
      readonly reason: ProblemReason;
      readonly time: number | null;
      readonly detail?: string;
    });

/**
 * Returns whether the attendee was accepted using incomplete data: without the API, and before this device
 * had downloaded all scans and revocations.
 */
export function isUnreliableAccept(answer: ScanResult): boolean {
  const isLocalAccept = answer.tone === 'valid' || (answer.tone === 'first' && answer.local);
  return isLocalAccept && answer.incomplete === true;
}

/** The result of submitting one scan to the API. */
export type Submission =
  | { readonly kind: 'decided'; readonly outcome: EventOutcome }
  | { readonly kind: 'offline' }
  /** The request timed out, but may have been processed. */
  | { readonly kind: 'unknown' };

/** The members of `Session` that `ScanEvaluator` uses. */
export interface JudgeSession {
  readonly reader: StoredReader;
  readonly direction: Direction;
  /** Reloads the signing keys and returns whether they changed. */
  refreshKeys(): Promise<boolean>;
  /** Submits a scan to the API. */
  submit(record: TallyRecord): Promise<Submission>;
}

/** Verifies a scanned code, records the scan and determines the result to display. */
export class Judge {
  private verifier: { keys: readonly SigningKey[]; verifier: CertificateVerifier } | null = null;

  constructor(
    private readonly session: JudgeSession,
    private readonly database: () => Promise<ActorsDb> = openDatabase,
  ) {}

  async judgeText(text: string): Promise<ScanResult> {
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

  /**
   * Decides whether to accept a certificate, and records the scan. The certificate must be authentic: from a
   * verified QR code, a short code lookup or a name search.
   */
  async judge(shown: StoredCertificate): Promise<ScanResult> {
    // Check whether the downloaded data is complete before reading it. In the opposite order, the download
    // could finish in between, and a result based on partial data would be marked as complete.
    const incomplete = await this.isIncomplete();
    const certificate = await this.remember(shown);
    const { reader, direction } = this.session;
    const about = { certificate, outdated: certificate.version > shown.version, incomplete };
    // Allow an exit even if the certificate has since expired or been revoked.
    if (reader.tally && direction === 'exit') return this.tally(about, direction);
    if (certificate.revoked) return refused('revoked', about);
    const validity = validityAt(certificate, serverNow(reader));
    if (validity !== 'valid') return refused(validity, about);
    return reader.tally ? this.tally(about, direction) : { tone: 'valid', ...about };
  }

  private async tally(about: CertificateContext, direction: Direction): Promise<ScanResult> {
    const { reader } = this.session;
    try {
      const db = await this.database();
      const { kind, record } = await recordScan(db, reader, about.certificate.certificate, direction);
      if (kind === 'seen') return answerSeen(record, reader, about);
      const ownScanAt = kind === 'mine' ? record.time : null;
      const event = { event: record.event_uuid, ownScanAt, returning: record.returning ?? false, ...about };
      const submission = knownOutcome(record) ?? (await this.session.submit(record));
      const earlier =
        kind === 'new' && submission.kind === 'offline' ? await yieldToEarlier(db, reader, record) : null;
      if (earlier) return answerSeen(earlier, reader, about);
      const answer =
        submission.kind === 'decided'
          ? answerFromServer(event, submission.outcome, reader)
          : answerLocally(event, submission.kind, direction);
      await updateRecord(db, record.event_uuid, { answer: givenAnswer(answer) });
      return answer;
    } catch (error) {
      // The scan could not be stored, so reject it.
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
      // If storage fails, this device cannot know about revocations, so its data counts as incomplete.
      return true;
    }
  }

  private async remember(shown: StoredCertificate): Promise<StoredCertificate> {
    try {
      return await rememberCertificate(await this.database(), shown);
    } catch {
      // Ignore the storage failure, because a reader that only verifies certificates needs no storage. A
      // reader that records scans reports the failure when it stores the scan.
      return shown;
    }
  }
}

/** Returns the API's decision on a scan if it is stored on this device, or null. */
export function knownOutcome({ sent, outcome, first, returning = false }: TallyRecord): Submission | null {
  if (sent === 0 || !outcome) return null;
  return { kind: 'decided', outcome: { outcome, first: first ?? null, returning } };
}

function answerSeen(record: TallyRecord, reader: StoredReader, about: CertificateContext): ScanResult {
  const { time, reader_name: readerName, sent } = record;
  return {
    tone: 'seen',
    first: { time, readerName, mine: isOwn(reader, record.reader), pending: sent === 0 },
    ...about,
  };
}

function answerFromServer(event: Scan, decision: EventOutcome, reader: StoredReader): ScanResult {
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
      // Only `unconfirmed` is expected here. The other four are outcomes of undo and resolve events.
      return { tone: 'unconfirmed', ...event };
    default:
      return refused(outcome, { certificate, outdated });
  }
}

/**
 * Returns the result to show when the API gave no decision. If the phone is offline and the scan is new, the
 * attendee is accepted. After a timeout, or if the scan repeats an unconfirmed one, the result is
 * `unconfirmed`.
 */
function answerLocally(event: Scan, submission: 'offline' | 'unknown', direction: Direction): ScanResult {
  return submission === 'offline' && event.ownScanAt === null
    ? { tone: direction === 'exit' ? 'left' : 'first', local: true, ...event }
    : { tone: 'unconfirmed', ...event };
}

type Refused = Extract<ScanResult, { tone: 'refused' }>;

const refused = (reason: ProblemReason, about?: CertificateContext): Refused => ({
  tone: 'refused',
  reason,
  time: getProblemTime(reason, about?.certificate),
  ...about,
});

/** Returns the end of validity for `expired`, the start of validity for `early`, and otherwise null. */
export function getProblemTime(reason: ProblemReason, certificate?: StoredCertificate | null): number | null {
  if (reason === 'expired') return certificate?.validityEnd ?? null;
  return reason === 'early' ? (certificate?.validityStart ?? null) : null;
}

function givenAnswer(answer: ScanResult): NonNullable<TallyRecord['answer']> {
  if (answer.tone === 'first' || answer.tone === 'left') return answer.local ? 'local' : 'confirmed';
  return answer.tone === 'valid' ? 'confirmed' : answer.tone;
}
