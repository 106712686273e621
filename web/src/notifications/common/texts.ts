import { L } from '../../shared/i18n';
import type { PushState } from '../push/client';
import { ApiError } from '../../shared/network/http';
import { describeOutage, findOutageInError } from '../../shared/network/outage';
import type { Delivery } from '../inbox/api';

/** The result of a test notification so far. `shown` means that the device confirmed displaying it. */
export type TestOutcome = Delivery['state'] | 'shown' | 'rate-limited';

export function describePushState(state: PushState | 'loading' | 'paused'): string {
  switch (state) {
    case 'loading':
      return L('Loading…');
    case 'off':
      return [
        L('Notifications are off for this device.'),
        L(
          'Get notifications even when this page is closed. Your browser will ask for permission, and you can turn them off here at any time.',
        ),
      ].join(' ');
    case 'paused':
      return L('Notifications are paused for this device.');
    case 'on':
      return L('Notifications are on for this device.');
    case 'denied':
      return L(
        'Your browser is blocking notifications from this site. Open the site settings (the icon next to the address), allow notifications and reload this page.',
      );
    case 'install':
      return L(
        'On an iPhone or iPad, first tap Share, then “Add to Home Screen”, and open this page from there.',
      );
    case 'unsupported':
      return L(
        'This browser does not support notifications, or blocks the site data they need. You can still read them on this page.',
      );
  }
}

function getErrorKind(error: unknown): string {
  if (error instanceof ApiError) return error.code;
  return error instanceof DOMException ? error.name : '';
}

/**
 * Returns the message to show when subscribing or unsubscribing fails. A known error code gets its own
 * translated text. For any other error, the text quotes the error's message.
 */
export function describeSubscriptionError(error: unknown): string {
  const outage = findOutageInError(error);
  if (outage) return describeOutage(outage);
  switch (getErrorKind(error)) {
    case 'QuotaExceededError':
      return L('This device’s storage is full. Free up some space and try again.');
    // The Push API rejects with this error if the browser cannot reach its push service.
    case 'AbortError':
      return L('Your browser’s push service is not responding. Try again later.');
    case 'denied':
      return L('Notifications are still off. Try again, and allow them when your browser asks.');
    case 'unsupported':
      return L('Your browser blocks site data. Allow it for this site to get notifications.');
    default: {
      const reason = (error instanceof Error ? error.message : String(error)).replace(/\.$/, '');
      // The answer to too many requests already says how long to wait.
      return error instanceof ApiError && (error.isPermanent || error.status === 429)
        ? L('Notification settings could not be changed ({reason}).', { reason })
        : L('Notification settings could not be changed ({reason}). Try again in a moment.', { reason });
    }
  }
}

/** @param status The last HTTP status code from the browser's push service. */
export function describeTestOutcome(outcome: TestOutcome, status: number): string {
  switch (outcome) {
    case 'pending':
      return L('Sending a test…');
    case 'sent':
      return L('Test sent. It should appear in a moment.');
    case 'shown':
      return L('The device received the test.');
    case 'retrying':
      return L(
        'The browser’s push service is not responding. The test will be sent again. You can still read your notifications here.',
      );
    case 'failed':
      return L('The notification service rejected the test ({status}).', { status });
    case 'gone':
      return L('This device is no longer subscribed and has been removed.');
    case 'expired':
      return L('The test could not be delivered.');
    case 'read':
      return L('The test was read before it was sent.');
    case 'rate-limited':
      return L('Too many tests. Try again in a minute.');
  }
}
