import { L } from '../i18n';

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
