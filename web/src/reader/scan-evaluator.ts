import { isRefusal, type Refusal } from '../shared/admission/answers';
import { findObjection } from '../shared/admission/terms';
import { CertificateVerifier, type VerificationResult, type SigningKey } from '../shared/certificate';
import { estimateApiTime } from '../shared/clock';
import {
  openDatabase,
  runWithDatabase,
  type ActorsDb,
  type Direction,
  type StoredCertificate,
  type StoredReader,
  type TallyRecord,
} from '../shared/database';
import { hashBarcode } from '../shared/barcode-hash';
import { loadSnapshot } from '../shared/snapshot/storage';
import { findCertificateByBarcode, rememberCertificate } from '../shared/tally/certificates';
import { isIncomplete, loadCursor } from '../shared/tally/cursors';
import {
  closeQuestion,
  isAnswered,
  recordQuestion,
  resumeQuestion,
  withdrawQuestion,
} from '../shared/tally/questions';
import { isOwn } from '../shared/tally/readers';
import { previewScan, recordLocalScan, recordRefusal, type Scan } from '../shared/tally/scans';
import { computeVisit, readVisitRecords } from '../shared/tally/visits';
import { InterruptedScan } from './interrupted-scan';
import type {
  BarcodeProblem,
  CheckedCertificate,
  EarlierEntry,
  RejectionReason,
  ScanAttempt,
  ScanResult,
} from './scan-result';

/** The members of `ReaderSession` that `ScanEvaluator` uses. */
export interface ReaderSessionView {
  readonly reader: StoredReader;
  readonly direction: Direction;
  /** Whether recent requests have failed, so that scans should not wait for the API. */
  readonly isApiDown: boolean;
  /** Reloads the signing keys and returns whether they changed. */
  refreshKeys(): Promise<boolean>;
  /** Downloads the rules and the certificate changes. Waits only briefly for them. */
  refreshRulesAndCertificates(): Promise<void>;
  /** Asks the API for the ticket that has another shop's barcode. */
  findByBarcode(barcode: string): Promise<StoredCertificate | BarcodeProblem>;
  /** Sends a question to the API and stores any reply. Returns `offline` if this device should answer by itself. */
  ask(question: TallyRecord): Promise<'asked' | 'offline'>;
}

/** Verifies a scanned code, records the scan and determines the result to display. */
export class ScanEvaluator {
  readonly interruptedScan = new InterruptedScan(
    () => this.session.reader,
    () => this.getDatabase(),
  );
  private cachedVerifier: { keys: readonly SigningKey[]; verifier: CertificateVerifier } | null = null;

  constructor(
    private readonly session: ReaderSessionView,
    private readonly getDatabase: () => Promise<ActorsDb> = openDatabase,
  ) {}

