import { ReconnectingHub } from '../shared/hub';
import { closeNotifications, loadOwnDevice } from '../shared/push';
import { registerWorker } from '../ui/worker';
import { saveLanguage, getPreferredLanguage } from '../i18n/preference';
import { state, subscribe, unsubscribe, update, type PushState } from '../push/client';
import { ApiError, requestOrThrow } from '../ui/ask';
import { byId, setText } from '../ui/dom';
import { PageTexts, setUpLocalisedPage } from '../ui/page-texts';
import { sessionData } from '../ui/site-data';
import type { UserService } from './api';
import { DevicesView } from './devices-view';
import { ListView } from './list-view';
import { words, type TextKey } from './texts';
import { PreferencesView } from './wishes-view';

const pollIntervalMs = 15_000;
const tokenKey = 'actors.user-token';

const token = takeToken();
const texts = new PageTexts(getPreferredLanguage(), words);
let pushState: PushState | 'loading' = 'loading';
let problem: { readonly key: TextKey; readonly reason: string } | null = null;
let isHubConnected = false;
let isOffline = false;

const service: UserService = {
  // `keepalive` lets a POST finish even if the user leaves the page, as when opening a notification's link.
  request: (method, path, body) =>
    requestOrThrow(`/push/${path}`, { method, body, token, keepalive: method === 'POST' }),
  runAndShowErrors,
};
const list = new ListView(service, texts);
const devices = new DevicesView(service, texts, (device) => void onRemoved(device));
const preferences = new PreferencesView(service, texts, () =>
  setText(byId('connection'), texts.text('saved')),
);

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
  setText(byId('problem'), problem ? texts.text(problem.key, { reason: problem.reason }) : '');
  setText(byId('connection'), isOffline ? texts.text('offline') : '');
  setText(
    byId('push-words'),
    texts.text(pushState === 'loading' ? 'push-loading' : `push-${pushState}-words`),
  );
  byId('push-on').hidden = pushState !== 'off';
  byId('push-off').hidden = pushState !== 'on';
}

async function runAndShowErrors(action: () => Promise<void>): Promise<void> {
  try {
    await action();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    isOffline = error.code === 'offline';
    if (error.code === 'user_token_expired' || error.code === 'user_token_needed') {
      sessionData.removeItem(tokenKey);
      showFatalError('token-expired');
    } else if (!isOffline) {
      problem = { key: 'failed', reason: error.message };
    }
    show();
  }
}

function showFatalError(key: TextKey): void {
  problem = { key, reason: '' };
  for (const part of ['push', 'list', 'devices', 'wishes']) byId(part).hidden = true;
  show();
}

/** Runs an action that changes the push subscription, then displays the result. */
async function changeSubscription(action: () => Promise<unknown>): Promise<void> {
  problem = null;
  try {
    await action();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    if ((await state()) !== 'denied') problem = { key: 'push-failed', reason };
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
  setUpLocalisedPage(texts, saveLanguage, () => {
    for (const view of [list, devices, preferences]) view.show();
    show();
  });
  if (token === '') return showFatalError('token-missing');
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
