import { getDateFormat, L, N } from '../shared/i18n';
import { formatSince } from '../shared/network/outage-notice';
import type { LobbyState } from './lobby';

/** Why the visitor's join link cannot be used. */
export type LinkError = 'unknown' | 'link-used' | 'link-revoked' | 'invitation-only';

export type PageState = LobbyState | LinkError | 'loading';

export interface StateTexts {
  readonly heading: string;
  readonly help: string;
}

export const describeVideoOutage = (since: string): StateTexts => ({
  heading: L('The video service is not responding'),
  help: L(
    'It has been down since {time}. Your device is not at fault. Keep this page open, and contact the other participants if this lasts.',
    { time: formatSince(Date.parse(since)) },
  ),
});

export function describeState(state: PageState): StateTexts {
  switch (state) {
    case 'loading':
      return { heading: L('Loading…'), help: '' };
    case 'unknown':
      return {
        heading: L('Meeting not found'),
        help: L('Check that you copied the whole link, or ask the sender for a new one.'),
      };
    case 'link-used':
      return { heading: L('This link has already been used'), help: L('Ask the sender for a new link.') };
    case 'link-revoked':
      return { heading: L('This link is no longer valid'), help: L('Ask the sender for a new link.') };
    case 'invitation-only':
      return {
        heading: L('This meeting is by invitation only'),
        help: L('Open your personal link, or ask the organiser for one.'),
      };
    case 'other-day':
      return {
        heading: L('The meeting is not today'),
        help: L('Open this link again on the day of the meeting.'),
      };
    case 'early':
      return {
        heading: L('The meeting starts soon'),
        help: L('Keep this page open. You can join as soon as the room opens.'),
      };
    case 'waiting':
      return {
        heading: L('No one has joined yet'),
        help: L('You can join now, or wait here until someone arrives.'),
      };
    case 'no-host':
      return {
        heading: L('Waiting for the host'),
        help: L('Keep this page open. You can join as soon as the host arrives.'),
      };
    case 'host-left':
      return {
        heading: L('The host has left the meeting'),
        help: L('If they do not return, contact the person who invited you.'),
      };
    case 'cancelled':
      return {
        heading: L('The meeting has been cancelled'),
        help: L('To arrange another one, contact the person who invited you.'),
      };
    case 'running':
      return { heading: L('The meeting has started'), help: L('You can join now.') };
    case 'over':
      return {
        heading: L('The meeting has ended'),
        help: L('To arrange another one, contact the person who invited you.'),
      };
  }
}

/** Says in words when the room opens, because a countdown such as "9:59" reads as a time of day. */
export function describeOpening(opens: number, now: number): string {
  const minutes = Math.ceil((opens - now) / 60_000);
  return minutes < 60
    ? N('The room opens in {count} minute', 'The room opens in {count} minutes', minutes)
    : L('The room opens at {time}', { time: getDateFormat({ timeStyle: 'short' }).format(new Date(opens)) });
}

/** Formats the meeting time in the visitor's time zone, including the zone name. */
export function formatMeetingTime(start: string, minutes: number | null): string {
  const date = new Date(start);
  const day = getDateFormat({ dateStyle: 'full' }).format(date);
  const time = getDateFormat({
    hour: 'numeric',
    minute: '2-digit',
    timeZoneName: 'short',
  }).format(date);
  return minutes === null
    ? L('{day} at {time}', { day, time })
    : N('{day} at {time}, {count} minute', '{day} at {time}, {count} minutes', minutes, { day, time });
}
