import { isRefusal } from '../../admission/answers';
import { getHighestLimit } from '../../admission/rules';
import { dependsOnTime, findObjection } from '../../admission/terms';
import { estimateApiTime } from '../../common/clock';
import { recordAnswer, recordQuestion } from '../../scans/online-scan';
import { isAnswered, resumeQuestion, withdrawQuestion } from '../../scans/questions';
import { isRepeat } from '../../scans/repeats';
import {
  hasUnconfirmedNote,
  previewScan,
  recordLocalScan,
  recordRefusal,
  requiresNoteConfirmation,
  type Scan,
} from '../../scans/scans';
import { readVisitRecords } from '../../scans/visits';
import { loadSnapshot } from '../../snapshot/storage';
import { merge, mergeWithoutSaving, rememberCertificate } from '../../storage/certificates';
import {
  checkRoom,
  openDatabase,
  type ActorsDb,
  type StoredCertificate,
  type StoredReader,
  type TallyRecord,
} from '../../storage/database';
import { isStorageFull } from '../../storage/database-connection';
import { isClockDoubt, withOffset } from '../session/device-clock';
import { createResult } from './answered-result';
import { CertificateChecker, rememberIfPossible } from './certificate-checker';
import { CodeResolver } from './code-resolver';
import { InterruptedScan } from './interrupted-scan';
import type { ReaderSessionView } from './reader-session-view';
import type { CheckedCertificate, ScanAttempt, ScanResult } from './scan-result';
import { UnsavedScans } from './unsaved-scans';

/** Verifies a scanned code, records the scan and determines the result to display. */
export class ScanEvaluator {
  readonly interruptedScan = new InterruptedScan(
    () => this.session.reader,
    () => this.getDatabase(),
  );
  readonly unsavedScans = new UnsavedScans(() => this.session.reader);
  private readonly codes: CodeResolver;
  private readonly checker: CertificateChecker;

  constructor(
    private readonly session: ReaderSessionView,
    private readonly getDatabase: () => Promise<ActorsDb> = openDatabase,
  ) {
    this.codes = new CodeResolver(session, getDatabase);
    this.checker = new CertificateChecker(session, getDatabase);
  }

  /**
   * Evaluates a scanned code: a signed QR code, a short code, or another shop's barcode.
   * @param alternatives Other readings of the same keystrokes, if a hand scanner may use another keyboard layout.
   */
  async evaluateCode(text: string, alternatives: readonly string[] = []): Promise<ScanResult> {
    const resolution = await this.codes.resolve(text, alternatives);
    return 'result' in resolution ? resolution.result : this.evaluateCertificate(resolution.certificate);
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
    if (!this.session.reader.tally) return this.verifyOnly(await this.checker.checkIfPossible(attempt));
    try {
      return await this.interruptedScan
        .runWithRetry((db) => this.recordAndDecide(db, attempt))
        .catch((error: unknown) => {
          if (!isStorageFull(error)) throw error;
          return this.askWithoutSaving(attempt);
        });
    } catch (error) {
      console.error(error);
      return { ...this.checker.withoutStoredData(attempt), tone: 'unchecked', reason: 'not-saved' };
    }
  }

  /**
   * Downloads the name and the other data of a scanned ticket, if they may have been corrected since this device got
   * them, or if the code was a barcode, which contains none. Call it once the result is shown.
   * @returns The ticket with its name, or null if nothing was downloaded.
   */
  async downloadName({ attempt, certificate }: ScanResult): Promise<StoredCertificate | null> {
    const found =
      attempt && certificate && (await this.codes.findCurrentData(attempt.certificate, certificate));
    if (!found) return null;
    const db = await this.getDatabase();
    return rememberIfPossible(db, await loadSnapshot(db, this.session.reader), found);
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
      await this.session.configuration.refreshRulesAndCertificates();
      checked = await this.checker.checkIfPossible(stored.attempt);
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
      this.checker.loadDownloadedData(db),
      resumeQuestion(db, reader, attempt),
    ]);
    if (attempt.isDeclined) {
      const checked = await this.checker.check(db, attempt);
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
        return { ...this.checker.toChecked(attempt, certificate, incomplete), tone: 'repeat' };
    }
    if (this.session.isApiDown) {
      const certificate = await rememberCertificate(db, snapshot, attempt.certificate);
      return this.decideLocally(db, this.checker.toChecked(attempt, certificate, incomplete));
    }

    const outcome = await recordQuestion(db, reader, snapshot, attempt);
    const checked = this.checker.toChecked(attempt, outcome.certificate, incomplete);
    switch (outcome.kind) {
      case 'recorded':
        return this.askApi(db, attempt, outcome.question, null);
      case 'note':
        return { ...checked, tone: 'note', event: null };
      case 'awaiting-issue':
        return this.decideLocally(db, checked);
      case 'depends-on-peers': {
        const mayBeStale = isRefusal(outcome.answer) && outcome.answer !== 'duplicate';
        return this.decideLocally(
          db,
          mayBeStale ? await this.checker.checkWithFreshData(db, attempt) : checked,
        );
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
    const delivery = isAnswered(question) ? 'asked' : await this.session.questions.ask(question);
    const reply = typeof delivery === 'string' ? null : delivery;
    // The snapshot may have been replaced during the wait, or an attendee erased from it.
    const { snapshot, incomplete } = await this.checker.loadDownloadedData(db);
    const onClosing = () => this.interruptedScan.track(event);
    const outcome = await recordAnswer(db, reader, snapshot, { scan: attempt, event, reply }, onClosing);
    const checked = this.checker.toChecked(attempt, outcome.certificate, incomplete);
    switch (outcome.kind) {
      case 'closed':
        return createResult(db, this.session.reader, checked, outcome.record, unconfirmedScanAt);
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
      ...this.checker.toChecked(attempt, certificate, false),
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
    return createResult(db, this.session.reader, checked, question, null);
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
    return record
      ? createResult(db, this.session.reader, checked, record, null)
      : { ...checked, tone: 'note', event: null };
  }
}

const toScan = ({ attempt, certificate }: CheckedCertificate): Scan => ({ ...attempt, certificate });
