import { isRefusal, type Refusal } from '../../admission/answers';
import { getHighestLimit } from '../../admission/rules';
import { dependsOnTime, findObjection } from '../../admission/terms';
import {
  CertificateVerifier,
  parseShortCode,
  type VerificationResult,
  type SigningKey,
} from '../../certificates/certificate';
import { estimateApiTime } from '../../common/clock';
import {
  checkRoom,
  openDatabase,
  runWithDatabase,
  type ActorsDb,
  type Direction,
  type StoredCertificate,
  type StoredReader,
  type TallyRecord,
} from '../../storage/database';
import { isStorageFull } from '../../storage/database-connection';
import { hashBarcode } from '../../certificates/barcode-hash';
import type { EventReply } from '../../api/reader-api';
import type { Snapshot } from '../../snapshot/snapshot';
import { loadSnapshot, loadSnapshotAt } from '../../snapshot/storage';
import {
  findCertificateByBarcode,
  hasOutdatedData,
  merge,
  mergeWithoutSaving,
  rememberCertificate,
} from '../../storage/certificates';
import { isIncomplete, loadCursor } from '../../storage/cursors';
import { recordAnswer, recordQuestion } from '../../scans/online-scan';
import { isAnswered, resumeQuestion, withdrawQuestion } from '../../scans/questions';
import { isOwn } from '../../scans/readers';
import { isRepeat } from '../../scans/repeats';
import {
  hasUnconfirmedNote,
  previewScan,
  recordLocalScan,
  recordRefusal,
  requiresNoteConfirmation,
  type Scan,
} from '../../scans/scans';
import { computeVisit, readVisitRecords } from '../../scans/visits';
import { isClockDoubt, withOffset, type ClockState } from '../session/device-clock';
import { InterruptedScan } from './interrupted-scan';
import type {
  BarcodeProblem,
  CheckedCertificate,
  EarlierEntry,
  RejectionReason,
  ScanAttempt,
  ScanResult,
  ShortCodeProblem,
} from './scan-result';
import { UnsavedScans } from './unsaved-scans';

/** The members of `ReaderSession` that `ScanEvaluator` uses. */
export interface ReaderSessionView {
  readonly reader: StoredReader;
  readonly direction: Direction;
  /** Whether recent requests have failed, so that scans should not wait for the API. */
  readonly isApiDown: boolean;
  readonly clockState: ClockState;
  readonly isStorageFull: boolean;
  /** Reloads the signing keys and returns whether they changed. */
  refreshKeys(): Promise<boolean>;
  /** Downloads the rules and the certificate changes. Waits only briefly for them. */
  refreshRulesAndCertificates(): Promise<void>;
  /**
   * Asks the API for the ticket that has another shop's barcode.
   * @param immediate Whether to skip the wait for a connected shop. Only the first reading of a scan waits.
   */
  findByBarcode(barcode: string, immediate: boolean): Promise<StoredCertificate | BarcodeProblem>;
  /** Asks the API for the current state of a scanned QR code's ticket. Returns null without an answer. */
  findByQrCode(text: string): Promise<StoredCertificate | null>;
  findByShortCode(code: string): Promise<StoredCertificate | ShortCodeProblem>;
  /**
   * Sends a question to the API. Returns the hub's reply for the caller to store, `asked` if any reply is stored
   * already, or `offline` if this device should answer by itself.
   */
  ask(question: TallyRecord): Promise<EventReply | 'asked' | 'offline'>;
}

/** Verifies a scanned code, records the scan and determines the result to display. */
export class ScanEvaluator {
  readonly interruptedScan = new InterruptedScan(
    () => this.session.reader,
    () => this.getDatabase(),
  );
  readonly unsavedScans = new UnsavedScans(() => this.session.reader);
  /** The barcodes by which the tickets of current scans were found on this device. They are never stored. */
  private readonly barcodes = new WeakMap<StoredCertificate, string>();
  /** The texts of the QR codes of current scans. They are never stored either. */
  private readonly qrCodes = new WeakMap<StoredCertificate, string>();
  private cachedVerifier: { keys: readonly SigningKey[]; verifier: CertificateVerifier } | null = null;

