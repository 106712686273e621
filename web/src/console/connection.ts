import { restoreDrafts } from './drafts';

declare const Blazor: {
  start(options: object): Promise<void>;
  reconnect(): Promise<boolean>;
};

const webSockets = 1;
const state = document.documentElement.classList;

/**
 * Reconnects to the API and resumes the Blazor circuit (the page's server-side state). If the circuit is gone
 * or the user is signed out, reloads the page.
 */
async function reconnect(): Promise<void> {
  if (state.contains('offline')) return;
  state.add('offline');
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 1000));
    const answer = await fetch('/console', { method: 'HEAD', signal: AbortSignal.timeout(10_000) }).catch(
      () => null,
    );
    if (!answer || answer.status >= 500) continue;
    if (!answer.ok || !(await Blazor.reconnect().catch(() => false))) return location.reload();
    state.remove('offline');
    // Tell Blazor about the dialogs that were closed and the input that was typed while disconnected.
    for (const dialog of document.querySelectorAll('dialog:not([open])'))
      dialog.dispatchEvent(new Event('close'));
    return restoreDrafts(true);
  }
}

export function connect(): Promise<void> {
  // Blazor does not report a failure of the first connection, so detect it with a timeout.
  setTimeout(() => document.querySelector('main') ?? void reconnect(), 30_000);
  return Blazor.start({
    ssr: { disableDomPreservation: true },
    circuit: {
      // Skip SignalR's negotiation request, so that a load balancer does not need sticky sessions.
      configureSignalR: (builder: { withUrl(url: string, options: object): void }) =>
        builder.withUrl('/_blazor', { skipNegotiation: true, transport: webSockets }),
      reconnectionHandler: { onConnectionDown: reconnect, onConnectionUp: () => undefined },
    },
  });
}
