/** The cache of opened tickets. The ticket page fills it on the first visit, and its service worker afterwards. */
export const ticketCacheName = 'actors-tickets';

/** The files that the ticket page needs, apart from its own HTML. */
export const ticketAssets = [
  '/_ticket/ticket.css',
  '/_ticket/ticket.js',
  '/_ticket/icons.svg',
  '/brand/theme.css',
  '/brand/logo.png',
];

/**
 * Returns the URL under which a ticket page is cached, or null for any other URL. The language is left out, and
 * so are the parameters that mail services add. The key stays, so that a wrong key cannot read or remove a copy.
 */
export function getTicketCacheKey(href: string): string | null {
  const { origin, pathname, searchParams } = new URL(href);
  const key = searchParams.get('key');
  const isPage = /^\/ticket\/[^/]+\/[^/]+$/.test(pathname);
  return isPage && key !== null ? `${origin}${pathname}?key=${encodeURIComponent(key)}` : null;
}

/** Returns whether the server says that a ticket does not exist or is no longer valid. */
export const isTicketGone = (response: Response): boolean =>
  response.status === 404 || response.status === 410;
