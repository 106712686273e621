import { L } from '../i18n';
import type { RejectionReason } from './scan-evaluator';
import { formatTime } from './time-format';

/** Returns the message for an API error code. A code without its own message is shown as it is. */
export function describeApiError(code: string): string {
  switch (code) {
    case 'reader_unknown':
      return L('This scanner link no longer works.');
    case 'reader_expired':
      return L('This scanner link has expired.');
    case 'reader_early':
      return L('This scanner link is not active yet.');
    case 'reader_not_tallying':
      return L('Check-in is turned off for this scanner.');
    default:
      return L('Server error: {code}', { code });
  }
}

/**
 * Returns why a ticket was refused.
 * @param time When the ticket expired (`expired`) or becomes valid (`early`), in Unix seconds.
 */
export function describeScanProblem(reason: RejectionReason, time: number | null): string {
  switch (reason) {
    case 'malformed':
      return L('This code is not a ticket.');
    case 'too-large':
      return L('This code is too long to be a ticket.');
    case 'forged':
      return L('Fake or damaged ticket.');
    case 'foreign':
      return L('Ticket for another event, or a fake.');
    case 'expired':
      return time === null ? L('Ticket expired.') : L('Ticket expired: {time}', { time: formatTime(time) });
    case 'early':
      if (time === null) return L('Ticket not valid yet.');
      return L('Ticket not valid yet. Starts: {time}', { time: formatTime(time) });
    case 'revoked':
      return L('Ticket revoked.');
    case 'absent':
      return L('This attendee is not checked in.');
    case 'direction':
      return L('This scanner is not set up for this direction.');
    case 'unknown':
      return L('Ticket not recognised.');
    case 'not-saved':
      return L('Do not admit. The scan could not be saved on this device.');
  }
}
