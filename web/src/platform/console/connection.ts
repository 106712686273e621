// Keeps the console connected, and says when it is not. A WebSocket without a signal looks open for 30 seconds, so
// the page asks its circuit for its status every second.
import { byId } from '../../shared/ui/dom';
import { captureFilters, hideOutdatedData, resendFilters } from './answers';
import { restoreDrafts } from './drafts';
import { rememberWarning, showWarning } from './recovery';

declare const Blazor: {
  start(options: object): Promise<void>;
  reconnect(): Promise<boolean>;
};

/** See `Heartbeat.PageStatus`. */
interface PageStatus {
  readonly isIdle: boolean;
  readonly isSlow: boolean;
  readonly isStale: boolean;
  readonly hasFailed: boolean;
  readonly noUpdatesText: string;
}

interface Heartbeat {
  invokeMethodAsync(method: 'GetStatus'): Promise<PageStatus>;
}

/** Why the page is not current. Each has a sentence in the banner. */
type Cause = 'connecting' | 'unreachable' | 'outage' | 'failed' | 'slow';

const webSocketsTransport = 1;
const beatIntervalMs = 1000;
/** Silence is counted in beats and not in time, so that neither a suspended tab nor a change of date counts. */
const maxSilentBeats = 3;
const beatsBetweenProbes = 10;
const rootClasses = document.documentElement.classList;

let heartbeat: Heartbeat | undefined;
let status: PageStatus | undefined;
let isAsking = false;
let silentBeats = 0;
/** What an HTTP request found since the circuit last answered. */
let probedCause: Cause | undefined;
/** The last action, until the circuit has confirmed that it has finished. */
let unconfirmedAction: { readonly name: string; readonly isTick: boolean } | undefined;

/** Called by the circuit when it starts. */
export function startHeartbeat(circuit: Heartbeat): void {
  heartbeat = circuit;
  void askForStatus();
}

/** Records an action that changes data. Without a connection it is not sent, so a checkbox must not change. */
export function trackAction(event: Event, control: Element): void {
  if (isOffline()) event.preventDefault();
  else unconfirmedAction = { name: nameAction(control), isTick: control instanceof HTMLInputElement };
}

/** Asks at once instead of at the next beat, because a render may show that an action has ended or a load has failed. */
export function followRender(): void {
  void askForStatus();
  updateBanner();
}

export function updateBanner(): void {
  const cause = findCause();
  const isCutOff = cause === 'unreachable' || cause === 'outage';
  const isStale = cause !== undefined && (cause !== 'slow' || status?.isStale === true || isSilent());
  const shown: Record<string, boolean> = {
    [cause ?? '']: true,
    stale: isStale,
    unapplied: hideOutdatedData(cause !== undefined),
    unconfirmed: isCutOff && unconfirmedAction !== undefined,
    draft: isCutOff && document.querySelector('form[data-draft]:not([data-question])') !== null,
  };

  const banner = byId('connection');
  const sentences = [...banner.querySelectorAll<HTMLElement>('[data-when]')];
  for (const sentence of sentences) {
    const name = sentence.dataset['when'] ?? '';
    sentence.hidden = !shown[name];
    // Writing the same text again would trigger the mutation observer, which calls this function.
    if (name === 'stale' && status && sentence.textContent !== status.noUpdatesText)
      sentence.textContent = status.noUpdatesText;
  }
  banner.hidden = cause === undefined;
  banner.dataset['cause'] = cause ?? '';
  rootClasses.toggle('stale', isStale);

  // A modal dialog covers the banner, so it repeats the text.
  const text = sentences.flatMap((sentence) => (sentence.hidden ? [] : sentence.textContent)).join(' ');
  for (const dialog of document.querySelectorAll('dialog')) dialog.dataset['connection'] = text;
}

