import { CodeDeduplicator } from '../../../shared/camera/code-deduplicator';
import type { CodeSet } from '../../../shared/camera/zxing-options';
import { looksLikeCertificate } from '../../certificates/certificate';

/** A code to evaluate, with the other codes on the same ticket. */
export interface CameraScan {
  readonly text: string;
  readonly alternatives: readonly string[];
}

interface VisibleCode {
  sightings: number;
  /**
   * - `waiting`: not handled yet.
   * - `scanned`: reported as a scan.
   * - `companion`: seen next to a scanned code, so it is assumed to be on the same ticket.
   * - `unknown`: reported, but it belongs to no ticket.
   */
  status: 'waiting' | 'scanned' | 'companion' | 'unknown';
}

/** Another shop's code must be read in this many frames, because a linear code can be misread in one. */
const minBarcodeSightings = 2;

/** Whether the text is a certificate or a pairing code. */
const isOwnCode = (text: string): boolean => looksLikeCertificate(text) || text.startsWith('AL1:');

/**
 * Decides which codes in the camera's view are scans. A ticket can show several codes, such as ours and its
 * shop's, but must be scanned once. Our own code is preferred.
 */
export class CodeSelector {
  private readonly deduplicator = new CodeDeduplicator();
  private readonly codes = new Map<string, VisibleCode>();
  private lastScanned: readonly string[] = [];

  /** Records the codes of one frame and returns the new scans. */
  recordFrame(frame: readonly string[], nowMs: number, codeSet: CodeSet): CameraScan[] {
    const texts = [...new Set(frame)];
    const newTexts = this.deduplicator.recordFrame(texts, nowMs);
    if (codeSet === 'qr') {
      const preferred = texts.some(isOwnCode) ? newTexts.filter(isOwnCode) : newTexts;
      return preferred.map((text) => ({ text, alternatives: [] }));
    }
    for (const text of this.codes.keys()) {
      if (!this.deduplicator.isInView(text)) this.codes.delete(text);
    }
    for (const text of texts) {
      const code = this.codes.get(text) ?? { sightings: 0, status: 'waiting' };
      code.sightings++;
      this.codes.set(text, code);
    }
    return [...this.selectOwnCodes(texts), ...this.selectBarcodes(texts)];
  }

  /** Records that the last scan belongs to no ticket, so that a code next to it is scanned. */
  rejectLastScan(): void {
    this.setStatus(this.lastScanned, 'unknown');
    const visible = [...this.codes.keys()];
    if (this.filterByStatus(visible, 'scanned').length > 0) return;
    this.setStatus(this.filterByStatus(visible, 'companion'), 'waiting');
  }

  private selectOwnCodes(texts: readonly string[]): CameraScan[] {
    const waiting = this.filterByStatus(texts, 'waiting').filter(isOwnCode);
    // Two of our own codes are two tickets, so only a barcode can be on the same ticket.
    const scannedBarcodes = this.filterByStatus([...this.codes.keys()], 'scanned').filter(
      (text) => !isOwnCode(text),
    );
    if (waiting.length === 0 || this.holdBack(waiting, scannedBarcodes, texts)) return [];
    this.markScanned(waiting);
    return waiting.map((text) => ({ text, alternatives: [] }));
  }

  private selectBarcodes(texts: readonly string[]): CameraScan[] {
    const waiting = this.filterByStatus(texts, 'waiting').filter((text) => !isOwnCode(text));
    const scanned = this.filterByStatus([...this.codes.keys()], 'scanned');
    if (this.holdBack(waiting, scanned, texts)) return [];
    const confirmed = waiting.filter((text) => this.codes.get(text)!.sightings >= minBarcodeSightings);
    const [text, ...alternatives] = confirmed;
    if (text === undefined) return [];
    this.markScanned(confirmed);
    return [{ text, alternatives }];
  }

  /**
   * Returns whether the waiting codes must not be scanned now, because a scanned code has not left the view.
   * If it is in the same frame, they become its companions. Otherwise they may be the next ticket's, and wait.
   */
  private holdBack(
    waiting: readonly string[],
    scanned: readonly string[],
    frame: readonly string[],
  ): boolean {
    if (scanned.some((text) => frame.includes(text))) this.setStatus(waiting, 'companion');
    return scanned.length > 0;
  }

  private markScanned(texts: readonly string[]): void {
    this.lastScanned = texts;
    this.setStatus(texts, 'scanned');
  }

  private filterByStatus(texts: readonly string[], status: VisibleCode['status']): string[] {
    return texts.filter((text) => this.codes.get(text)?.status === status);
  }

  private setStatus(texts: readonly string[], status: VisibleCode['status']): void {
    for (const text of texts) {
      const code = this.codes.get(text);
      if (code) code.status = status;
    }
  }
}
