import { isRefusal, type Refusal } from '../../admission/answers';
import { hashBarcode } from '../../certificates/barcode-hash';
import {
  CertificateVerifier,
  parseShortCode,
  type VerificationResult,
  type SigningKey,
} from '../../certificates/certificate';
import { recordRefusal } from '../../scans/scans';
import { findCertificateByBarcode, hasOutdatedData } from '../../storage/certificates';
import { runWithDatabase, type ActorsDb, type StoredCertificate } from '../../storage/database';
import type { ReaderSessionView } from './reader-session-view';
import type { BarcodeProblem, RejectionReason, ScanResult } from './scan-result';

/** The ticket of a code, or the final result if the code has none or cannot be checked. */
export type Resolution = { readonly certificate: StoredCertificate } | { readonly result: ScanResult };

/** Finds the ticket of a scanned code: a signed QR code, a short code, or another shop's barcode. */
export class CodeResolver {
  /** The barcodes by which the tickets of current scans were found on this device. They are never stored. */
  private readonly barcodes = new WeakMap<StoredCertificate, string>();
  /** The texts of the QR codes of current scans. They are never stored either. */
  private readonly qrCodes = new WeakMap<StoredCertificate, string>();
  private cachedVerifier: { keys: readonly SigningKey[]; verifier: CertificateVerifier } | null = null;

  constructor(
    private readonly session: ReaderSessionView,
    private readonly getDatabase: () => Promise<ActorsDb>,
  ) {}

  async resolve(text: string, alternatives: readonly string[]): Promise<Resolution> {
    let verification = await this.verifyQrCode(text);
    if (verification.kind === 'foreign' && (await this.session.configuration.refreshKeys()))
      verification = await this.verifyQrCode(text);
    if (verification.kind !== 'signed')
      return this.resolveBarcode([text, ...alternatives], verification.kind);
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
    return { certificate: presented };
  }

  /** Asks the API for the data of a ticket that `resolve` has returned, if `known` lacks it or may be outdated. */
  async findCurrentData(
    presented: StoredCertificate,
    known: StoredCertificate,
  ): Promise<StoredCertificate | null> {
    const qrCode = this.qrCodes.get(presented);
    if (qrCode) return hasOutdatedData(known) ? this.session.tickets.findByQrCode(qrCode) : null;
    const barcode = this.barcodes.get(presented);
    const needsData = known.data ? hasOutdatedData(known) : this.session.reader.searchesOnline;
    const found = barcode && needsData ? await this.session.tickets.findByBarcode(barcode, true) : null;
    return typeof found === 'string' ? null : found;
  }

  /** @param problem Why the code is not one of the campaign's signed QR codes. */
  private async resolveBarcode(
    readings: readonly string[],
    problem: Exclude<VerificationResult['kind'], 'signed'>,
  ): Promise<Resolution> {
    const known = await this.findKnownBarcode(readings);
    if (known) return { certificate: known };
    if (problem !== 'malformed') return this.refuseCode(problem, isRefusal(problem) ? problem : null);
    const [text = ''] = readings;
    // Malformed codes are not recorded, because the camera often sees QR codes that are not tickets.
    if (!this.session.reader.barcodes)
      return (await this.resolveShortCode(text)) ?? this.refuseCode(problem, null);

    let found: StoredCertificate | BarcodeProblem = 'unknown-barcode';
    for (const [index, reading] of readings.entries()) {
      if (found === 'unknown-barcode') found = await this.session.tickets.findByBarcode(reading, index > 0);
    }
    if (typeof found !== 'string') return { certificate: found };
    if (found !== 'unknown-barcode') return { result: { tone: 'unchecked', reason: found } };
    // Failed lookups are limited, so a serial number of eight digits is not tried as a short code.
    const mayBeShortCode = /\D/.test(text);
    return (mayBeShortCode ? await this.resolveShortCode(text) : null) ?? this.refuseCode(found, 'unknown');
  }

  /** Returns null if the text is not the short code of a ticket. */
  private async resolveShortCode(text: string): Promise<Resolution | null> {
    const code = parseShortCode(text);
    if (code === null) return null;
    const found = this.session.isApiDown ? 'offline' : await this.session.tickets.findByShortCode(code);
    if (typeof found !== 'string') return { certificate: found };
    if (found === 'not-found') return null;
    return { result: { tone: 'unchecked', reason: found === 'no-answer' ? found : `${found}-code` } };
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
  private async refuseCode(reason: RejectionReason, answer: Refusal | null): Promise<Resolution> {
    const { reader } = this.session;
    if (reader.tally && answer) {
      await this.getDatabase()
        .then((db) => recordRefusal(db, reader, '', answer))
        .catch(console.warn);
    }
    return { result: { tone: 'refused', reason } };
  }

  /** Verifies the signature of a scanned QR code's text against the reader's signing keys. */
  private async verifyQrCode(text: string): Promise<VerificationResult> {
    const { keys } = this.session.reader;
    if (this.cachedVerifier?.keys !== keys)
      this.cachedVerifier = { keys, verifier: new CertificateVerifier(keys) };
    return this.cachedVerifier.verifier.verify(text);
  }
}
