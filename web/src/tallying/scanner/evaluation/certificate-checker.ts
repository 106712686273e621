import type { Snapshot } from '../../snapshot/snapshot';
import { loadSnapshotAt } from '../../snapshot/storage';
import { mergeWithoutSaving, rememberCertificate } from '../../storage/certificates';
import { isIncomplete, loadCursor } from '../../storage/cursors';
import { runWithDatabase, type ActorsDb, type StoredCertificate } from '../../storage/database';
import { isStorageFull } from '../../storage/database-connection';
import type { ReaderSessionView } from './reader-session-view';
import type { CheckedCertificate, ScanAttempt } from './scan-result';

/** Combines a presented certificate with what this device knows about it. */
export class CertificateChecker {
  constructor(
    private readonly session: ReaderSessionView,
    private readonly getDatabase: () => Promise<ActorsDb>,
  ) {}

  async check(db: ActorsDb, attempt: ScanAttempt): Promise<CheckedCertificate> {
    const { snapshot, incomplete } = await this.loadDownloadedData(db);
    const certificate = await rememberIfPossible(db, snapshot, attempt.certificate);
    // A full database has missed the latest changes.
    return this.toChecked(attempt, certificate, incomplete || this.session.isStorageFull);
  }

  async checkWithFreshData(db: ActorsDb, attempt: ScanAttempt): Promise<CheckedCertificate> {
    await this.session.configuration.refreshRulesAndCertificates();
    return this.check(db, attempt);
  }

  /** For a reader that only verifies certificates, which also works without storage. */
  checkIfPossible(attempt: ScanAttempt): Promise<CheckedCertificate> {
    const check = (db: ActorsDb) => this.check(db, attempt);
    return runWithDatabase(check, this.getDatabase).catch(() => this.withoutStoredData(attempt));
  }

  withoutStoredData(attempt: ScanAttempt): CheckedCertificate {
    const { zone } = this.session.reader;
    return { attempt, zone, certificate: attempt.certificate, outdated: false, incomplete: true };
  }

  /** Call it before reading a certificate. A download that finished after the certificate was read must not count. */
  async loadDownloadedData(db: ActorsDb) {
    const { reader } = this.session;
    const cursor = await loadCursor(db, reader.uuid);
    const snapshot = await loadSnapshotAt(db, reader, cursor);
    const hasLostSnapshot = cursor.snapshot !== undefined && snapshot.header === null;
    return { snapshot, incomplete: hasLostSnapshot || isIncomplete(reader, cursor) };
  }

  toChecked(attempt: ScanAttempt, certificate: StoredCertificate, incomplete: boolean): CheckedCertificate {
    const presented = attempt.certificate;
    const { zone } = this.session.reader;
    // A walk-in has version 0 until the API's version arrives. It has no QR code that could be outdated.
    const outdated = presented.version > 0 && !certificate.erased && certificate.version > presented.version;
    return { attempt, zone, certificate, outdated, incomplete };
  }
}

export const rememberIfPossible = (db: ActorsDb, snapshot: Snapshot, entry: StoredCertificate) =>
  rememberCertificate(db, snapshot, entry).catch((error: unknown) => {
    if (!isStorageFull(error)) throw error;
    return mergeWithoutSaving(db, snapshot, entry);
  });
