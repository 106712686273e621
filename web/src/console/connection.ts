import { restoreDrafts } from './drafts';

declare const Blazor: {
  start(options: object): Promise<void>;
  reconnect(): Promise<boolean>;
};

const webSocketsTransport = 1;
const rootClasses = document.documentElement.classList;

/**
 * Retries until the API answers, then reconnects Blazor. Reloads the page instead if the user is signed out
 * or the server has lost the page's state.
 */
async function reconnect(): Promise<void> {
  if (rootClasses.contains('offline')) return;
  rootClasses.add('offline');
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 1000));
    const response = await fetch('/console', { method: 'HEAD', signal: AbortSignal.timeout(10_000) }).catch(
      () => null,
    );
    if (!response || response.status >= 500) continue;
    if (!response.ok || !(await Blazor.reconnect().catch(() => false))) return location.reload();
    rootClasses.remove('offline');
    // Blazor missed what the user did while offline. Tell it which dialogs were closed and what was typed.
    for (const dialog of document.querySelectorAll('dialog:not([open])'))
      dialog.dispatchEvent(new Event('close'));
    return restoreDrafts(true);
  }
}

export async function startBlazor(): Promise<void> {
  // Blazor does not report it when its first connection fails. If the page has no `<main>` after 30 seconds,
  // assume that it failed. Do not retry if the page shows that a proxy is the cause.
  setTimeout(() => document.querySelector('main, #proxy-notice:not([hidden])') ?? void reconnect(), 30_000);
  // A proxy that defers scripts may run Blazor's after this one.
  while (!('Blazor' in window)) await new Promise((resolve) => setTimeout(resolve, 50));
  return Blazor.start({
    ssr: { disableDomPreservation: true },
    circuit: {
      // Open the WebSocket directly. SignalR normally sends a negotiation request first. That request and the
      // WebSocket would have to reach the same server, so a load balancer would need sticky sessions.
      configureSignalR: (builder: { withUrl(url: string, options: object): void }) =>
        builder.withUrl('/_blazor', { skipNegotiation: true, transport: webSocketsTransport }),
      reconnectionHandler: { onConnectionDown: reconnect, onConnectionUp: () => undefined },
    },
  });
}
