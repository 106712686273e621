import { restoreDrafts } from './drafts';

declare const Blazor: {
  start(options: object): Promise<void>;
  reconnect(): Promise<boolean>;
};

const webSockets = 1;
const state = document.documentElement.classList;

/** Goes on with the same page if the server still has it; else reloads, which leads to the sign-in page if the session has ended. */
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
    // the server has missed what was typed and closed meanwhile
    for (const dialog of document.querySelectorAll('dialog:not([open])'))
      dialog.dispatchEvent(new Event('close'));
    return restoreDrafts(true);
  }
}

export function connect(): Promise<void> {
  // a first connection that fails is not reported
  setTimeout(() => document.querySelector('main') ?? void reconnect(), 30_000);
  return Blazor.start({
    ssr: { disableDomPreservation: true },
    circuit: {
      // one request and no negotiation, so that a load balancer needs no sticky sessions
      configureSignalR: (builder: { withUrl(url: string, options: object): void }) =>
        builder.withUrl('/_blazor', { skipNegotiation: true, transport: webSockets }),
      reconnectionHandler: { onConnectionDown: reconnect, onConnectionUp: () => undefined },
    },
  });
}
