import { L } from '../../../shared/i18n';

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
    case 'walk_ins_not_allowed':
      return L('This scanner is not allowed to add walk-ins. Ask the organiser to add the attendee.');
    case 'too_many_walk_ins':
      return L('This scanner has added too many walk-ins. Ask the organiser to add the attendee.');
    case 'walk_in_voided':
      return L('The organiser has voided this scanner’s walk-ins.');
    case 'uuid_in_use':
    case 'uuid_invalid':
      return L('This walk-in could not be registered. Add the attendee again.');
    case 'name_invalid':
      return L('This walk-in’s name is empty, too long or has invalid characters. Add the attendee again.');
    default:
      return L('Server error: {code}', { code });
  }
}
