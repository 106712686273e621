import languages from 'virtual:catalogs/notifications';
import { getDateFormat, joinFacts, L, P } from '../../shared/i18n';
import { setUpLanguage } from '../../shared/i18n/page';
import { describePushState, describeSubscriptionError } from '../common/texts';
import { toHttpUrl } from '../push/push';
import { byId, create, markAsOrganiserText, setPageTitle, setText } from '../../shared/ui/dom';
import { ApiError, getUntilSuccessful, request, requestOrThrow, sleep } from '../../shared/network/http';
import { findOutageInError } from '../../shared/network/outage';
import { OutageNotice } from '../../shared/network/outage-notice';
import { pollWhileVisible } from '../../shared/network/polling';
import { getAdvice } from './advice';
import { selectLatest } from './latest';
import { loadTopicIds, newsChannel } from './storage';
import {
  closeUnlistedNotifications,
  fetchSubscribed,
  saveTopicIds,
  unsubscribe,
  type NewsMessage,
  type SubscribedTopics,
} from './subscription';

interface Topic {
  readonly id: string;
  readonly name: string;
}

const scope = '/news';
const retryDelayMs = 5_000;
/** No push announces a withdrawal or the end of the subscription. */
const refreshIntervalMs = 30_000;

/** Null while the page is loading. */
let topics: readonly Topic[] | null = null;
/** The topics that the API has stored for this browser, or null if it is not subscribed. */
let subscribed: SubscribedTopics | null = null;
/** It is a function, so that the message follows a language change. */
let describeError: (() => string) | null = null;
let isBusy = false;
/** The topics of a subscription that has ended without the visitor turning it off. */
let lapsedTopicIds: readonly string[] = [];
/** The stored topics with which the checkboxes were last filled. */
let shownTopicIds: readonly string[] = [];
/** The language and the messages that the articles show. */
let shownMessages = '';

const notice = new OutageNotice(show);

function describeState(): string {
  if (topics === null || isBusy) return describePushState('loading');
  if (topics.length === 0 && subscribed === null) return L('There are no topics to subscribe to yet.');
  const advice = getAdvice();
  if (advice !== null) return advice;
  if (subscribed === null) return describePushState('off');
  const names = topics.filter(({ id }) => subscribed?.topicIds.includes(id)).map(({ name }) => name);
  return names.length > 0
    ? L('This device is subscribed to: {topics}.', { topics: names.join(', ') })
    : L('This device receives only messages to everyone.');
}

function describeLapse(): string {
  return subscribed === null && lapsedTopicIds.length > 0
    ? L('This device no longer receives notifications. Turn them on again to see what you missed.')
    : '';
}

function show(): void {
  setPageTitle(L('News and alerts'));
  setText(byId('outage'), notice.describe());
  setText(byId('state'), describeState());
  setText(byId('problem'), describeError?.() ?? describeLapse());
  setText(byId('save'), subscribed === null ? L('Turn on notifications') : L('Save'));
  const isBlocked = getAdvice() !== null;
  byId('choice').hidden = !topics?.length;
  byId<HTMLFieldSetElement>('choice').disabled = isBlocked;
  byId('save').hidden = !topics?.length || isBlocked;
  byId('unsubscribe').hidden = subscribed === null;
  showMessages(subscribed?.messages ?? []);
}

function showMessages(messages: readonly NewsMessage[]): void {
  // Rebuilding the articles would take the focus away at every refresh.
  const description = JSON.stringify([document.documentElement.lang, messages]);
  if (description === shownMessages) return;
  shownMessages = description;
  const latest = selectLatest(messages, Date.now());
  const earlier = messages.filter((message) => !latest.includes(message));
  byId('latest').replaceChildren(...latest.map(createMessage));
  byId('earlier-messages').replaceChildren(...earlier.map(createMessage));
  byId('earlier').hidden = earlier.length === 0;
}

function createMessage(message: NewsMessage): HTMLElement {
  const { sentAt, topicName, origin, summary, body, url } = message;
  const marks = message.urgent ? [create('strong', 'urgent', P('notification', 'Urgent'))] : [];
  const time = getDateFormat({ dateStyle: 'long', timeStyle: 'short' }).format(new Date(sentAt));
  const href = toHttpUrl(url, location.origin);
  return create(
    'article',
    'card',
    ...marks,
    markAsOrganiserText(create('h2', '', href ? Object.assign(create('a', '', summary), { href }) : summary)),
    create('p', 'help', joinFacts(...[time, topicName ?? '', origin ?? ''].filter(Boolean))),
    markAsOrganiserText(create('p', 'message-body', body)),
  );
}

function offerTopics(offered: readonly Topic[], chosen: readonly string[]): void {
  topics = offered;
  byId('topics').replaceChildren(...offered.map((topic) => createCheckbox(topic, chosen.includes(topic.id))));
}

function listTickedTopics(): string[] {
  return [...byId('topics').querySelectorAll<HTMLInputElement>(':checked')].map(({ value }) => value);
}

