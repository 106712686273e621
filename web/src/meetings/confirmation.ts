/** Reports a person who has the join button of a personal link open, as the lobby page does. */
import { createVisitId, trackVisit } from './visit';

const [, meetingId, key = ''] = /\/meeting\/([^/]+)\/join\/link\/([^/]+)/.exec(location.pathname) ?? [];
const visitUrl = `/api/meetings/${meetingId}/lobby/${createVisitId()}`;

function send(method: string): void {
  // The button works without these reports, and the next one follows shortly.
  fetch(visitUrl, { method, headers: { 'X-Meeting-Link': key }, keepalive: true }).catch(console.warn);
}

trackVisit(
  () => send('PUT'),
  () => send('DELETE'),
);
