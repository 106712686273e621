import languages from 'virtual:catalogs/notifications';
import { L } from '../i18n';
import { setUpLanguage } from '../i18n/page';
import { ReconnectingHub } from '../shared/hub';
import { closeNotifications, loadDeviceRegistration } from '../shared/push';
import { registerServiceWorker } from '../ui/service-worker';
import { state, subscribe, unsubscribe, update, type PushState } from '../push/client';
import { ApiError, requestOrThrow } from '../ui/http';
import { byId, setText } from '../ui/dom';
import { sessionData } from '../ui/site-data';
import type { NotificationClient } from './api';
import { DevicesView } from './devices-view';
import { NotificationListView } from './notification-list-view';
import { PreferencesView } from './preferences-view';
import { describePushState, describeSubscriptionError } from './texts';

const pollIntervalMs = 15_000;
const tokenStorageKey = 'actors.user-token';

const token = takeUserToken();
let pushState: PushState | 'loading' = 'loading';
/** Returns the current error message. It is a function, so that the message follows a language change. */
let describeError: (() => string) | null = null;
let isHubConnected = false;
let isOffline = false;

const service: NotificationClient = {
  // `keepalive` lets a POST finish after the user leaves the page. For example, opening a notification's link
  // leaves the page while "mark as read" is still being sent.
  request: (method, path, body) =>
    requestOrThrow(`/push/${path}`, { method, body, token, keepalive: method === 'POST' }),
  runAndShowErrors,
};
const list = new NotificationListView(service);
const devices = new DevicesView(service, (device) => void onDeviceRemoved(device));
const preferences = new PreferencesView(service, () => setText(byId('connection'), L('Preferences saved.')));

/** Returns the user token. If the URL has one (`#token=…`), first moves it to session storage. */
function takeUserToken(): string {
  const linkToken = new URLSearchParams(location.hash.replace(/^#/, '')).get('token');
  if (linkToken) {
    sessionData.setItem(tokenStorageKey, linkToken);
    history.replaceState(null, '', location.pathname + location.search);
  }
  return sessionData.getItem(tokenStorageKey) ?? '';
}

function show(): void {
  setText(byId('problem'), describeError?.() ?? '');
  setText(byId('connection'), isOffline ? L('You are offline. Reconnecting…') : '');
  setText(byId('push-words'), describePushState(pushState));
  byId('push-on').hidden = pushState !== 'off';
  byId('push-off').hidden = pushState !== 'on';
}

function showAllViews(): void {
  for (const view of [list, devices, preferences]) view.show();
  show();
}

async function runAndShowErrors(action: () => Promise<void>): Promise<void> {
  try {
    await action();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    isOffline = error.code === 'offline';
    if (error.code === 'user_token_expired') {
      sessionData.removeItem(tokenStorageKey);
      showFatalError(() => L('Your session has expired. Open this page again from your portal.'));
    } else if (error.code === 'user_token_needed') {
      sessionData.removeItem(tokenStorageKey);
      showFatalError(() =>
        L('This link is incomplete or no longer valid. Open this page again from your portal.'),
      );
    } else if (!isOffline) {
      describeError = () => L('Something went wrong: {reason}', { reason: error.message });
    }
    show();
  }
}

function showFatalError(describe: () => string): void {
  describeError = describe;
  for (const part of ['push', 'list', 'devices', 'preferences']) byId(part).hidden = true;
  show();
}

/** Runs an action that changes the push subscription, then displays the result. */
async function changeSubscription(action: () => Promise<unknown>): Promise<void> {
  describeError = null;
  try {
    await action();
  } catch (error) {
    if ((await state()) !== 'denied') describeError = () => describeSubscriptionError(error);
  }
  pushState = await state();
  show();
  await devices.refresh((await loadDeviceRegistration())?.id ?? null);
}

async function onDeviceRemoved(device: string | null): Promise<void> {
  const own = (await loadDeviceRegistration())?.id;
  if (own !== undefined && (device === null || device === own)) await changeSubscription(() => unsubscribe());
  else await devices.refresh(own ?? null);
}

async function refreshList(): Promise<void> {
  isOffline = false;
  await list.refresh();
  show();
}

/**
 * Called when a notification was read or deleted elsewhere. Reloads the list and closes the notification's
 * pop-up. Chromium also gets a push message that closes the pop-up, but Firefox and Safari do not.
 */
async function onNotificationRemoved(id: string): Promise<void> {
  await refreshList();
  if (pushState === 'on') await closeNotifications(await navigator.serviceWorker.ready, id);
}

async function run(): Promise<void> {
  await setUpLanguage(languages, showAllViews);
  showAllViews();
  if (token === '')
    return showFatalError(() => L('To see your notifications, open this page from your portal.'));
  byId('push').hidden = false;
  await registerServiceWorker({ onOfflineReady: () => undefined, onUpdate: (apply) => apply() }).catch(
    () => undefined,
  );
  show();
  await Promise.all([refreshList(), preferences.refresh(), changeSubscription(() => update({ token }))]);
  // Every hub event reloads the list.
  const methods = {
    Notification: refreshList,
    Unread: refreshList,
    Removed: onNotificationRemoved,
    Missed: refreshList,
  };
  const onConnection = (connected: boolean) => {
    if (connected && !isHubConnected) void refreshList();
    isHubConnected = connected;
  };
  void new ReconnectingHub('/hubs/notifications', methods, onConnection, { token }).start();
  window.setInterval(() => {
    if (!isHubConnected) void refreshList();
  }, pollIntervalMs);
}

byId('push-on').addEventListener('click', () => void changeSubscription(() => subscribe({ token })));
byId('push-off').addEventListener('click', () => void changeSubscription(() => unsubscribe()));
// Reload when the URL fragment changes, because the new fragment may hold another user's token.
window.addEventListener('hashchange', () => location.reload());
void run();
