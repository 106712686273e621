import type { EventReply } from '../../api/scan-format';
import type { Direction, StoredCertificate, StoredReader, TallyRecord } from '../../storage/database';
import type { ClockState } from '../session/device-clock';
import type { BarcodeProblem, ShortCodeProblem } from './scan-result';

/** The members of `ReaderSession` that the evaluation of a scan uses. */
export interface ReaderSessionView {
  readonly reader: StoredReader;
  readonly direction: Direction;
  /** Whether recent requests have failed, so that scans should not wait for the API. */
  readonly isApiDown: boolean;
  readonly clockState: ClockState;
  readonly isStorageFull: boolean;
  readonly configuration: {
    /** Reloads the signing keys and returns whether they changed. */
    refreshKeys: () => Promise<boolean>;
    /** Downloads the rules and the certificate changes. Waits only briefly for them. */
    refreshRulesAndCertificates: () => Promise<void>;
  };
  readonly tickets: {
    /**
     * Asks the API for the ticket that has another shop's barcode.
     * @param immediate Whether to skip the wait for a connected shop. Only the first reading of a scan waits.
     */
    findByBarcode: (barcode: string, immediate: boolean) => Promise<StoredCertificate | BarcodeProblem>;
    /** Asks the API for the current state of a scanned QR code's ticket. Returns null without an answer. */
    findByQrCode: (text: string) => Promise<StoredCertificate | null>;
    findByShortCode: (code: string) => Promise<StoredCertificate | ShortCodeProblem>;
  };
  readonly questions: {
    /**
     * Sends a question to the API. Returns the hub's reply for the caller to store, `asked` if any reply is stored
     * already, or `offline` if this device should answer by itself.
     */
    ask: (question: TallyRecord) => Promise<EventReply | 'asked' | 'offline'>;
  };
}
