import {
  CertificateVerifier,
  getValidityAt,
  type VerificationResult,
  type SigningKey,
} from '../shared/certificate';
import { estimateApiTime } from '../shared/clock';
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
import type { EventOutcome } from '../shared/reader-api';
import {
  isIncomplete,
  loadCursor,
  recordScan,
  rememberCertificate,
  updateRecord,
  yieldToEarlier,
} from '../shared/tally';

export type RejectionReason = ScanProblem | 'malformed' | 'too-large' | 'not-saved';

interface CheckedCertificate {
  /** The newest known version of the certificate. */
  readonly certificate: StoredCertificate;
  /** Whether the scanned QR code holds an older version than `certificate`. */
  readonly outdated: boolean;
  /** Whether this device was still missing some scans or revocations when it checked the certificate. */
  readonly incomplete?: boolean;
}

interface RecordedScan extends CheckedCertificate {
  readonly event: string;
  /** When this ticket was first scanned, if the operator is retrying an unconfirmed scan. Otherwise null. */
  readonly unconfirmedScanAt: number | null;
  /** Whether this is a re-entry after an exit. */
  readonly returning: boolean;
}

/** The earlier entry of an attendee who is already checked in. */
interface EarlierEntry {
  readonly time: number;
  readonly readerName: string;
  /** Whether this reader made the earlier scan. */
  readonly mine: boolean;
  /** Whether the earlier scan has not reached the API yet. */
  readonly pending: boolean;
}

/**
 * The result of a scan, as shown to the operator. `tone` is the kind of result, and selects the colour, icon
 * and sound.
 */
export type ScanResult =
  /** The certificate is valid. Nothing is recorded, because this reader only verifies certificates. */
  | (CheckedCertificate & { readonly tone: 'valid' })
  /** An accepted entry (`first`) or exit (`left`). `local` means that this device decided without the API. */
  | (RecordedScan & { readonly tone: 'first' | 'left'; readonly local: boolean })
  /** The scan is stored, but the API has not confirmed it yet. */
  | (RecordedScan & { readonly tone: 'unconfirmed' })
  /** The attendee is already checked in. */
  | (CheckedCertificate & { readonly tone: 'seen'; readonly first: EarlierEntry | null })
  | (Partial<CheckedCertificate> & {
      readonly tone: 'refused';
      readonly reason: RejectionReason;
      readonly time: number | null;
      readonly detail?: string;
    });

/** Returns whether the result is an accepted entry or exit, which can be undone. */
export const isAcceptedScan = (
  result: ScanResult,
): result is Extract<ScanResult, { tone: 'first' | 'left' }> =>
  result.tone === 'first' || result.tone === 'left';

/**
 * Returns true if this phone accepted a ticket by itself before it had downloaded all scans and revocations.
 * Such a ticket might already be used or revoked.
 */
export function isAcceptedWithIncompleteData(result: ScanResult): boolean {
  const isLocalAccept = result.tone === 'valid' || (result.tone === 'first' && result.local);
  return isLocalAccept && result.incomplete === true;
}

/** The result of submitting one scan to the API. */
export type SubmitResult =
  | { readonly kind: 'decided'; readonly outcome: EventOutcome }
  | { readonly kind: 'offline' }
  /** The request timed out, but may have been processed. */
  | { readonly kind: 'unknown' };

/** The members of `ReaderSession` that `ScanEvaluator` uses. */
export interface ReaderSessionView {
  readonly reader: StoredReader;
  readonly direction: Direction;
  /** Reloads the signing keys and returns whether they changed. */
  refreshKeys(): Promise<boolean>;
  /** Submits a scan to the API. */
  submitScan(record: TallyRecord): Promise<SubmitResult>;
}

/** Verifies a scanned code, records the scan and determines the result to display. */
export class ScanEvaluator {
  private cachedVerifier: { keys: readonly SigningKey[]; verifier: CertificateVerifier } | null = null;

  constructor(
    private readonly session: ReaderSessionView,
    private readonly getDatabase: () => Promise<ActorsDb> = openDatabase,
  ) {}

