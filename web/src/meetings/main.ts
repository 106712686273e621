import languages from 'virtual:catalogs/meeting';
import { L } from '../shared/i18n';
import { setUpLanguage } from '../shared/i18n/page';
import { removeSavedMeetingName } from '../migrations/saved-visitor';
import { ClockJumpDetector } from '../shared/browser/clock-jumps';
import { request, sleep } from '../shared/network/http';
import { byId, create, markAsOrganiserText, setPageTitle, setText } from '../shared/ui/dom';
import { OutageNotice } from '../shared/network/outage-notice';
import { pollWhileVisible } from '../shared/network/polling';
import { DeclineButton } from './decline';
import {
  applyLobbyChange,
  canJoin,
  dependsOnConference,
  parseLinkKey,
  buildJoinUrl,
  getLobbyState,
  type Lobby,
  type LobbyChange,
} from './lobby';
import {
  describeOpening,
  describeState,
  describeVideoOutage,
  formatMeetingTime,
  type LinkError,
  type StateTexts,
} from './texts';
import { createVisitId, trackVisit } from './visit';

const pollIntervalMs = 10_000;
const retryDelayMs = 5_000;
const renderIntervalMs = 1_000;

const linkKey = parseLinkKey(location.hash);
const meetingId = decodeURIComponent(location.pathname.split('/')[2] ?? '');
const lobbyUrl = `/api/meetings/${encodeURIComponent(meetingId)}/lobby`;
const visitUrl = `${lobbyUrl}/${createVisitId()}`;
const declineButton = new DeclineButton(
  `/api/meetings/${encodeURIComponent(meetingId)}/decline`,
  linkKey,
  refresh,
);
const notice = new OutageNotice(show);
let lobby: Lobby | null = null;
let linkError: LinkError | null = null;
let hasSeenHost = false;
/** Add this to `Date.now()` to get the time on the API's clock. */
let clockOffsetMs = 0;

function show(): void {
  setText(byId('outage'), notice.describe());
  declineButton.show(linkError ? null : lobby, Date.now() + clockOffsetMs);
  if (linkError || !lobby) {
    byId('enter').hidden = byId('countdown').hidden = true;
    setPageTitle(L('Your meeting'));
    const state = linkError ?? 'loading';
    showState(state, describeState(state));
    return;
  }

  const now = Date.now() + clockOffsetMs;
  const state = getLobbyState(lobby, now, hasSeenHost);
  hasSeenHost ||= state === 'running';
  const { start, place, person } = lobby;
  const hasDetails = lobby.name !== '';
  const outageStart = dependsOnConference(state) ? lobby.unavailableSince : null;
  const texts = outageStart ? describeVideoOutage(outageStart) : describeState(state);
  setPageTitle(`${texts.heading} · ${hasDetails ? lobby.name : L('Your meeting')}`);
  byId('about').hidden = !hasDetails;
  setText(byId('name'), lobby.name);
  byId('when-row').hidden = start === null;
  setText(byId('when'), start === null ? '' : formatMeetingTime(start, lobby.duration));
  byId('place-row').hidden = place === null;
  setText(byId('place'), place === null ? '' : L('Location: {place}', { place }));
  const reason = lobby.cancellationReason;
  byId('reason').hidden = !reason;
  setText(byId('reason'), reason ? L('Reason: {reason}', { reason }) : '');
  byId('simulated').hidden = !lobby.simulated;
  showState(outageStart ? 'unavailable' : state, texts);
  byId('countdown').hidden = state !== 'early';
  setText(byId('countdown'), state === 'early' ? describeOpening(Date.parse(lobby.opens!), now) : '');
  // The button stays during an outage, because a server that is too busy to answer a poll may still admit people.
  byId('enter').hidden = !canJoin(state);
  setText(
    byId('enter-button'),
    person === null ? L('Join the meeting') : L('Join as {name}', { name: person }),
  );
  byId('full-name').hidden = byId('full-name-label').hidden = !lobby.asksName;
  byId('prepare').hidden = lobby.prepare.length === 0 || state === 'over' || state === 'cancelled';
}

function showState(state: string, { heading, help }: StateTexts): void {
  byId('state').dataset['state'] = state;
  setText(byId('words'), heading);
  setText(byId('help'), help);
}

async function refresh(url = lobbyUrl, method = 'GET'): Promise<void> {
  const headers: Record<string, string> = linkKey === '' ? {} : { 'X-Meeting-Link': linkKey };
  const result = await request<Lobby>(url, { method, headers, isPoll: true });
  if (result.kind === 'ok') {
    clockOffsetMs = Date.parse(result.value.now) - Date.now();
    if (lobby?.revision !== result.value.revision)
      byId('prepare-list').replaceChildren(
        ...result.value.prepare.map((item) =>
          create('li', '', markAsOrganiserText(create('span', '', item))),
        ),
      );
    lobby = result.value;
  } else if (result.kind === 'refused') {
    // Check the code, because a proxy's 404 says nothing about the meeting.
    if (result.code === 'meeting_unknown' || result.code === 'link_unknown') linkError = 'unknown';
    if (result.code === 'invitation_only') linkError = 'invitation-only';
    if (result.status === 410) linkError = result.code === 'link_revoked' ? 'link-revoked' : 'link-used';
  }
  show();
}

/** A link that has ended stays so, and asking about an unknown one would count as guessing. */
async function refreshUnlessEnded(): Promise<void> {
  if (!linkError) await refresh();
}

/** Lets staff see that the visitor is waiting. */
function reportVisit(): void {
  const state = getLobbyState(lobby!, Date.now() + clockOffsetMs);
  if (!linkError && state !== 'over' && state !== 'cancelled') void refresh(visitUrl, 'PUT');
}

byId('enter').addEventListener('submit', (event) => {
  event.preventDefault();
  if (!lobby) return;
  const name = byId<HTMLInputElement>('full-name').value;
  location.assign(buildJoinUrl(lobby.joinUrl, lobby.asksName ? name : ''));
});

async function listenToChanges(): Promise<void> {
  const { ReconnectingHub } = await import('../shared/network/hub');
  const onChange = (change: LobbyChange | Pick<LobbyChange, 'running'>) => {
    if (!('revision' in change)) {
      // The details of this meeting need the link's key, which the hub does not have.
      void refresh();
      return;
    }
    lobby = applyLobbyChange(lobby!, change);
    show();
    if (change.revision !== lobby.revision) void refresh();
  };
  void new ReconnectingHub(
    `/hubs/meetings?guid=${encodeURIComponent(meetingId)}`,
    { State: onChange },
    () => undefined,
  ).start();
}

async function run(): Promise<void> {
  await setUpLanguage(languages, show);
  show();
  const linkedName = new URLSearchParams(location.hash.slice(1)).get('name');
  byId<HTMLInputElement>('full-name').value = linkedName ?? '';
  await refresh();
  while (!lobby && !linkError) {
    await sleep(retryDelayMs);
    await refresh();
  }
  if (linkError) return;
  trackVisit(reportVisit, () => void request(visitUrl, { method: 'DELETE', keepalive: true }));
  // If the hub's code cannot be downloaded, the page keeps polling.
  listenToChanges().catch(console.warn);
  const clock = new ClockJumpDetector();
  window.setInterval(() => (clock.takeJumpSeconds() === 0 ? show() : void refresh()), renderIntervalMs);
  pollWhileVisible(refreshUnlessEnded, pollIntervalMs);
}

// A new link to the same meeting differs only in its fragment, so the browser does not load it.
window.addEventListener('hashchange', () => location.reload());
removeSavedMeetingName();
void run();
