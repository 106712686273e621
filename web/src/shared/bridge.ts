/** What pages and the worker both know, and tell each other. */
const channel = openChannel();

function openChannel(): BroadcastChannel | null {
  try {
    return new BroadcastChannel('actors');
  } catch {
    // missing, or blocked with the site's data
    return null;
  }
}

export const skipWaiting = 'skip-waiting';
export const outboxTag = 'tally-outbox';

/** The database changed: whoever shows it should look again. */
export const announceChange = (): void => channel?.postMessage('events');

export const onAnnounced = (listener: () => void): void => channel?.addEventListener('message', listener);

/** Which reader a page is; the uuid in the address is its capability. */
export function parseReaderPath(pathname: string): { campaign: string; reader: string } | null {
  const [, campaign, reader] = /^\/qrcode\/([^/]+)\/open-reader\/([\da-f-]{32,36})\/?$/i.exec(pathname) ?? [];
  const uuid = reader?.replaceAll('-', '').toLowerCase();
  if (campaign === undefined || uuid?.length !== 32) return null;
  return {
    campaign: decodeURIComponent(campaign),
    reader: uuid.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5'),
  };
}
