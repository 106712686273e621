import { L } from '../../shared/i18n';
import { describePushState } from '../common/texts';

/** Explains what keeps this browser from subscribing. Returns null if nothing does. */
export function getAdvice(): string | null {
  if (!globalThis.isSecureContext) return L('Notifications need a secure address that starts with https://.');
  // An iPad introduces itself as a Mac.
  const isIos =
    /iPhone|iPad/.test(navigator.userAgent) ||
    (navigator.userAgent.includes('Macintosh') && navigator.maxTouchPoints > 1);
  if (!('serviceWorker' in navigator && 'Notification' in globalThis && 'PushManager' in globalThis)) {
    return isIos
      ? describePushState('install') + ' ' + L('This needs iOS 16.4 or later.')
      : L('This browser cannot receive notifications. Leave private browsing, or try another browser.');
  }
  if (Notification.permission !== 'denied') return null;
  return isIos
    ? L('Notifications are blocked. Open Settings, then Notifications, and allow them for this app.')
    : describePushState('denied');
}
