import { restoreDrafts } from './drafts';

declare const Blazor: {
  start(options: object): Promise<void>;
  reconnect(): Promise<boolean>;
};

const webSocketsTransport = 1;
const rootClasses = document.documentElement.classList;

/**
 * Reconnects to the API and resumes the Blazor circuit (the page's server-side state). If the circuit is gone
 * or the user is signed out, reloads the page.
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
    // Tell Blazor about the dialogs that were closed and the input that was typed while disconnected.
    for (const dialog of document.querySelectorAll('dialog:not([open])'))
      dialog.dispatchEvent(new Event('close'));
    return restoreDrafts(true);
  }
}

export function startBlazor(): Promise<void> {
  // Blazor does not report a failure of the first connection, so detect it with a timeout.
  setTimeout(() => document.querySelector('main') ?? void reconnect(), 30_000);
  return Blazor.start({
    ssr: { disableDomPreservation: true },
    circuit: {
      // Skip SignalR's negotiation request, so that a load balancer does not need sticky sessions.
      configureSignalR: (builder: { withUrl(url: string, options: object): void }) =>
        builder.withUrl('/_blazor', { skipNegotiation: true, transport: webSocketsTransport }),
      reconnectionHandler: { onConnectionDown: reconnect, onConnectionUp: () => undefined },
    },
  });
}
