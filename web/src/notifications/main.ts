import languages from 'virtual:catalogs/notifications';
import { L } from '../i18n';
import { setUpLanguage } from '../i18n/page';
import { ReconnectingHub } from '../shared/hub';
import { closeNotifications, loadOwnDevice } from '../shared/push';
import { registerWorker } from '../ui/worker';
import { state, subscribe, unsubscribe, update, type PushState } from '../push/client';
import { ApiError, requestOrThrow } from '../ui/ask';
import { byId, setText } from '../ui/dom';
import { sessionData } from '../ui/site-data';
import type { UserService } from './api';
import { DevicesView } from './devices-view';
import { ListView } from './list-view';
import { PreferencesView } from './preferences-view';
import { describePushState } from './texts';

const pollIntervalMs = 15_000;
const tokenKey = 'actors.user-token';

const token = takeToken();
let pushState: PushState | 'loading' = 'loading';
/** Returns the error message in the current language. Null if there is no error. */
let describeError: (() => string) | null = null;
let isHubConnected = false;
let isOffline = false;

const service: UserService = {
  // `keepalive` lets a POST finish even if the user leaves the page, as when opening a notification's link.
  request: (method, path, body) =>
    requestOrThrow(`/push/${path}`, { method, body, token, keepalive: method === 'POST' }),
  runAndShowErrors,
};
const list = new ListView(service);
const devices = new DevicesView(service, (device) => void onRemoved(device));
const preferences = new PreferencesView(service, () => setText(byId('connection'), L('Preferences saved.')));

/** Returns the user token, moving it from the URL fragment to session storage. */
function takeToken(): string {
  const linkToken = new URLSearchParams(location.hash.replace(/^#/, '')).get('token');
  if (linkToken) {
    sessionData.setItem(tokenKey, linkToken);
    history.replaceState(null, '', location.pathname + location.search);
  }
  return sessionData.getItem(tokenKey) ?? '';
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
    if (error.code === 'user_token_expired' || error.code === 'user_token_needed') {
      sessionData.removeItem(tokenKey);
      showFatalError(() => L('Your session has expired. Open this page again from your portal.'));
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
    const reason = error instanceof Error ? error.message : String(error);
    if ((await state()) !== 'denied') {
      describeError = () =>
        L('Notification settings could not be changed ({reason}). Try again in a moment.', { reason });
    }
  }
  pushState = await state();
  show();
  await devices.refresh((await loadOwnDevice())?.id ?? null);
}

async function onRemoved(device: string | null): Promise<void> {
  const own = (await loadOwnDevice())?.id;
  if (own !== undefined && (device === null || device === own)) await changeSubscription(() => unsubscribe());
  else await devices.refresh(own ?? null);
}

async function refreshList(): Promise<void> {
  isOffline = false;
  await list.refresh();
  show();
}

/**
 * Handles a notification that was read or deleted elsewhere: reloads the list and closes the notification's
 * pop-up. In Firefox and Safari, no push message closes the pop-up, so the page must do it.
 */
async function onRead(id: string): Promise<void> {
  await refreshList();
  if (pushState === 'on') await closeNotifications(await navigator.serviceWorker.ready, id);
}

async function run(): Promise<void> {
  await setUpLanguage(languages, showAllViews);
  showAllViews();
  if (token === '')
    return showFatalError(() => L('To see your notifications, open this page from your portal.'));
  byId('push').hidden = false;
  await registerWorker({ onOfflineReady: () => undefined, onUpdate: (apply) => apply() }).catch(
    () => undefined,
  );
  show();
  await Promise.all([refreshList(), preferences.refresh(), changeSubscription(() => update({ token }))]);
  // Every hub event reloads the list.
  const methods = { Notification: refreshList, Unread: refreshList, Removed: onRead, Missed: refreshList };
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
