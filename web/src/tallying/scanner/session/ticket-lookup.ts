import { toHex } from '../../../shared/text/hex';
import {
  fetchCertificateByShortCode,
  fetchCertificateByBarcode,
  fetchCertificateByQrCode,
  fetchCertificateMetadata,
} from '../../api/certificate-requests';
import { isLinkRejection, type ApiFailure } from '../../api/request';
import { loadSnapshot } from '../../snapshot/storage';
import { findCertificate } from '../../storage/certificates';
import { isIncomplete, loadCursor } from '../../storage/cursors';
import { openDatabase, type StoredCertificate } from '../../storage/database';
import { syncCertificates } from '../../sync/sync';
import type { BarcodeProblem, ShortCodeProblem } from '../evaluation/scan-result';
import type { ReaderConfiguration } from './reader-configuration';
import type { SessionContext } from './session-context';
import { httpTimeoutMs } from './timeouts';

/** Finds a ticket on this device, or asks the API for it. */
export class TicketLookup {
  constructor(
    private readonly session: SessionContext,
    private readonly configuration: ReaderConfiguration,
  ) {}

  async findCertificate(certificate: string): Promise<StoredCertificate | undefined> {
    const db = await openDatabase();
    return findCertificate(db, await loadSnapshot(db, this.session.reader), certificate);
  }

  /** Returns a ticket after downloading the newest ones. Returns nothing while offline or during the first download. */
  async downloadNewTicket(certificate: string): Promise<StoredCertificate | undefined> {
    const db = await openDatabase();
    if (
      this.session.isApiDown ||
      isIncomplete(this.session.reader, await loadCursor(db, this.session.reader.uuid))
    )
      return undefined;
    await syncCertificates(db, this.session.reader, { maxPages: 1 });
    return this.findCertificate(certificate);
  }

  /** Looks up a certificate by its short code. This requires the API. */
  async findByShortCode(code: string): Promise<StoredCertificate | ShortCodeProblem> {
    const reply = await fetchCertificateByShortCode(this.session.reader.uuid, code);
    if (reply.kind === 'ok') return { ...reply.value, campaign: this.session.reader.campaign.slug };
    if (reply.kind === 'refused') return this.handleLinkRejection(reply) ? 'no-answer' : 'not-found';
    if (reply.kind === 'unknown' && reply.isRateLimited) return 'limited';
    this.session.connectivity.recordResult(reply.kind);
    // If only this request was lost, the sync brings the phone back online.
    this.session.syncLoop.requestSync();
    return reply.kind === 'offline' ? 'offline' : 'no-answer';
  }

  async findByBarcode(barcode: string, immediate: boolean): Promise<StoredCertificate | BarcodeProblem> {
    if (this.session.isApiDown) return 'unsynced-barcode';
    const reply = await fetchCertificateByBarcode(
      this.session.reader.uuid,
      { barcode, immediate },
      httpTimeoutMs,
    );
    if (reply.kind === 'ok') return { ...reply.value, campaign: this.session.reader.campaign.slug };
    if (reply.kind === 'refused')
      return this.handleLinkRejection(reply) ? 'unsynced-barcode' : 'unknown-barcode';
    if (reply.kind === 'unknown' && reply.isRateLimited) return 'too-many-barcodes';
    this.session.connectivity.recordResult(reply.kind);
    return 'unsynced-barcode';
  }

  async findByQrCode(text: string): Promise<StoredCertificate | null> {
    if (this.session.isApiDown) return null;
    const reply = await fetchCertificateByQrCode(this.session.reader.uuid, text);
    return reply.kind === 'ok' ? { ...reply.value, campaign: this.session.reader.campaign.slug } : null;
  }

  /** Fetches a certificate's metadata. Returns null if the API is unreachable. */
  async fetchMetadata(certificate: string, scannedText: string): Promise<Record<string, string> | null> {
    const digest = new Uint8Array(
      await crypto.subtle.digest('SHA-256', new TextEncoder().encode(scannedText)),
    );
    const hash = toHex(digest);
    const reply = await fetchCertificateMetadata(
      this.session.reader.campaign.slug,
      this.session.reader.uuid,
      certificate,
      hash,
    );
    if (reply.kind === 'ok') return reply.value;
    return reply.kind === 'refused' ? {} : null;
  }

  /** Returns whether the API rejected the scanner's link. The page then shows that instead of the scanner. */
  private handleLinkRejection(reply: ApiFailure): boolean {
    const isRejected = isLinkRejection(reply);
    if (isRejected) this.configuration.refresh().catch(console.warn);
    return isRejected;
  }
}
