import { describe, expect, it } from 'vitest';
import {
  applyLobbyChange,
  canJoin,
  parseLinkKey,
  buildJoinUrl,
  getLobbyState,
  type Lobby,
} from '../../src/meetings/lobby';
import { describeOpening, formatMeetingTime } from '../../src/meetings/texts';
import { useLanguage } from '../kit/language';

const start = new Date(2026, 10, 23, 10, 0, 0);
const at = (minutes: number) => start.getTime() + minutes * 60_000;
const iso = (minutes: number) => new Date(at(minutes)).toISOString();

const lobby: Lobby = {
  simulated: false,
  unavailableSince: null,
  declined: false,
  declinableUntil: null,
  cancellationReason: null,
  name: 'Rendez-vous',
  start: iso(0),
  duration: 30,
  place: null,
  prepare: [],
  opens: iso(-10),
  closes: iso(60),
  over: false,
  running: false,
  participants: 0,
  asksName: true,
  agentHasLeft: false,
  person: null,
  opensStrictly: false,
  joinUrl: 'https://counter.example.org/bbb/visio/meeting/1/join/user/2/',
  now: iso(0),
  cancelled: false,
  waitsForAgent: false,
  agentPresent: false,
  revision: 0,
};

describe('a meeting', () => {
  it.each([
    [-24 * 60, 'other-day'],
    [-60, 'early'],
    [-10, 'waiting'],
    [0, 'waiting'],
    [60, 'waiting'],
    [61, 'over'],
  ] as const)('%i minutes after its beginning is %s', (minutes, state) => {
    expect(getLobbyState(lobby, at(minutes))).toBe(state);
  });

  it('is open while running, even outside its opening times', () => {
    expect(getLobbyState({ ...lobby, running: true }, at(-24 * 60))).toBe('running');
    expect(getLobbyState({ ...lobby, running: true }, at(90))).toBe('running');
  });

  it('is always open if it has no times', () => {
    expect(getLobbyState({ ...lobby, start: null, opens: null, closes: null }, at(0))).toBe('waiting');
  });

  it('from yesterday without a closing time is over unless it is running', () => {
    const open = { ...lobby, closes: null };
    expect(getLobbyState(open, at(6 * 60))).toBe('waiting');
    expect(getLobbyState(open, at(24 * 60))).toBe('over');
    expect(getLobbyState({ ...open, running: true }, at(24 * 60))).toBe('running');
    expect(getLobbyState({ ...open, duration: 26 * 60 }, at(24 * 60))).toBe('waiting');
  });

  it('that waits for the host cannot be joined until the host is there', () => {
    const waiting = { ...lobby, waitsForAgent: true };
    expect(getLobbyState(waiting, at(-60))).toBe('early');
    expect(getLobbyState(waiting, at(0))).toBe('no-host');
    expect(getLobbyState({ ...waiting, running: true }, at(0))).toBe('no-host');
    expect(getLobbyState({ ...waiting, running: true, agentPresent: true }, at(0))).toBe('running');
    expect(getLobbyState(waiting, at(0), true)).toBe('host-left');
    expect(getLobbyState({ ...waiting, running: true, agentPresent: true }, at(0), true)).toBe('running');
    expect(getLobbyState({ ...waiting, agentHasLeft: true }, at(0))).toBe('host-left');
    expect(canJoin('no-host')).toBe(false);
  });

  it('that was cancelled says so', () => {
    expect(getLobbyState({ ...lobby, cancelled: true, over: true }, at(-60))).toBe('cancelled');
  });

  it('that took place is over', () => {
    expect(getLobbyState({ ...lobby, over: true }, at(40))).toBe('over');
  });

  it('cannot be joined before it opens or after it closes', () => {
    expect((['other-day', 'early', 'waiting', 'running', 'over'] as const).filter(canJoin)).toEqual([
      'waiting',
      'running',
    ]);
  });
});

describe('the countdown', () => {
  it.each([
    [599_000, /^The room opens in 10 minutes$/],
    [1, /^The room opens in 1 minute$/],
    [3_540_000, /^The room opens in 59 minutes$/],
    [3_540_001, /^The room opens at \W?10:00/],
  ])('of %i ms cannot be mistaken for a time of day', (ms, text) => {
    expect(describeOpening(start.getTime(), start.getTime() - ms)).toMatch(text);
  });
});

describe('a personal link', () => {
  const own: Lobby = { ...lobby, person: 'Marie', opensStrictly: true, opens: iso(-5), closes: iso(5) };

  it('waits for its opening time even if the meeting is running', () => {
    expect(getLobbyState({ ...own, running: true }, at(-6))).toBe('early');
    expect(getLobbyState({ ...own, running: true }, at(-5))).toBe('running');
    expect(getLobbyState({ ...own, running: true }, at(-24 * 60))).toBe('other-day');
  });

  it('keeps its times when the meeting changes', () => {
    const change = {
      running: true,
      participants: 1,
      opens: null,
      closes: null,
      over: false,
      cancelled: false,
      agentPresent: true,
      revision: 1,
      unavailableSince: null,
    };
    expect(applyLobbyChange(own, change)).toMatchObject({
      running: true,
      opens: own.opens,
      closes: own.closes,
      revision: 0,
    });
    expect(applyLobbyChange(lobby, change)).toMatchObject({ running: true, opens: null, closes: null });
  });

  it('is read from the URL fragment', () => {
    expect(parseLinkKey('#link=1-abc')).toBe('1-abc');
    expect(parseLinkKey('')).toBe('');
  });
});

describe('the join URL', () => {
  it('includes the entered name', () => {
    expect(buildJoinUrl(lobby.joinUrl, ' Zoé & <b> ')).toBe(`${lobby.joinUrl}?fullName=Zo%C3%A9+%26+%3Cb%3E`);
    expect(buildJoinUrl(lobby.joinUrl, '  ')).toBe(lobby.joinUrl);
  });
});

describe('the texts', () => {
  it('name the day and the time zone', () => {
    useLanguage('fr');
    expect(formatMeetingTime(lobby.start!, 30)).toMatch(/^lundi 23 novembre 2026 à 10:00 .+, 30 minutes$/);
    useLanguage('en');
    expect(formatMeetingTime(lobby.start!, null)).toMatch(/^Monday,? 23 November 2026 at 10:00/);
  });
});
