import { ClockJumpDetector } from '../shared/clock';
import { ReconnectingHub } from '../shared/hub';
import { saveLanguage, getPreferredLanguage } from '../i18n/preference';
import { request, pause } from '../ui/ask';
import { byId, create, setText } from '../ui/dom';
import { setUpLocalisedPage } from '../ui/page-texts';
import { localData } from '../ui/site-data';
import {
  applyChange,
  formatCountdown,
  isOpen,
  parseLinkKey,
  buildJoinUrl,
  getLobbyState,
  type Lobby,
  type LobbyChange,
} from './lobby';
import { MeetingTexts, type TextKey } from './texts';

const pollIntervalMs = 10_000;
const retryMs = 5_000;
const tickMs = 1_000;
const nameStorageKey = 'actors.meeting.name';

const linkKey = parseLinkKey(location.hash);
const guid = decodeURIComponent(location.pathname.split('/')[2] ?? '');
const texts = new MeetingTexts(getPreferredLanguage());
let lobby: Lobby | null = null;
/** Why the visitor's join link cannot be used, or null if it can be used. */
let linkError: 'unknown' | 'link-used' | 'link-revoked' | null = null;
let isHubConnected = false;
let isOffline = false;
/** The API clock minus the device clock, in milliseconds. */
let clockOffsetMs = 0;

function show(): void {
  setText(byId('connection'), isOffline ? texts.text('offline') : '');
  if (linkError || !lobby) {
    byId('enter').hidden = byId('countdown').hidden = true;
    const helpKey = linkError === 'unknown' ? 'unknown-help' : 'link-help';
    showState(linkError ?? 'loading', linkError ? texts.text(helpKey) : '');
    return;
  }

  const now = Date.now() + clockOffsetMs;
  const state = getLobbyState(lobby, now);
  const { start, place, person } = lobby;
  document.title = `${texts.text(state)} · ${lobby.name}`;
  byId('about').hidden = false;
  setText(byId('name'), lobby.name);
  byId('when').hidden = start === null;
  setText(byId('when'), start === null ? '' : texts.when(start, lobby.duration));
  byId('place').hidden = place === null;
  setText(byId('place'), place === null ? '' : texts.text('place', { place }));
  showState(state, texts.text(`${state}-help`));
  byId('countdown').hidden = state !== 'early';
  setText(byId('countdown'), state === 'early' ? formatCountdown(Date.parse(lobby.opens!) - now) : '');
  byId('enter').hidden = !isOpen(state);
  setText(
    byId('enter-button'),
    person === null ? texts.text('enter') : texts.text('enter-as', { name: person }),
  );
  byId('full-name').hidden = byId('full-name-label').hidden = !lobby.asksName;
  byId('prepare').hidden = lobby.prepare.length === 0 || state === 'over';
}

function showState(state: TextKey, help: string): void {
  byId('state').dataset['state'] = state;
  setText(byId('words'), texts.text(state));
  setText(byId('help'), help);
}

async function refresh(): Promise<void> {
  const headers: Record<string, string> = linkKey === '' ? {} : { 'X-Meeting-Link': linkKey };
  const result = await request<Lobby>(`/api/meetings/${encodeURIComponent(guid)}`, { headers });
  isOffline = result.kind === 'offline';
  if (result.kind === 'ok') {
    clockOffsetMs = Date.parse(result.value.now) - Date.now();
    if (!lobby)
      byId('prepare-list').replaceChildren(...result.value.prepare.map((item) => create('li', '', item)));
    lobby = result.value;
  } else if (result.kind === 'refused') {
    if (result.status === 404 && !lobby) linkError = 'unknown';
    if (result.status === 410) linkError = result.code === 'link_revoked' ? 'link-revoked' : 'link-used';
  }
  show();
}

byId('enter').addEventListener('submit', (event) => {
  event.preventDefault();
  if (!lobby) return;
  const name = byId<HTMLInputElement>('full-name').value;
  if (lobby.asksName) localData.setItem(nameStorageKey, name);
  location.assign(buildJoinUrl(lobby.joinUrl, lobby.asksName ? name : ''));
});

async function run(): Promise<void> {
  setUpLocalisedPage(texts, saveLanguage, show);
  byId<HTMLInputElement>('full-name').value = localData.getItem(nameStorageKey) ?? '';
  await refresh();
  while (!lobby && !linkError) {
    await pause(retryMs);
    await refresh();
  }
  if (linkError) return;
  const onChange = (change: LobbyChange) => {
    lobby = applyChange(lobby!, change);
    show();
  };
  void new ReconnectingHub(
    `/hubs/meetings?guid=${encodeURIComponent(guid)}`,
    { State: onChange },
    (connected) => {
      isHubConnected = connected;
    },
  ).start();
  const clock = new ClockJumpDetector();
  window.setInterval(() => (clock.takeJump() === 0 ? show() : void refresh()), tickMs);
  window.setInterval(() => {
    if (!isHubConnected) void refresh();
  }, pollIntervalMs);
}

void run();