function tickTopics(topicIds: readonly string[]): void {
  for (const box of byId('topics').querySelectorAll('input')) box.checked = topicIds.includes(box.value);
}

function createCheckbox({ id, name }: Topic, checked: boolean): HTMLElement {
  const input = Object.assign(create('input', ''), { type: 'checkbox', value: id, checked });
  return create('label', 'check', input, markAsOrganiserText(create('span', '', name)));
}

/** The page has its own worker, and so a push subscription that is separate from any portal user's. */
async function getWorker(): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register('/news-worker.js', { scope });
  // `serviceWorker.ready` could return the worker of the whole site instead.
  const worker = registration.installing ?? registration.waiting;
  while (worker && !registration.active && worker.state !== 'redundant') {
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }));
  }
  return registration;
}

const getPushManager = async (): Promise<PushManager> => (await getWorker()).pushManager;

async function runAndShow(action: () => Promise<void>): Promise<void> {
  if (isBusy) return;
  const focused = document.activeElement;
  isBusy = true;
  describeError = null;
  show();
  try {
    await action();
  } catch (error) {
    if (getAdvice() === null) describeError = () => describeSubscriptionError(error);
  }
  isBusy = false;
  show();
  if (focused?.closest('[hidden]')) byId('state').focus();
}

async function save(): Promise<void> {
  const chosen = listTickedTopics();
  if (chosen.length === 0) {
    describeError = () => L('Choose at least one topic.');
    return;
  }
  // Safari asks only during the click, so nothing may be awaited before this.
  if ((await Notification.requestPermission()) !== 'granted') {
    throw new ApiError('denied', 'Notification permission was denied.');
  }
  const { items } = await requestOrThrow<{ items: Topic[] }>('/push/topics');
  if (JSON.stringify(items) !== JSON.stringify(topics)) {
    offerTopics(items, chosen);
    describeError = () =>
      L('The topics have changed, so nothing was saved. Check your choice and try again.');
    return;
  }
  subscribed = await saveTopicIds(await getPushManager(), chosen, shownTopicIds);
  tickTopics(subscribed.topicIds);
  shownTopicIds = subscribed.topicIds;
  lapsedTopicIds = [];
}

async function turnOff(): Promise<void> {
  await unsubscribe(await getPushManager());
  subscribed = null;
}

/** Waits out an outage, because the page would otherwise say that notifications are off. */
async function loadSubscription(): Promise<void> {
  while (getAdvice() === null && Notification.permission === 'granted') {
    try {
      subscribed = await fetchSubscribed(await getPushManager());
      break;
    } catch (error) {
      if (!findOutageInError(error)) throw error;
      await sleep(retryDelayMs);
    }
  }
  await detectLapse();
}

async function detectLapse(): Promise<void> {
  if (subscribed === null) lapsedTopicIds = (await loadTopicIds()) ?? [];
}

/** Reads the messages from the API, because pushes can be lost or arrive out of order. */
async function refresh(): Promise<void> {
  if (subscribed !== null && !document.hidden) {
    try {
      const current = await fetchSubscribed(await getPushManager());
      const isAnyUnlisted = subscribed?.messages.some(({ sentAt }) =>
        current?.messages.every((message) => message.sentAt !== sentAt),
      );
      if (!isBusy) subscribed = current;
      if (isAnyUnlisted) await closeUnlistedNotifications(await getWorker());
      await detectLapse();
      describeError = null;
    } catch (error) {
      if (!findOutageInError(error)) describeError = () => describeSubscriptionError(error);
    }
  }
  show();
}

/** Finds out that an outage is over, without waiting for the next refresh. */
async function retryAfterOutage(): Promise<void> {
  if (notice.outage === null || isBusy) return;
  if (subscribed === null) await request('/push/topics', { isPoll: true });
  else await refresh();
}

async function run(): Promise<void> {
  await setUpLanguage(languages, show);
  show();
  const { items } = await getUntilSuccessful<{ items: Topic[] }>('/push/topics', retryDelayMs);
  await runAndShow(loadSubscription);
  const suggested = items.length === 1 ? items.map(({ id }) => id) : lapsedTopicIds;
  offerTopics(items, subscribed?.topicIds ?? suggested);
  shownTopicIds = subscribed === null ? [] : listTickedTopics();
  show();
  pollWhileVisible(retryAfterOutage, retryDelayMs);
  if (subscribed !== null) await closeUnlistedNotifications(await getWorker());
}

byId('subscription').addEventListener('submit', (event) => {
  event.preventDefault();
  void runAndShow(save);
});
byId('unsubscribe').addEventListener('click', () => void runAndShow(turnOff));
// It also runs when the visitor returns from the browser's settings, or from a notification.
pollWhileVisible(refresh, refreshIntervalMs);
if ('BroadcastChannel' in window) new BroadcastChannel(newsChannel).onmessage = () => void refresh();
void run();
