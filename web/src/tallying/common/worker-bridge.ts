/** The channel over which pages and the service worker announce database changes. */
const channel = openChannel();

function openChannel(): BroadcastChannel | null {
  try {
    return new BroadcastChannel('actors');
  } catch {
    // BroadcastChannel is unsupported, or site data is blocked.
    return null;
  }
}

/** The Background Sync tag for sending unsent scans. */
export const scanSyncTag = 'tally-outbox';

/** Notifies other tabs and the service worker that the database has changed. */
export const broadcastDatabaseChange = (): void => channel?.postMessage('events');

export const onDatabaseChanged = (listener: () => void): void =>
  channel?.addEventListener('message', listener);

/** Extracts the campaign slug and the reader's secret UUID from a reader page's path, or returns null. */
export function parseReaderPath(pathname: string): { campaign: string; reader: string } | null {
  const [, campaign, reader] = /^\/qrcode\/([^/]+)\/open-reader\/([\da-f-]{32,36})\/?$/i.exec(pathname) ?? [];
  const uuid = reader?.replaceAll('-', '').toLowerCase();
  if (campaign === undefined || uuid?.length !== 32) return null;
  return {
    campaign: decodeURIComponent(campaign),
    reader: uuid.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5'),
  };
}
