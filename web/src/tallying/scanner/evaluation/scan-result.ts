import { isOverridable, type OverridableRefusal, type Refusal } from '../../admission/answers';
import type { StoredCertificate, StoredReader } from '../../storage/database';
import type { Scan } from '../../scans/scans';
import type { ClockDoubt } from '../session/device-clock';

export type RejectionReason =
  Exclude<Refusal, 'duplicate'> | 'absent' | 'malformed' | 'too-large' | 'unknown-barcode';

/** Why the scanner could not find out whether a ticket is valid. */
export type ScanFault =
  | 'storage-full'
  | 'not-saved'
  | `clock-${ClockDoubt}`
  | 'no-answer'
  | 'offline-code'
  | 'limited-code'
  | Exclude<BarcodeProblem, 'unknown-barcode'>;

/**
 * Why another shop's barcode led to no ticket.
 * - `unknown-barcode`: the API does not know it.
 * - `unsynced-barcode`: this device does not know it, and could not ask the API.
 * - `too-many-barcodes`: the API refuses lookups for a while, after too many unknown codes.
 */
export type BarcodeProblem = 'unknown-barcode' | 'unsynced-barcode' | 'too-many-barcodes';

export type ShortCodeProblem = 'not-found' | 'offline' | 'limited' | 'no-answer';

/** A scan, with the choices that the operator has made about it so far. */
export interface ScanAttempt extends Scan {
  /** Whether the visitor is turned away because of the note. */
  readonly isDeclined?: boolean;
  /** Whether a card that has just been used is to pay for another entry. */
  readonly isRepeatConfirmed?: boolean;
  /** Whether a row of the attendance list was tapped. */
  readonly isTick?: boolean;
}

export interface CheckedCertificate {
  readonly attempt: ScanAttempt;
  /** The newest known state of the certificate. */
  readonly certificate: StoredCertificate;
  /** Whether the scanned QR code holds an older version than `certificate`. */
  readonly outdated: boolean;
  /** Whether this device was still missing some scans or revocations when it checked the certificate. */
  readonly incomplete?: boolean;
  /** The zone for which the scan was answered. */
  readonly zone: string;
  /** Whether the scan is missing from this device's database, which is full. */
  readonly isUnsaved?: boolean;
  /** Whether the answer depends on a device clock that may have been changed since the API last supplied the time. */
  readonly reliesOnClock?: boolean;
}

interface RecordedScan extends CheckedCertificate {
  readonly event: string;
  /** When this ticket was first scanned, if the operator is retrying an unconfirmed scan. Otherwise null. */
  readonly unconfirmedScanAt: number | null;
}

interface AcceptedScan extends RecordedScan {
  readonly tone: 'admitted' | 'left';
  /** Whether this device decided without the API. */
  readonly local: boolean;
  /** Whether this is a re-entry after an exit. */
  readonly returning: boolean;
  /** For an entry with a limited pass, how many of its entries are now used. */
  readonly usage: { readonly used: number; readonly max: number } | null;
}

/** The earlier entry that makes a scan a duplicate. */
export interface EarlierEntry {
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
  /** An accepted entry (`first`) or exit (`left`). */
  | AcceptedScan
  /** The question is stored, but the API has not answered it yet. */
  | (RecordedScan & { readonly tone: 'unconfirmed' })
  /** The operator must confirm the ticket's note. `event` is the open question, if the API was already asked. */
  | (CheckedCertificate & { readonly tone: 'note'; readonly event: string | null })
  /** A card was used less than a minute ago. Nothing is recorded unless the operator uses another entry. */
  | (CheckedCertificate & { readonly tone: 'repeat' })
  /** The zone's policy allows no further entry. */
  | (CheckedCertificate & { readonly tone: 'duplicate'; readonly first: EarlierEntry | null })
  | (Partial<CheckedCertificate> & { readonly tone: 'refused'; readonly reason: RejectionReason })
  /** A fault prevented an answer. The ticket may be valid, and no entry counts. */
  | (Partial<CheckedCertificate> & { readonly tone: 'unchecked'; readonly reason: ScanFault });

/** Returns whether the result is an accepted entry or exit, which can be undone. */
export const isAcceptedScan = (result: ScanResult): result is AcceptedScan =>
  result.tone === 'admitted' || result.tone === 'left';

/** Returns whether the attendance list shows the result in its row, so that it needs no screen of its own. */
export const isAcceptedTick = (result: ScanResult): boolean =>
  isAcceptedScan(result) && result.attempt.isTick === true && !result.isUnsaved;

/**
 * Returns true if this phone accepted a ticket by itself before it had downloaded all scans and revocations.
 * Such a ticket might already be used or revoked.
 */
export function isAcceptedWithIncompleteData(result: ScanResult): boolean {
  const isLocalAccept = result.tone === 'valid' || (result.tone === 'admitted' && result.local);
  return isLocalAccept && result.incomplete === true;
}

/** Returns the attempt that waives a refusal in addition to earlier ones, or null if the reader cannot do that. */
export function createOverrideAttempt(result: ScanResult, reader: StoredReader): ScanAttempt | null {
  const { attempt } = result;
  const refusal = getOverridableRefusal(result);
  if (!reader.tally || !reader.supervisor || !attempt || !refusal || attempt.override.includes(refusal))
    return null;
  return { ...attempt, override: [...attempt.override, refusal] };
}

function getOverridableRefusal(result: ScanResult): OverridableRefusal | null {
  if (result.certificate?.erased) return null;
  if (result.tone === 'duplicate') return 'duplicate';
  return result.tone === 'refused' && isOverridable(result.reason) ? result.reason : null;
}