export async function startBlazor(): Promise<void> {
  // Blazor does not report it when its first connection fails. If the page has no `<main>` after 30 seconds,
  // assume that it failed. Do not retry if the page shows that a proxy is the cause.
  setTimeout(() => document.querySelector('main, #proxy-notice:not([hidden])') ?? void reconnect(), 30_000);
  setInterval(beat, beatIntervalMs);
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

/** Returns a text such as "Ada Lovelace · Check in". The page may show another person by the time it is needed. */
function nameAction(control: Element): string {
  const button = control instanceof HTMLFormElement ? control.querySelector('[type=submit]') : control;
  const subject = control.closest('section[aria-label]')?.ariaLabel;
  return [subject, button?.ariaLabel ?? button?.textContent.trim()].filter(Boolean).join(' · ');
}

const isOffline = (): boolean => rootClasses.contains('offline');

const isSilent = (): boolean => silentBeats > maxSilentBeats;

/** Whether Blazor has given up on this page. recovery.ts handles that. */
const hasStopped = (): boolean => document.querySelector('.console[inert]') !== null;

function findCause(): Cause | undefined {
  if (hasStopped()) return undefined;
  if (isSilent()) return probedCause ?? 'unreachable';
  if (isOffline()) return probedCause ?? 'connecting';
  if (!document.querySelector('main')) return 'connecting';
  if (status?.hasFailed) return 'failed';
  return status?.isSlow ? 'slow' : undefined;
}

function beat(): void {
  if (!heartbeat || hasStopped()) return;
  silentBeats++;
  // The first probe starts early enough to answer before the silence is reported.
  if (!isOffline() && silentBeats % beatsBetweenProbes === maxSilentBeats - 1) void probe();
  void askForStatus();
  updateBanner();
}

/** Finds out whose fault a silence is. Any response proves that the device's connection works. */
async function probe(): Promise<Response | null> {
  const response = await fetch('/console', { method: 'HEAD', signal: AbortSignal.timeout(10_000) }).catch(
    () => null,
  );
  if (!response) probedCause = 'unreachable';
  else probedCause = response.status >= 500 ? 'outage' : 'slow';
  return response;
}

/** Messages are handled in order, so an idle circuit has finished everything that the user did before. */
async function askForStatus(): Promise<void> {
  if (!heartbeat || isAsking || isOffline()) return;
  const action = unconfirmedAction;
  const confirmFilters = captureFilters();
  isAsking = true;
  const answer = await heartbeat.invokeMethodAsync('GetStatus').catch(() => undefined);
  isAsking = false;
  if (!answer) return;

  status = answer;
  silentBeats = 0;
  probedCause = undefined;
  if (answer.isIdle && !answer.hasFailed) confirmFilters();
  if (answer.isIdle && action === unconfirmedAction) unconfirmedAction = undefined;
  updateBanner();
}

/**
 * Retries until the API answers, then reconnects Blazor. Reloads the page instead if the user is signed out
 * or the server has lost the page's state.
 */
async function reconnect(): Promise<void> {
  if (isOffline()) return;
  rootClasses.add('offline');
  for (;;) {
    updateBanner();
    await new Promise((resolve) => setTimeout(resolve, 1000));
    const response = await probe();
    if (!response || response.status >= 500) continue;

    // Blazor would not take back a tick that it has never received.
    const mayHaveLostTick = unconfirmedAction?.isTick === true;
    if (!response.ok || mayHaveLostTick || !(await Blazor.reconnect().catch(() => false))) {
      // The name can be a person's, and after a sign-out someone else may sign in.
      if (unconfirmedAction) rememberWarning('interrupted', response.ok ? unconfirmedAction.name : '');
      return location.reload();
    }

    return resume();
  }
}

function resume(): void {
  // What was sent over the previous connection may be lost, and its answer never comes.
  if (unconfirmedAction) showWarning('interrupted', unconfirmedAction.name);
  unconfirmedAction = undefined;
  isAsking = false;
  silentBeats = 0;
  rootClasses.remove('offline');

  // Blazor missed what the user did while offline. Tell it which dialogs were closed and what was entered.
  for (const dialog of document.querySelectorAll('dialog:not([open])'))
    dialog.dispatchEvent(new Event('close'));
  restoreDrafts(true);
  resendFilters();
  updateBanner();
}
