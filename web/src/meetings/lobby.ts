/** The API's data for a meeting's lobby page, where visitors wait until they can join. */
export interface Lobby {
  /** Empty, like the other details, if the visitor's personal link no longer works. */
  readonly name: string;
  readonly start: string | null;
  /** The planned duration in minutes, or null. */
  readonly duration: number | null;
  readonly place: string | null;
  /** The things that visitors should prepare before the meeting. */
  readonly prepare: readonly string[];
  readonly opens: string | null;
  readonly closes: string | null;
  readonly over: boolean;
  readonly running: boolean;
  readonly participants: number;
  /** Whether the page asks visitors to enter their name. */
  readonly asksName: boolean;
  readonly joinUrl: string;
  /** The visitor's name if they came through a personal join link, otherwise null. */
  readonly person: string | null;
  /** If true, the visitor cannot join before `opens`, even when the meeting is already running. */
  readonly opensStrictly: boolean;
  readonly now: string;
  readonly cancelled: boolean;
  /** Whether the visitor can join only while a host is in the conference. */
  readonly waitsForAgent: boolean;
  readonly agentPresent: boolean;
  /** Whether a host had already come and gone when the lobby was loaded. */
  readonly agentHasLeft: boolean;
  /** How many times the meeting has been rescheduled. */
  readonly revision: number;
  /** Whether the meeting is on the simulated server of the sample data. */
  readonly simulated: boolean;
  /** Since when BigBlueButton has not responded, or null. Who is in the conference is then unknown. */
  readonly unavailableSince: string | null;
  /** Whether the visitor has said "I cannot come". */
  readonly declined: boolean;
  /** Until when the visitor can decline or take that back, or null if not at all. */
  readonly declinableUntil: string | null;
  readonly cancellationReason: string | null;
}

/** The live update that an open lobby page receives. */
export type LobbyChange = Pick<
  Lobby,
  | 'running'
  | 'participants'
  | 'opens'
  | 'closes'
  | 'over'
  | 'cancelled'
  | 'agentPresent'
  | 'revision'
  | 'unavailableSince'
>;

/**
 * The state that the lobby page shows.
 * - `other-day`: the meeting is on a later day.
 * - `early`: the meeting is today, but visitors cannot join yet.
 * - `waiting`: visitors can join, but the conference has not started.
 * - `no-host`: the meeting is open, but visitors cannot join until a host has.
 * - `host-left`: like `no-host`, but a host has come and gone.
 */
export type LobbyState =
  'other-day' | 'early' | 'waiting' | 'no-host' | 'host-left' | 'running' | 'over' | 'cancelled';

/** Returns the lobby state at `now`, a time on the API's clock. "Today" is in the visitor's time zone. */
export function getLobbyState(lobby: Lobby, now: number, hasSeenHost = false): LobbyState {
  if (lobby.cancelled) return 'cancelled';
  const state = getTimeState(lobby, now);
  if (!canJoin(state) || !lobby.waitsForAgent || lobby.agentPresent) return state;
  return hasSeenHost || lobby.agentHasLeft ? 'host-left' : 'no-host';
}

function getTimeState(lobby: Lobby, now: number): LobbyState {
  const opensLater = lobby.opens !== null && now < Date.parse(lobby.opens);
  if (lobby.running && !(lobby.opensStrictly && opensLater)) return 'running';
  const hasClosed = lobby.closes === null ? endedOnEarlierDay(lobby, now) : now > Date.parse(lobby.closes);
  if (lobby.over || hasClosed) return 'over';
  if (!opensLater) return 'waiting';
  const day = new Date(lobby.opensStrictly ? lobby.opens : (lobby.start ?? lobby.opens));
  return isSameDay(day, new Date(now)) ? 'early' : 'other-day';
}

export const canJoin = (state: LobbyState): boolean => state === 'waiting' || state === 'running';

/** Returns whether the state says who is in the conference, which only BigBlueButton knows. */
export const dependsOnConference = (state: LobbyState): boolean =>
  canJoin(state) || state === 'no-host' || state === 'host-left';

/**
 * Applies a live update to the lobby. A personal join link has its own `opens` and `closes`, so the update
 * does not change them. The revision stays too, until the page has loaded the new times.
 */
export const applyLobbyChange = (lobby: Lobby, change: LobbyChange): Lobby =>
  lobby.person === null
    ? { ...lobby, ...change, revision: lobby.revision }
    : { ...lobby, ...change, revision: lobby.revision, opens: lobby.opens, closes: lobby.closes };

/** Returns the secret key of the visitor's join link, which is in the URL fragment: `#link=…`. */
export const parseLinkKey = (fragment: string): string =>
  new URLSearchParams(fragment.replace(/^#/, '')).get('link') ?? '';

/** Adds the visitor's name, if given, to the join URL. */
export function buildJoinUrl(joinUrl: string, fullName: string): string {
  const name = fullName.trim();
  if (name === '') return joinUrl;
  const link = new URL(joinUrl);
  link.searchParams.set('fullName', name);
  return link.toString();
}

/**
 * Returns true if the meeting's planned end has passed and it did not start today. This decides when a
 * meeting with no closing time is over.
 */
function endedOnEarlierDay({ start, duration }: Lobby, now: number): boolean {
  if (start === null) return false;
  const end = Date.parse(start) + (duration ?? 0) * 60_000;
  return now > end && !isSameDay(new Date(start), new Date(now));
}

const isSameDay = (one: Date, other: Date): boolean =>
  one.getFullYear() === other.getFullYear() &&
  one.getMonth() === other.getMonth() &&
  one.getDate() === other.getDate();