  constructor(
    private readonly session: ReaderSessionView,
    private readonly getDatabase: () => Promise<ActorsDb> = openDatabase,
  ) {}

  /**
   * Evaluates a scanned code: a signed QR code, a short code, or another shop's barcode.
   * @param alternatives Other readings of the same keystrokes, if a hand scanner may use another keyboard layout.
   */
  async evaluateCode(text: string, alternatives: readonly string[] = []): Promise<ScanResult> {
    let verification = await this.verifyQrCode(text);
    if (verification.kind === 'foreign' && (await this.session.refreshKeys()))
      verification = await this.verifyQrCode(text);
    if (verification.kind !== 'signed')
      return this.evaluateBarcode([text, ...alternatives], verification.kind);
    const { certificate, issuedAt, notBefore, expires, data } = verification.claims;
    const presented = {
      certificate,
      campaign: this.session.reader.campaign.slug,
      version: issuedAt,
      revoked: false,
      validityStart: notBefore,
      validityEnd: expires,
      data,
      dataVersion: issuedAt,
    };
    this.qrCodes.set(presented, text);
    return this.evaluateCertificate(presented);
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
      return await this.interruptedScan
        .runWithRetry((db) => this.recordAndDecide(db, attempt))
        .catch((error: unknown) => {
          if (!isStorageFull(error)) throw error;
          return this.askWithoutSaving(attempt);
        });
    } catch (error) {
      console.error(error);
      return { ...this.withoutStoredData(attempt), tone: 'unchecked', reason: 'not-saved' };
    }
  }

  /**
   * Downloads the name and the other data of a scanned ticket, if they may have been corrected since this device got
   * them, or if the code was a barcode, which contains none. Call it once the result is shown.
   * @returns The ticket with its name, or null if nothing was downloaded.
   */
  async downloadName({ attempt, certificate }: ScanResult): Promise<StoredCertificate | null> {
    const found = attempt && certificate && (await this.findCurrentData(attempt.certificate, certificate));
    if (!found) return null;
    const db = await this.getDatabase();
    return rememberIfPossible(db, await loadSnapshot(db, this.session.reader), found);
  }

  private async findCurrentData(
    presented: StoredCertificate,
    known: StoredCertificate,
  ): Promise<StoredCertificate | null> {
    const qrCode = this.qrCodes.get(presented);
    if (qrCode) return hasOutdatedData(known) ? this.session.findByQrCode(qrCode) : null;
    const barcode = this.barcodes.get(presented);
    const needsData = known.data ? hasOutdatedData(known) : this.session.reader.searchesOnline;
    const found = barcode && needsData ? await this.session.findByBarcode(barcode, true) : null;
    return typeof found === 'string' ? null : found;
  }

  /** @param problem Why the code is not one of the campaign's signed QR codes. */
  private async evaluateBarcode(
    readings: readonly string[],
    problem: Exclude<VerificationResult['kind'], 'signed'>,
  ): Promise<ScanResult> {
    const known = await this.findKnownBarcode(readings);
    if (known) return this.evaluateCertificate(known);
    if (problem !== 'malformed') return this.refuseCode(problem, isRefusal(problem) ? problem : null);
    const [text = ''] = readings;
    // Malformed codes are not recorded, because the camera often sees QR codes that are not tickets.
    if (!this.session.reader.barcodes)
      return (await this.evaluateShortCode(text)) ?? this.refuseCode(problem, null);

    let found: StoredCertificate | BarcodeProblem = 'unknown-barcode';
    for (const [index, reading] of readings.entries()) {
      if (found === 'unknown-barcode') found = await this.session.findByBarcode(reading, index > 0);
    }
    if (typeof found !== 'string') return this.evaluateCertificate(found);
    if (found !== 'unknown-barcode') return { tone: 'unchecked', reason: found };
    // Failed lookups are limited, so a serial number of eight digits is not tried as a short code.
    const mayBeShortCode = /\D/.test(text);
    return (mayBeShortCode ? await this.evaluateShortCode(text) : null) ?? this.refuseCode(found, 'unknown');
  }

  /** Returns null if the text is not the short code of a ticket. */
  private async evaluateShortCode(text: string): Promise<ScanResult | null> {
    const code = parseShortCode(text);
    if (code === null) return null;
    const found = this.session.isApiDown ? 'offline' : await this.session.findByShortCode(code);
    if (typeof found !== 'string') return this.evaluateCertificate(found);
    if (found === 'not-found') return null;
    return { tone: 'unchecked', reason: found === 'no-answer' ? found : `${found}-code` };
  }

  private async findKnownBarcode(readings: readonly string[]): Promise<StoredCertificate | undefined> {
    const { reader } = this.session;
    if (!reader.lookupKey) return undefined;
    try {
      for (const reading of readings) {
        const hash = await hashBarcode(reader.lookupKey, reading);
        const find = (db: ActorsDb) => findCertificateByBarcode(db, reader, hash);
        const certificate = await runWithDatabase(find, this.getDatabase);
        if (!certificate) continue;
        this.barcodes.set(certificate, reading);
        return certificate;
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
      const reader = this.readerForLocalAnswer;
      return findObjection(reader.rules, certificate, { zone, time: estimateApiTime(reader) });
    };
    let checked = stored;
    if (findRefusal(stored) || isClockDoubt(this.session.clockState)) {
      await this.session.refreshRulesAndCertificates();
      checked = await this.checkCertificateIfPossible(stored.attempt);
    }
    const { clockState } = this.session;
    checked = { ...checked, reliesOnClock: this.reliesOnClock(checked) };
    if (checked.reliesOnClock && isClockDoubt(clockState))
      return { ...checked, tone: 'unchecked', reason: `clock-${clockState}` };
    const reason = findRefusal(checked);
    if (reason === 'duplicate') return { ...checked, tone: 'duplicate', first: null };
    if (reason) return { ...checked, tone: 'refused', reason };
    return hasUnconfirmedNote(checked.attempt, checked.certificate)
      ? { ...checked, tone: 'note', event: null }
      : { ...checked, tone: 'valid' };
  }

  private async recordAndDecide(db: ActorsDb, attempt: ScanAttempt): Promise<ScanResult> {
    const { reader, clockState, isApiDown } = this.session;
    await this.unsavedScans.moveTo(db);
    const [{ snapshot, incomplete }, openQuestion] = await Promise.all([
      this.loadDownloadedData(db),
      resumeQuestion(db, reader, attempt),
    ]);
    if (attempt.isDeclined) {
      const checked = await this.checkCertificate(db, attempt);
      if (openQuestion) await withdrawQuestion(db, reader, openQuestion.event_uuid);
      await recordRefusal(db, reader, attempt.certificate.certificate, 'declined');
      return { ...checked, tone: 'refused', reason: 'declined' };
    }
    if (openQuestion) {
      // A rescan repeats the question, including the refusals that a supervisor had waived.
      const repeated = { ...attempt, override: openQuestion.override ?? [] };
      const unconfirmedScanAt = attempt.confirmedNote === undefined ? openQuestion.time : null;
      return this.askApi(db, repeated, openQuestion, unconfirmedScanAt);
    }
    const mayBeCard = getHighestLimit(reader.rules, reader.zone) > 0;
    const lacksTime = isApiDown && isClockDoubt(clockState);
    if (mayBeCard && !lacksTime && attempt.direction === 'entry' && !attempt.isRepeatConfirmed) {
      const certificate = await rememberCertificate(db, snapshot, attempt.certificate);
      if (await isRepeat(db, reader, certificate))
        return { ...this.toChecked(attempt, certificate, incomplete), tone: 'repeat' };
    }
    if (this.session.isApiDown) {
      const certificate = await rememberCertificate(db, snapshot, attempt.certificate);
      return this.decideLocally(db, this.toChecked(attempt, certificate, incomplete));
    }

    const outcome = await recordQuestion(db, reader, snapshot, attempt);
    const checked = this.toChecked(attempt, outcome.certificate, incomplete);
    switch (outcome.kind) {
      case 'recorded':
        return this.askApi(db, attempt, outcome.question, null);
      case 'note':
        return { ...checked, tone: 'note', event: null };
      case 'awaiting-issue':
        return this.decideLocally(db, checked);
      case 'depends-on-peers': {
        const mayBeStale = isRefusal(outcome.answer) && outcome.answer !== 'duplicate';
        return this.decideLocally(db, mayBeStale ? await this.checkWithFreshData(db, attempt) : checked);
      }
    }
  }

  private async askApi(
    db: ActorsDb,
    attempt: ScanAttempt,
    question: TallyRecord,
    unconfirmedScanAt: number | null,
  ): Promise<ScanResult> {
    const { reader } = this.session;
    const event = question.event_uuid;
    const delivery = isAnswered(question) ? 'asked' : await this.session.ask(question);
    const reply = typeof delivery === 'string' ? null : delivery;
    // The snapshot may have been replaced during the wait, or an attendee erased from it.
    const { snapshot, incomplete } = await this.loadDownloadedData(db);
    const onClosing = () => this.interruptedScan.track(event);
    const outcome = await recordAnswer(db, reader, snapshot, { scan: attempt, event, reply }, onClosing);
    const checked = this.toChecked(attempt, outcome.certificate, incomplete);
    switch (outcome.kind) {
      case 'closed':
        return this.createResult(db, checked, outcome.record, unconfirmedScanAt);
      case 'note':
        return { ...checked, tone: 'note', event };
      case 'withdrawn':
        // The page was suspended while it waited, and a sync gave the question up.
        return this.recordAndDecide(db, attempt);
      case 'unanswered':
        if (delivery !== 'offline') return { ...checked, tone: 'unconfirmed', event, unconfirmedScanAt };
        await withdrawQuestion(db, reader, event);
        return this.decideLocally(db, checked);
    }
  }

  /** Lets the API answer while the database is full. This device decides nothing, because it could not store it. */
  private async askWithoutSaving(attempt: ScanAttempt): Promise<ScanResult> {
    const { reader } = this.session;
    const { unsavedScans } = this;
    const db = await this.getDatabase();
    const id = attempt.certificate.certificate;
    const snapshot = await loadSnapshot(db, reader);
    const known = await mergeWithoutSaving(db, snapshot, attempt.certificate);
    const check = (certificate: StoredCertificate) => ({
      ...this.toChecked(attempt, certificate, false),
      isUnsaved: true,
    });
    if (attempt.isDeclined) {
      await unsavedScans.giveUp(db, (question) => question.certificate_uuid === id);
      return { ...check(known), tone: 'refused', reason: 'declined' };
    }
    const isCharged = attempt.direction === 'entry' && !attempt.isRepeatConfirmed;
    if (isCharged && (unsavedScans.isRepeat(id) || (await isRepeat(db, reader, known))))
      return { ...check(known), tone: 'repeat' };
    const history = await readVisitRecords(
      db.transaction('pointage').store,
      reader,
      snapshot,
      id,
      reader.zone,
    );
    const { answer, dependsOnPeers } = previewScan(reader, toScan(check(known)), history, 0);
    // The API lacks the ticket or some of its scans, so its answer could be wrong.
    if (known.isAwaitingIssue || dependsOnPeers)
      return { ...check(known), tone: 'unchecked', reason: 'storage-full' };
    if (requiresNoteConfirmation(answer) && hasUnconfirmedNote(attempt, known))
      return { ...check(known), tone: 'note', event: null };

    const outcome = await unsavedScans.ask(db, attempt);
    if (typeof outcome === 'string')
      return {
        ...check(known),
        tone: 'unchecked',
        reason: outcome === 'offline' ? 'storage-full' : 'no-answer',
      };
    const { question, reply } = outcome;
    const checked = check(
      reply.ticket ? merge(known, { ...reply.ticket, certificate: id, campaign: known.campaign }) : known,
    );
    if (requiresNoteConfirmation(question.decision) && hasUnconfirmedNote(attempt, checked.certificate)) {
      unsavedScans.keepOpen(question.event_uuid);
      return { ...checked, tone: 'note', event: question.event_uuid };
    }
    unsavedScans.close(question);
    return this.createResult(db, checked, question, null);
  }

  /** While the clock is in doubt, the answers that do not depend on it are given as of the last known time. */
  private get readerForLocalAnswer(): StoredReader {
    const { reader, clockState } = this.session;
    return isClockDoubt(clockState) ? withOffset(reader, reader.configuredAt - Date.now() / 1000) : reader;
  }

  private reliesOnClock({ attempt, certificate, zone }: CheckedCertificate): boolean {
    const { reader, clockState } = this.session;
    const isBarred = certificate.revoked || certificate.blocked === true;
    const isRefusedAnyway = isBarred && attempt.direction === 'entry' && attempt.override.length === 0;
    if (clockState === 'measured' || isRefusedAnyway) return false;
    return dependsOnTime(reader.rules, certificate, zone, reader.configuredAt);
  }

  private async decideLocally(db: ActorsDb, stored: CheckedCertificate): Promise<ScanResult> {
    const { clockState, isStorageFull: wasFull } = this.session;
    // One scan might fit into a full storage. Even with room, the phone has missed what the other doors have seen.
    if (wasFull) await checkRoom(db);
    const incomplete = stored.incomplete === true || wasFull;
    const checked = { ...stored, incomplete, reliesOnClock: this.reliesOnClock(stored) };
    if (checked.reliesOnClock && isClockDoubt(clockState))
      return { ...checked, tone: 'unchecked', reason: `clock-${clockState}` };
    const record = await recordLocalScan(
      db,
      this.readerForLocalAnswer,
      toScan(checked),
      !hasUnconfirmedNote(checked.attempt, checked.certificate),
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
    const max = terms?.policy === 'limited' && !checked.incomplete && !checked.isUnsaved ? terms.max : null;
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
    const { snapshot, incomplete } = await this.loadDownloadedData(db);
    const certificate = await rememberIfPossible(db, snapshot, attempt.certificate);
    // A full database has missed the latest changes.
    return this.toChecked(attempt, certificate, incomplete || this.session.isStorageFull);
  }

  /** Call it before reading a certificate. A download that finished after the certificate was read must not count. */
  private async loadDownloadedData(db: ActorsDb) {
    const { reader } = this.session;
    const cursor = await loadCursor(db, reader.uuid);
    const snapshot = await loadSnapshotAt(db, reader, cursor);
    const hasLostSnapshot = cursor.snapshot !== undefined && snapshot.header === null;
    return { snapshot, incomplete: hasLostSnapshot || isIncomplete(reader, cursor) };
  }

  private toChecked(
    attempt: ScanAttempt,
    certificate: StoredCertificate,
    incomplete: boolean,
  ): CheckedCertificate {
    const presented = attempt.certificate;
    const { zone } = this.session.reader;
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

const rememberIfPossible = (db: ActorsDb, snapshot: Snapshot, entry: StoredCertificate) =>
  rememberCertificate(db, snapshot, entry).catch((error: unknown) => {
    if (!isStorageFull(error)) throw error;
    return mergeWithoutSaving(db, snapshot, entry);
  });

const toScan = ({ attempt, certificate }: CheckedCertificate): Scan => ({ ...attempt, certificate });
