import { Live } from '../shared/hub';
import { closeNotifications, ownDevice } from '../shared/push';
import { registerWorker } from '../ui/worker';
import { chooseLanguage, preferredLanguage } from '../i18n/preference';
import { state, subscribe, unsubscribe, update, type PushState } from '../push/client';
import { AskError, need } from '../ui/ask';
import { byId, setText } from '../ui/dom';
import { PageTexts, showPage } from '../ui/page-texts';
import { sessionData } from '../ui/site-data';
import type { UserService } from './api';
import { DevicesView } from './devices-view';
import { ListView } from './list-view';
import { words, type TextKey } from './texts';
import { WishesView } from './wishes-view';

const askMs = 15_000;
const tokenKey = 'actors.user-token';

const token = takeToken();
const texts = new PageTexts(preferredLanguage(), words);
let push: PushState | 'loading' = 'loading';
let problem: { readonly key: TextKey; readonly reason: string } | null = null;
let isLive = false;
let isOffline = false;

const service: UserService = {
  // a click that leaves the page does not end what it says
  ask: (method, path, body) => need(`/push/${path}`, { method, body, token, keepalive: method === 'POST' }),
  attempt,
};
const list = new ListView(service, texts);
const devices = new DevicesView(service, texts, (device) => void onRemoved(device));
const wishes = new WishesView(service, texts, () => setText(byId('connection'), texts.text('saved')));

/** The user's token: given behind the # of the address, kept for this tab, and taken out of the address at once. */
function takeToken(): string {
  const given = new URLSearchParams(location.hash.replace(/^#/, '')).get('token');
  if (given) {
    sessionData.setItem(tokenKey, given);
    history.replaceState(null, '', location.pathname + location.search);
  }
  return sessionData.getItem(tokenKey) ?? '';
}

function show(): void {
  setText(byId('problem'), problem ? texts.text(problem.key, { reason: problem.reason }) : '');
  setText(byId('connection'), isOffline ? texts.text('offline') : '');
  setText(byId('push-words'), texts.text(push === 'loading' ? 'push-loading' : `push-${push}-words`));
  byId('push-on').hidden = push !== 'off';
  byId('push-off').hidden = push !== 'on';
}

async function attempt(act: () => Promise<void>): Promise<void> {
  try {
    await act();
  } catch (error) {
    if (!(error instanceof AskError)) throw error;
    isOffline = error.code === 'offline';
    if (error.code === 'user_token_expired' || error.code === 'user_token_needed') {
      sessionData.removeItem(tokenKey);
      leave('token-expired');
    } else if (!isOffline) {
      problem = { key: 'failed', reason: error.message };
    }
    show();
  }
}

function leave(key: TextKey): void {
  problem = { key, reason: '' };
  for (const part of ['push', 'list', 'devices', 'wishes']) byId(part).hidden = true;
  show();
}

/** Subscribes, unsubscribes or mends, and shows how that went. */
async function change(act: () => Promise<unknown>): Promise<void> {
  problem = null;
  try {
    await act();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    if ((await state()) !== 'denied') problem = { key: 'push-failed', reason };
  }
  push = await state();
  show();
  await devices.refresh((await ownDevice())?.id ?? null);
}

async function onRemoved(device: string | null): Promise<void> {
  const own = (await ownDevice())?.id;
  if (own !== undefined && (device === null || device === own)) await change(() => unsubscribe());
  else await devices.refresh(own ?? null);
}

async function ask(): Promise<void> {
  isOffline = false;
  await list.refresh();
  show();
}

/** Firefox and Safari get no push that removes what was read. */
async function onRead(id: string): Promise<void> {
  await ask();
  if (push === 'on') await closeNotifications(await navigator.serviceWorker.ready, id);
}

async function run(): Promise<void> {
  showPage(texts, chooseLanguage, () => {
    for (const view of [list, devices, wishes]) view.show();
    show();
  });
  if (token === '') return leave('token-missing');
  byId('push').hidden = false;
  await registerWorker({ onOfflineReady: () => undefined, onUpdate: (apply) => apply() }).catch(
    () => undefined,
  );
  show();
  await Promise.all([ask(), wishes.refresh(), change(() => update({ token }))]);
  // whatever is told, the page asks for its list
  const methods = { Notification: ask, Unread: ask, Removed: onRead, Missed: ask };
  const onConnection = (connected: boolean) => {
    if (connected && !isLive) void ask();
    isLive = connected;
  };
  void new Live('/hubs/notifications', methods, onConnection, { token }).start();
  window.setInterval(() => {
    if (!isLive) void ask();
  }, askMs);
}

byId('push-on').addEventListener('click', () => void change(() => subscribe({ token })));
byId('push-off').addEventListener('click', () => void change(() => unsubscribe()));
// another user's link, opened in this tab, differs only behind the #
window.addEventListener('hashchange', () => location.reload());
void run();
