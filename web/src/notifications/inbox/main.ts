import languages from 'virtual:catalogs/notifications';
import { L, N } from '../../shared/i18n';
import { setUpLanguage } from '../../shared/i18n/page';
import { ReconnectingHub } from '../../shared/network/hub';
import { closeOutdatedNotifications, loadDeviceRegistration } from '../push/push';
import { registerServiceWorker } from '../../shared/browser/service-worker';
import { state, subscribe, unsubscribe, update, type PushState } from '../push/client';
import { ApiError, requestOrThrow, watchForSilence } from '../../shared/network/http';
import { describeUnconfirmedChange, findOutageInError } from '../../shared/network/outage';
import { OutageNotice } from '../../shared/network/outage-notice';
import { pollWhileVisible } from '../../shared/network/polling';
import { byId, setPageTitle, setText } from '../../shared/ui/dom';
import { maxIdleMinutes } from '../../shared/visit/idle-watch';
import { Visit } from '../../shared/visit/visit';
import { showVisit } from '../../shared/visit/visit-view';
import { loadUserToken, saveUserToken, setOwnDevice } from '../../shared/visit/visitor-storage';
import type { NotificationClient } from './api';
import { DevicesView } from './devices-view';
import { NotificationListView } from './notification-list-view';
import { PreferencesView } from './preferences-view';
import { describePushState, describeSubscriptionError } from '../common/texts';

const pollIntervalMs = 15_000;

const visit = new Visit({ hasVisitor, onCheck: showDevice });
const token = takeUserToken();
let pushState: PushState | 'loading' = 'loading';
/** Returns the current error message. It is a function, so that the message follows a language change. */
let describeError: (() => string) | null = null;
/** Returns why the page can show nothing until it is opened again, or is null while its token works. */
let describeFatalError: (() => string) | null = null;
let isSubscriptionRenewed = false;

const notice = new OutageNotice(show);
const service: NotificationClient = { request, runAndShowErrors };
const list = new NotificationListView(service);
const devices = new DevicesView(service, (device) => void onDeviceRemoved(device));
const preferences = new PreferencesView(service);

