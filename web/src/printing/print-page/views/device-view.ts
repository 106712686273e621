import { L, N } from '../../../shared/i18n';
import { byId, setText } from '../../../shared/ui/dom';
import { maxIdleMinutes } from '../../../shared/visit/idle-watch';
import type { Visit } from '../../../shared/visit/visit';
import { showVisit } from '../../../shared/visit/visit-view';
import { isOwnDevice } from '../../../shared/visit/visitor-storage';

/** Says what the page keeps of its visitor on this device. */
export function showDeviceState(visit: Visit, hasVisitor: boolean): void {
  const help = N(
    'Otherwise, this page forgets your details and PINs when you close it, or after {count} minute without use.',
    'Otherwise, this page forgets your details and PINs when you close it, or after {count} minutes without use.',
    maxIdleMinutes,
  );
  showVisit(visit, hasVisitor, help);
  byId('forgotten').hidden = !visit.followsExpiry || hasVisitor;
  const isOwn = isOwnDevice();
  setText(
    byId('keep-pin'),
    isOwn ? L('Take your phone, or write down your PIN.') : L('Write down your PIN first.'),
  );
  // Notifications would go on after the visit.
  byId('printer-notify').hidden = !isOwn;
}
