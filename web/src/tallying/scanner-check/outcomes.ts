import { L } from '../../shared/i18n';
import { describeCameraError } from '../scanner/input/camera-errors';

export const checkNames = ['browser', 'camera', 'sound', 'storage', 'screen', 'link', 'offline'] as const;
export type CheckName = (typeof checkNames)[number];

/** `waiting` means that the user must do something. `warning` means that scanning works, with a precaution. */
export type CheckStatus = 'untested' | 'running' | 'waiting' | 'passed' | 'warning' | 'failed';

const define = (status: CheckStatus, describe: () => string = () => '') => ({ status, describe });

/** Everything that a check can find, with what to do about it. */
export const outcomes = {
  untested: define('untested'),
  running: define('running'),
  passed: define('passed'),
  'browser-old': define('failed', () => L('Update this phone or its browser, or use another phone.')),
  'browser-insecure': define('failed', () =>
    L('The scanner needs a secure link. Ask the organiser for one that starts with https://.'),
  ),
  'camera-searching': define('waiting', () => L('Point the camera at any QR code or barcode.')),
  'camera-no-code': define('failed', () =>
    L('No code was read yet. Clean the lens, add light and hold the code about 20 cm away.'),
  ),
  'camera-denied': define('failed', () => describeCameraError('denied')),
  'camera-missing': define('failed', () => describeCameraError('missing')),
  'camera-busy': define('failed', () => describeCameraError('busy')),
  'camera-failed': define('failed', () => describeCameraError('failed')),
  'sound-played': define('waiting', () => L('Did you hear the beep?')),
  'sound-not-heard': define('failed', () =>
    L('Turn up the media volume, turn off silent mode and disconnect headphones. Then play it again.'),
  ),
  'storage-not-persistent': define('warning', () =>
    L(
      'Scans are saved, but the browser may erase them. Avoid private tabs, and go online before you close the scanner.',
    ),
  ),
  'storage-failed': define('failed', () =>
    L('This browser cannot save scans. Turn off private browsing or use another browser.'),
  ),
  'screen-may-lock': define('warning', () =>
    L('The screen may turn off between scans. Turn off power saving and the automatic screen lock.'),
  ),
  'link-no-network': define('failed', () =>
    L('No local network was found. Join a Wi-Fi network or a hotspot, allow the camera and test again.'),
  ),
  'link-failed': define('failed', () =>
    L('This phone cannot link to other doors. Turn off any VPN or Lockdown Mode, or use another browser.'),
  ),
  'offline-stored': define('waiting', () =>
    L('Do this last: turn on aeroplane mode, turn off Wi-Fi, then reload. This page must open again.'),
  ),
  'offline-still-online': define('waiting', () =>
    L('This phone was still online. Turn on aeroplane mode, turn off Wi-Fi, then reload.'),
  ),
  'offline-passed': define('passed', () => L('You can turn off aeroplane mode now.')),
  'offline-failed': define('failed', () =>
    L(
      'The scanner could not be saved for offline use. Open this page in Safari, Chrome or Firefox, outside a private tab.',
    ),
  ),
};

export type Outcome = keyof typeof outcomes;

export function describeStatus(status: CheckStatus): string {
  switch (status) {
    case 'untested':
      return L('Not tested');
    case 'running':
      return L('Checking…');
    case 'waiting':
      return L('Your turn');
    case 'passed':
      return L('Works');
    case 'warning':
      return L('Needs care');
    case 'failed':
      return L('Does not work');
  }
}

/** Returns the overall result. Its text is empty before the test starts. */
export function summarise(statuses: readonly CheckStatus[]): { status: CheckStatus; text: string } {
  if (statuses.includes('failed'))
    return { status: 'failed', text: L('This phone is not ready yet. Follow the advice below.') };
  if (statuses.includes('running') || statuses.includes('waiting'))
    return { status: 'waiting', text: L('Follow the steps below to finish the test.') };
  if (statuses.includes('untested')) return { status: 'untested', text: '' };
  if (statuses.includes('warning'))
    return { status: 'warning', text: L('This phone can scan tickets. Read the advice below.') };
  return { status: 'passed', text: L('This phone is ready to scan tickets.') };
}
