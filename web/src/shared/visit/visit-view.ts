import { L } from '../i18n';
import { byId, setText } from '../ui/dom';
import type { Visit } from './visit';
import { isOwnDevice } from './visitor-storage';

/**
 * Shows the checkbox of `device.html`, and the warning before a visit ends.
 * @param help What the page forgets on a shared device.
 */
export function showVisit(visit: Visit, hasVisitor: boolean, help: string): void {
  const isOwn = isOwnDevice();
  const box = byId<HTMLInputElement>('own-device');
  // This also runs in the middle of a click on the box, which it must not undo.
  if (box.defaultChecked !== isOwn) {
    box.defaultChecked = isOwn;
    box.checked = isOwn;
  }
  setText(byId('own-device-help'), isOwn ? L('This page does not forget you on this device.') : help);
  const warning = L(
    'Are you still there? Tap the page or press a key, or it will forget you within a minute.',
  );
  setText(byId('visit-warning'), hasVisitor && visit.isEndingSoon ? warning : '');
}