  /** Verifies the signature of a scanned QR code, then evaluates its certificate. */
  async evaluateQrCode(text: string): Promise<ScanResult> {
    let verification = await this.verifyQrCode(text);
    if (verification.kind === 'foreign' && (await this.session.refreshKeys()))
      verification = await this.verifyQrCode(text);
    if (verification.kind !== 'signed') return createRefusedResult(verification.kind);
    const { certificate, issuedAt, notBefore, expires, data } = verification.claims;
    return this.evaluateCertificate({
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
  async evaluateCertificate(presented: StoredCertificate): Promise<ScanResult> {
    // Check for missing scans and revocations before deciding. If they finished downloading after the
    // decision but before this check, the result would not be flagged as `incomplete`.
    const incomplete = await this.isLocalDataIncomplete();
    const certificate = await this.saveCertificate(presented);
    const { reader, direction } = this.session;
    const context = { certificate, outdated: certificate.version > presented.version, incomplete };
    // Allow an exit even if the certificate has since expired or been revoked.
    if (reader.tally && direction === 'exit') return this.recordAndDecide(context, direction);
    if (certificate.revoked) return createRefusedResult('revoked', context);
    const validity = getValidityAt(certificate, estimateApiTime(reader));
    if (validity !== 'valid') return createRefusedResult(validity, context);
    return reader.tally ? this.recordAndDecide(context, direction) : { tone: 'valid', ...context };
  }

  private async recordAndDecide(context: CheckedCertificate, direction: Direction): Promise<ScanResult> {
    const { reader } = this.session;
    try {
      const db = await this.getDatabase();
      const { kind, record } = await recordScan(db, reader, context.certificate.certificate, direction);
      if (kind === 'seen') return createDuplicateResult(record, reader, context);
      const unconfirmedScanAt = kind === 'mine' ? record.time : null;
      const event = {
        event: record.event_uuid,
        unconfirmedScanAt,
        returning: record.returning ?? false,
        ...context,
      };
      const submission = getStoredOutcome(record) ?? (await this.session.submitScan(record));
      const earlier =
        kind === 'new' && submission.kind === 'offline' ? await yieldToEarlier(db, reader, record) : null;
      if (earlier) return createDuplicateResult(earlier, reader, context);
      const result =
        submission.kind === 'decided'
          ? createResultFromDecision(event, submission.outcome, reader)
          : createResultWithoutApi(event, submission.kind, direction);
      await updateRecord(db, record.event_uuid, { answer: toStoredResult(result) });
      return result;
    } catch (error) {
      // The scan could not be stored, so reject it.
      const detail = error instanceof Error ? error.message : String(error);
      return { ...createRefusedResult('not-saved', context), detail };
    }
  }

  /** Verifies the signature of a scanned QR code's text against the reader's signing keys. */
  private async verifyQrCode(text: string): Promise<VerificationResult> {
    const { keys } = this.session.reader;
    if (this.cachedVerifier?.keys !== keys)
      this.cachedVerifier = { keys, verifier: new CertificateVerifier(keys) };
    return this.cachedVerifier.verifier.verify(text);
  }

  private async isLocalDataIncomplete(): Promise<boolean> {
    const { reader } = this.session;
    try {
      return isIncomplete(reader, await loadCursor(await this.getDatabase(), reader.uuid));
    } catch {
      // If storage fails, this device cannot know about revocations, so its data counts as incomplete.
      return true;
    }
  }

  private async saveCertificate(presented: StoredCertificate): Promise<StoredCertificate> {
    try {
      return await rememberCertificate(await this.getDatabase(), presented);
    } catch {
      // Ignore the storage failure, because a reader that only verifies certificates needs no storage. A
      // reader that records scans reports the failure when it stores the scan.
      return presented;
    }
  }
}

/** Returns the API's decision on a scan, or null if this device has not received one yet. */
export function getStoredOutcome({
  sent,
  outcome,
  first,
  returning = false,
}: TallyRecord): SubmitResult | null {
  if (sent === 0 || !outcome) return null;
  return { kind: 'decided', outcome: { outcome, first: first ?? null, returning } };
}

function createDuplicateResult(
  record: TallyRecord,
  reader: StoredReader,
  context: CheckedCertificate,
): ScanResult {
  const { time, reader_name: readerName, sent } = record;
  return {
    tone: 'seen',
    first: { time, readerName, mine: isOwn(reader, record.reader), pending: sent === 0 },
    ...context,
  };
}

function createResultFromDecision(
  event: RecordedScan,
  decision: EventOutcome,
  reader: StoredReader,
): ScanResult {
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
      return createRefusedResult(outcome, { certificate, outdated });
  }
}

/**
 * Returns the result to show when the API gave no decision. The attendee is accepted only if the phone is
 * offline and the scan is new. In all other cases, such as a timeout, the result is `unconfirmed`.
 */
function createResultWithoutApi(
  event: RecordedScan,
  submission: 'offline' | 'unknown',
  direction: Direction,
): ScanResult {
  return submission === 'offline' && event.unconfirmedScanAt === null
    ? { tone: direction === 'exit' ? 'left' : 'first', local: true, ...event }
    : { tone: 'unconfirmed', ...event };
}

type RefusedResult = Extract<ScanResult, { tone: 'refused' }>;

const createRefusedResult = (reason: RejectionReason, context?: CheckedCertificate): RefusedResult => ({
  tone: 'refused',
  reason,
  time: getViolatedValidityTime(reason, context?.certificate),
  ...context,
});

/** Returns when the ticket expired (`expired`) or becomes valid (`early`). Null for other reasons. */
export function getViolatedValidityTime(
  reason: RejectionReason,
  certificate?: StoredCertificate | null,
): number | null {
  if (reason === 'expired') return certificate?.validityEnd ?? null;
  return reason === 'early' ? (certificate?.validityStart ?? null) : null;
}

function toStoredResult(result: ScanResult): NonNullable<TallyRecord['answer']> {
  if (result.tone === 'first' || result.tone === 'left') return result.local ? 'local' : 'confirmed';
  return result.tone === 'valid' ? 'confirmed' : result.tone;
}