/** Returns the user token. If the URL has one (`#token=…`), first moves it to session storage. */
function takeUserToken(): string {
  const linkToken = new URLSearchParams(location.hash.replace(/^#/, '')).get('token');
  if (linkToken) {
    saveUserToken(linkToken);
    history.replaceState(null, '', location.pathname + location.search);
  }
  return loadUserToken() ?? '';
}

function hasVisitor(): boolean {
  return token !== '';
}

function showDevice(): void {
  const help = N(
    'Otherwise, this page signs you out after {count} minute without use.',
    'Otherwise, this page signs you out after {count} minutes without use.',
    maxIdleMinutes,
  );
  byId('device').hidden = describeFatalError !== null;
  showVisit(visit, describeFatalError === null, help);
}

function show(): void {
  showDevice();
  setText(byId('problem'), (describeFatalError ?? describeError)?.() ?? '');
  setText(byId('outage'), describeFatalError ? '' : notice.describe());
  if (describeFatalError) setPageTitle(L('Notifications'));
  const isPaused = pushState === 'on' && devices.ownDevice?.on === false;
  setText(byId('push-words'), describePushState(isPaused ? 'paused' : pushState));
  byId('push-on').hidden = pushState !== 'off';
  byId('push-off').hidden = pushState !== 'on';
}

function showAllViews(): void {
  for (const view of [list, devices, preferences]) view.show();
  show();
}

/** The page repeats what it reads, so the outage notice reports a failure. Only the user can repeat a change. */
async function request<T>(method: string, path: string, body?: unknown): Promise<T> {
  const url = `/push/${path}`;
  if (method === 'GET') return requestOrThrow(url, { token, isPoll: true });
  showError(null);
  try {
    // `keepalive` lets a POST finish after the user leaves the page. For example, opening a notification's link
    // leaves the page while "mark as read" is still being sent.
    return await requestOrThrow<T>(url, { method, body, token, keepalive: method === 'POST' });
  } catch (error) {
    const outage = findOutageInError(error);
    if (outage) {
      showError(() => describeUnconfirmedChange(outage));
      byId('problem').scrollIntoView({ block: 'center' });
    }
    throw error;
  }
}

function showError(describe: (() => string) | null): void {
  describeError = describe;
  show();
}

async function runAndShowErrors(action: () => Promise<void>): Promise<void> {
  try {
    await action();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (error.code === 'user_token_expired') {
      saveUserToken(null);
      showFatalError(() => L('Your session has expired. Open this page again from your portal.'));
    } else if (error.code === 'user_token_needed') {
      saveUserToken(null);
      showFatalError(() =>
        L('This link is incomplete or no longer valid. Open this page again from your portal.'),
      );
    } else if (!findOutageInError(error)) {
      showError(() => L('Something went wrong: {reason}', { reason: error.message }));
    }
  }
}

function showFatalError(describe: () => string): void {
  describeFatalError = describe;
  for (const part of ['push', 'list', 'devices', 'preferences']) byId(part).hidden = true;
  show();
}

/** Runs an action that changes the push subscription, then displays the result. */
async function changeSubscription(action: () => Promise<unknown>): Promise<void> {
  showError(null);
  await runSubscriptionAction(action);
}

async function runSubscriptionAction(action: () => Promise<unknown>): Promise<void> {
  try {
    await action();
  } catch (error) {
    if ((await state()) !== 'denied') describeError = () => describeSubscriptionError(error);
  }
  await showSubscription();
}

async function showSubscription(): Promise<void> {
  pushState = await state();
  show();
  await devices.refresh((await loadDeviceRegistration())?.id ?? null);
  show();
}

/** Reloads the devices, and turns notifications off if this one was removed elsewhere. */
async function refreshDevices(): Promise<void> {
  if (describeFatalError) return;
  await showSubscription();
  if (pushState === 'on' && !devices.ownDevice) await runSubscriptionAction(renewSubscription);
}

async function onDeviceRemoved(device: string | null): Promise<void> {
  const own = (await loadDeviceRegistration())?.id;
  if (own !== undefined && (device === null || device === own)) await changeSubscription(() => unsubscribe());
  else await devices.refresh(own ?? null);
}

/** An outage is no error here, because the next poll tries again. */
async function renewSubscription(): Promise<void> {
  isSubscriptionRenewed = true;
  try {
    await update({ token });
  } catch (error) {
    if (!findOutageInError(error)) throw error;
    isSubscriptionRenewed = false;
  }
}

async function refreshList(): Promise<void> {
  if (!describeFatalError) await list.refresh();
}

/** Reloads the list, the preferences and the devices. */
async function poll(): Promise<void> {
  if (describeFatalError) return;
  const loads = [list.refresh(), preferences.refresh()];
  if (byId('devices').hidden || !isSubscriptionRenewed) loads.push(runSubscriptionAction(renewSubscription));
  else loads.push(refreshDevices());
  await Promise.all(loads);
}

async function onNotificationAdded(): Promise<void> {
  void devices.followDeliveries();
  await refreshList();
}

/** Reloads the list, and closes the pop-ups of notifications that have left it. */
async function onNotificationRemoved(): Promise<void> {
  await refreshList();
  if (pushState === 'on') await closeOutdatedNotifications(await navigator.serviceWorker.ready);
}

async function run(): Promise<void> {
  await setUpLanguage(languages, showAllViews);
  showAllViews();
  if (token === '')
    return showFatalError(() => L('To see your notifications, open this page from your portal.'));
  byId('push').hidden = false;
  const registration = registerServiceWorker({
    onOfflineReady: () => undefined,
    onUpdate: (apply) => apply(),
  });
  await watchForSilence(registration).catch(() => undefined);
  show();
  await poll();
  const methods = {
    Notification: onNotificationAdded,
    Unread: refreshList,
    Removed: onNotificationRemoved,
    Devices: refreshDevices,
    Missed: onNotificationRemoved,
  };
  const onConnection = (connected: boolean) => {
    if (connected) void refreshList();
  };
  void new ReconnectingHub('/hubs/notifications', methods, onConnection, { token }).start();
  pollWhileVisible(poll, pollIntervalMs);
}

byId('own-device').addEventListener('change', () => {
  setOwnDevice(byId<HTMLInputElement>('own-device').checked);
  showDevice();
});
byId('push-on').addEventListener('click', () => void changeSubscription(() => subscribe({ token })));
byId('push-off').addEventListener('click', () => void changeSubscription(() => unsubscribe()));
// Reload when the URL fragment changes, because the new fragment may hold another user's token.
window.addEventListener('hashchange', () => location.reload());
void run();