  /**
   * Evaluates a scanned code: a signed QR code, or another shop's barcode.
   * @param alternatives Other readings of the same keystrokes, if a hand scanner may use another keyboard layout.
   */
  async evaluateCode(text: string, alternatives: readonly string[] = []): Promise<ScanResult> {
    let verification = await this.verifyQrCode(text);
    if (verification.kind === 'foreign' && (await this.session.refreshKeys()))
      verification = await this.verifyQrCode(text);
    if (verification.kind !== 'signed')
      return this.evaluateBarcode([text, ...alternatives], verification.kind);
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

  /** Evaluates an authentic certificate: from a verified QR code, a lookup or a search. */
  evaluateCertificate(
    certificate: StoredCertificate,
    direction = this.session.direction,
  ): Promise<ScanResult> {
    return this.evaluateAttempt({ certificate, direction, override: [] });
  }

  /** Evaluates a new scan, or continues one after the operator has overridden a refusal or read a note. */
  async evaluateAttempt(attempt: ScanAttempt): Promise<ScanResult> {
    if (!this.session.reader.tally) return this.verifyOnly(await this.checkCertificateIfPossible(attempt));
    try {
      return await this.interruptedScan.runWithRetry(async (db) =>
        this.recordAndDecide(db, await this.checkCertificate(db, attempt)),
      );
    } catch (error) {
      // The scan could not be stored, so reject it.
      const detail = error instanceof Error ? error.message : String(error);
      return { ...this.withoutStoredData(attempt), tone: 'refused', reason: 'not-saved', detail };
    }
  }

  /** @param problem Why the code is not one of the campaign's signed QR codes. */
  private async evaluateBarcode(
    readings: readonly string[],
    problem: Exclude<VerificationResult['kind'], 'signed'>,
  ): Promise<ScanResult> {
    const known = await this.findKnownBarcode(readings);
    if (known) return this.evaluateCertificate(known);
    if (problem !== 'malformed') return this.refuseCode(problem, isRefusal(problem) ? problem : null);
    // Malformed codes are not recorded, because the camera often sees QR codes that are not tickets.
    if (!this.session.reader.barcodes) return this.refuseCode(problem, null);

    let found: StoredCertificate | BarcodeProblem = 'unknown-barcode';
    for (const reading of readings) {
      if (found === 'unknown-barcode') found = await this.session.findByBarcode(reading);
    }
    return typeof found === 'string' ? this.refuseCode(found, 'unknown') : this.evaluateCertificate(found);
  }

  private async findKnownBarcode(readings: readonly string[]): Promise<StoredCertificate | undefined> {
    const { reader } = this.session;
    if (!reader.lookupKey) return undefined;
    try {
      for (const reading of readings) {
        const hash = await hashBarcode(reader.lookupKey, reading);
        const find = (db: ActorsDb) => findCertificateByBarcode(db, reader, hash);
        const certificate = await runWithDatabase(find, this.getDatabase);
        if (certificate) return certificate;
      }
    } catch (error) {
      // The API can still look up the barcode.
      console.warn(error);
    }
    return undefined;
  }

  /** @param answer The refusal to record, if any. The code itself is never stored. */
  private async refuseCode(reason: RejectionReason, answer: Refusal | null): Promise<ScanResult> {
    const { reader } = this.session;
    if (reader.tally && answer) {
      await this.getDatabase()
        .then((db) => recordRefusal(db, reader, '', answer))
        .catch(console.warn);
    }
    return { tone: 'refused', reason };
  }

  /** Answers for a reader that records nothing. Only the rules that do not depend on other scans apply. */
  private async verifyOnly(stored: CheckedCertificate): Promise<ScanResult> {
    if (stored.attempt.isDeclined) return { ...stored, tone: 'refused', reason: 'declined' };
    const findRefusal = ({ certificate, zone }: CheckedCertificate) => {
      const { reader } = this.session;
      return findObjection(reader.rules, certificate, { zone, time: estimateApiTime(reader) });
    };
    let checked = stored;
    if (findRefusal(stored)) {
      await this.session.refreshRulesAndCertificates();
      checked = await this.checkCertificateIfPossible(stored.attempt);
    }
    const reason = findRefusal(checked);
    if (reason === 'duplicate') return { ...checked, tone: 'duplicate', first: null };
    if (reason) return { ...checked, tone: 'refused', reason };
    return hasUnconfirmedNote(checked)
      ? { ...checked, tone: 'note', event: null }
      : { ...checked, tone: 'valid' };
  }

  private async recordAndDecide(db: ActorsDb, checked: CheckedCertificate): Promise<ScanResult> {
    const { reader } = this.session;
    const scan = toScan(checked);
    const openQuestion = await resumeQuestion(db, reader, scan);
    if (checked.attempt.isDeclined) {
      if (openQuestion) await withdrawQuestion(db, reader, openQuestion.event_uuid);
      await recordRefusal(db, reader, scan.certificate.certificate, 'declined');
      return { ...checked, tone: 'refused', reason: 'declined' };
    }
    if (openQuestion) {
      // A rescan repeats the question, including the refusals that a supervisor had waived.
      const attempt = { ...checked.attempt, override: openQuestion.override ?? [] };
      const unconfirmedScanAt = attempt.confirmedNote === undefined ? openQuestion.time : null;
      return this.askApi(db, { ...checked, attempt }, openQuestion, unconfirmedScanAt);
    }
    if (this.session.isApiDown || scan.certificate.isAwaitingIssue) return this.decideLocally(db, checked);

    const { answer, dependsOnPeers } = await previewScan(db, reader, scan);
    if (answer === 'admitted' && hasUnconfirmedNote(checked))
      return { ...checked, tone: 'note', event: null };
    if (dependsOnPeers) {
      const mayBeStale = isRefusal(answer) && answer !== 'duplicate';
      return this.decideLocally(
        db,
        mayBeStale ? await this.checkWithFreshData(db, checked.attempt) : checked,
      );
    }
    return this.askApi(db, checked, await recordQuestion(db, reader, scan), null);
  }

  private async askApi(
    db: ActorsDb,
    checked: CheckedCertificate,
    question: TallyRecord,
    unconfirmedScanAt: number | null,
  ): Promise<ScanResult> {
    const { reader } = this.session;
    const event = question.event_uuid;
    const delivery = isAnswered(question) ? 'asked' : await this.session.ask(question);
    // A background sync may have received the answer too, so read it from the database.
    const record = await db.get('pointage', event);
    if (!record || !isAnswered(record)) {
      if (delivery === 'asked') return { ...checked, tone: 'unconfirmed', event, unconfirmedScanAt };
      await withdrawQuestion(db, reader, event);
      return this.decideLocally(db, checked);
    }

    // The reply has updated the certificate, and may have brought a note.
    const current = await this.checkCertificate(db, checked.attempt);
    if (record.decision === 'admitted' && hasUnconfirmedNote(current))
      return { ...current, tone: 'note', event };
    this.interruptedScan.track(event);
    // If the page was suspended while it waited, a sync may have withdrawn the question.
    if (!(await closeQuestion(db, reader, event))) return this.recordAndDecide(db, current);
    return this.createResult(db, current, record, unconfirmedScanAt);
  }

  private async decideLocally(db: ActorsDb, checked: CheckedCertificate): Promise<ScanResult> {
    const record = await recordLocalScan(
      db,
      this.session.reader,
      toScan(checked),
      !hasUnconfirmedNote(checked),
      (event) => this.interruptedScan.track(event),
    );
    return record ? this.createResult(db, checked, record, null) : { ...checked, tone: 'note', event: null };
  }

  /** Converts an answered scan to its result. */
  private async createResult(
    db: ActorsDb,
    checked: CheckedCertificate,
    record: TallyRecord,
    unconfirmedScanAt: number | null,
  ): Promise<ScanResult> {
    const { decision: answer, terms, zone = checked.zone } = record;
    if (answer === 'duplicate') {
      return { ...checked, zone, tone: 'duplicate', first: await this.findEarlierEntry(db, record, zone) };
    }
    if (isRefusal(answer) || answer === 'absent')
      return { ...checked, zone, tone: 'refused', reason: answer };
    const scan = { ...checked, zone, event: record.event_uuid, unconfirmedScanAt };
    if (answer !== 'admitted' && answer !== 'left') return { ...scan, tone: 'unconfirmed' };

    const local = record.acceptedLocally === true;
    const max = terms?.policy === 'limited' && !checked.incomplete ? terms.max : null;
    return {
      ...scan,
      tone: answer === 'left' ? 'left' : 'admitted',
      local,
      incomplete: local && checked.incomplete === true,
      returning: record.returning ?? false,
      usage:
        max === null
          ? null
          : {
              used: computeVisit(this.session.reader, await this.loadHistory(db, record, zone), zone).entries,
              max,
            },
    };
  }

  private async findEarlierEntry(
    db: ActorsDb,
    record: TallyRecord,
    zone: string,
  ): Promise<EarlierEntry | null> {
    const { reader } = this.session;
    if (record.first) return { ...record.first, mine: isOwn(reader, record.first.reader), pending: false };
    const history = await this.loadHistory(db, record, zone);
    const { lastEntry } = computeVisit(reader, history, zone);
    const entry = history.find(({ event_uuid }) => event_uuid === lastEntry?.id);
    if (!entry) return null;
    const { time, reader_name: readerName, sent } = entry;
    return { time, readerName, mine: isOwn(reader, entry.reader), pending: sent === 0 };
  }

  private async loadHistory(db: ActorsDb, { certificate_uuid: certificate }: TallyRecord, zone: string) {
    const { reader } = this.session;
    const snapshot = await loadSnapshot(db, reader);
    return readVisitRecords(db.transaction('pointage').store, reader, snapshot, certificate, zone);
  }

  /** Verifies the signature of a scanned QR code's text against the reader's signing keys. */
  private async verifyQrCode(text: string): Promise<VerificationResult> {
    const { keys } = this.session.reader;
    if (this.cachedVerifier?.keys !== keys)
      this.cachedVerifier = { keys, verifier: new CertificateVerifier(keys) };
    return this.cachedVerifier.verifier.verify(text);
  }

  private async checkWithFreshData(db: ActorsDb, attempt: ScanAttempt): Promise<CheckedCertificate> {
    await this.session.refreshRulesAndCertificates();
    return this.checkCertificate(db, attempt);
  }

  /** Combines the presented certificate with what this device knows about it. */
  private async checkCertificate(db: ActorsDb, attempt: ScanAttempt): Promise<CheckedCertificate> {
    const { reader } = this.session;
    const presented = attempt.certificate;
    const { zone } = reader;
    // Read the cursor first. A download that finished after the certificate was read must not count.
    const cursor = await loadCursor(db, reader.uuid);
    const snapshot = await loadSnapshot(db, reader);
    const hasLostSnapshot = cursor.snapshot !== undefined && snapshot.header === null;
    const incomplete = hasLostSnapshot || isIncomplete(reader, cursor);
    const certificate = await rememberCertificate(db, snapshot, presented);
    // A walk-in has version 0 until the API's version arrives. It has no QR code that could be outdated.
    const outdated = presented.version > 0 && !certificate.erased && certificate.version > presented.version;
    return { attempt, zone, certificate, outdated, incomplete };
  }

  /** For a reader that only verifies certificates, which also works without storage. */
  private checkCertificateIfPossible(attempt: ScanAttempt): Promise<CheckedCertificate> {
    const check = (db: ActorsDb) => this.checkCertificate(db, attempt);
    return runWithDatabase(check, this.getDatabase).catch(() => this.withoutStoredData(attempt));
  }

  private withoutStoredData(attempt: ScanAttempt): CheckedCertificate {
    const { zone } = this.session.reader;
    return { attempt, zone, certificate: attempt.certificate, outdated: false, incomplete: true };
  }
}

const toScan = ({ attempt, certificate }: CheckedCertificate): Scan => ({ ...attempt, certificate });

const hasUnconfirmedNote = ({ attempt, certificate: { note } }: CheckedCertificate): boolean =>
  Boolean(note) && note !== attempt.confirmedNote;
