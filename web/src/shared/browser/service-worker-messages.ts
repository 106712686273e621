/** The message with which a page tells a waiting service worker to activate. */
export const skipWaitingMessage = 'skip-waiting';
