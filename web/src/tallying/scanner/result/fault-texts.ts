/** Says what keeps the scanner from answering, whose fault it is, and what to do. */
import { getDateFormat, L } from '../../../shared/i18n';
import type { ClockDoubt } from '../session/device-clock';
import type { ScanFault } from '../evaluation/scan-result';

export const describeFullStorage = (): string =>
  L('This device’s storage is full. Delete photos or apps, but not the browser’s data.');

export const describeLimitsOfFullStorage = (): string =>
  L('Until then, the scanner needs internet, and cannot undo scans or update its lists.');

export const describeStorageError = (): string =>
  L('Scans cannot be saved on this device. Close other tabs or restart the browser.');

export const describeSilence = (): string => L('The server is not answering. Try again in a moment.');

const formatDeviceTime = (now: number): string =>
  getDateFormat({
    day: 'numeric',
    month: 'long',
    year: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
  }).format(now * 1000);

/** @param now The time that the scanner goes by, in Unix seconds. */
export function describeClockDoubt(doubt: ClockDoubt, now: number): string {
  const time = formatDeviceTime(now);
  return doubt === 'behind'
    ? L('This device’s clock is wrong: it says {time}. Correct it, or connect to the internet.', { time })
    : L(
        'This device’s clock may be wrong: it says {time}, long after the last sync. Check it, or connect to the internet.',
        { time },
      );
}

export const describeRelianceOnClock = (now: number): string =>
  L('This depends on the device’s clock, which says {time}.', { time: formatDeviceTime(now) });

/** Returns the lines that explain why a ticket was not checked. */
export function explainFault(fault: ScanFault, now: number): string[] {
  switch (fault) {
    case 'storage-full':
      return [describeFullStorage(), describeLimitsOfFullStorage()];
    case 'not-saved':
      return [describeStorageError()];
    case 'clock-behind':
      return [describeClockDoubt('behind', now)];
    case 'clock-ahead':
      return [describeClockDoubt('ahead', now)];
    case 'no-answer':
      return [describeSilence()];
    case 'offline-code':
      return [L('Typed codes need the server, which cannot be reached. Scan the QR code or search by name.')];
    case 'limited-code':
      return [L('Too many attempts. Wait a moment and try again.')];
    case 'unsynced-barcode':
      return [L('This barcode is not on this device. The ticket may have been sold since the last sync.')];
    case 'too-many-barcodes':
      return [L('Too many unknown barcodes. Wait a moment and scan again.')];
  }
}
