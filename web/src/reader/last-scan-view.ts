import { P } from '../i18n';
import { byId, setText } from '../ui/dom';
import { formatShortId, splitNameFromData } from './attendee-name';
import { isAcceptedScan, type ScanResult } from './scan-result';
import { formatTime } from './time-format';

/** Shows the last entry or exit on this device, with an undo button. */
export class LastScanView {
  private lastScan: { readonly event: string; readonly name: string; readonly at: number } | null = null;

  constructor(onUndo: (event: string) => void) {
    byId('last-scan-undo').addEventListener('click', () => {
      if (this.lastScan) onUndo(this.lastScan.event);
      this.clear();
    });
  }

  showIfAccepted(result: ScanResult, at: number): void {
    if (!isAcceptedScan(result)) return;
    const name = splitNameFromData(result.certificate.data).name || formatShortId(result.certificate);
    this.lastScan = { event: result.event, name, at };
    this.render();
  }

  clear(): void {
    this.lastScan = null;
    this.render();
  }

  render(): void {
    byId('last-scan').hidden = this.lastScan === null;
    if (!this.lastScan) return;
    setText(byId('last-scan-undo'), P('last scan', 'Undo'));
    const { at, name } = this.lastScan;
    setText(byId('last-scan-text'), `${formatTime(at)} · ${name}`);
  }
}
