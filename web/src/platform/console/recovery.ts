// Blazor stops for good when an extension has replaced a node that it wants to change. That usually happens
// while it shows the result of an action, so the action is done although the page still offers it.
import { byId } from '../../shared/ui/dom';
import { sessionData } from '../../shared/browser/site-data';
import { forgetSubmittedDrafts } from './drafts';

type Interruption = 'stopped' | 'interrupted';

const stoppedAtKey = 'console-stopped-at';
const noticeKey = 'console-recovered';
const actionKey = 'console-recovered-action';
/** A page that stops again this soon waits for the user, so that it cannot reload in a loop. */
const minReloadIntervalMs = 60_000;

/** Reloads the page when Blazor stops, and then warns against repeating the last action. */
export function startRecovery(): void {
  const notice = byId('recovered');
  showWarning(sessionData.getItem(noticeKey) as Interruption | null, sessionData.getItem(actionKey) ?? '');
  sessionData.removeItem(noticeKey);
  sessionData.removeItem(actionKey);
  notice.querySelector('button')?.addEventListener('click', () => showWarning(null));
  new MutationObserver(recover).observe(byId('blazor-error-ui'), { attributeFilter: ['style'] });
}

/**
 * Warns against repeating the last action, whose outcome is unknown. Null hides the warning.
 * @param action Names the action and its subject, if they are known.
 */
export function showWarning(interruption: Interruption | null, action = ''): void {
  const notice = byId('recovered');
  byId('recovered-action').textContent = action;
  notice.hidden = interruption === null;
  for (const cause of notice.querySelectorAll<HTMLElement>('[data-when]'))
    cause.hidden = cause.dataset['when'] !== interruption;
}

/** Makes the page show the warning after its next reload. */
export function rememberWarning(interruption: Interruption, action = ''): void {
  sessionData.setItem(noticeKey, interruption);
  sessionData.setItem(actionKey, action);
}

/** Returns whether the comments from which Blazor starts have arrived. HTML minifiers remove them. */
export function hasBlazorMarkers(): boolean {
  const comments = document.createTreeWalker(document.body, NodeFilter.SHOW_COMMENT);
  while (comments.nextNode()) {
    if (comments.currentNode.nodeValue?.includes('Blazor:')) return true;
  }
  return false;
}

function recover(): void {
  // A failed or lost connection is left to connection.ts.
  const page = document.querySelector<HTMLElement>('html:not(.offline) .console');
  if (!page || byId('blazor-error-ui').style.display !== 'block') return;
  forgetSubmittedDrafts();
  page.inert = true;
  // A modal dialog would block the Reload button.
  for (const dialog of document.querySelectorAll('dialog')) dialog.remove();
  byId('blazor-error-ui').querySelector('button')?.focus();

  const isRepeated = Date.now() - Number(sessionData.getItem(stoppedAtKey)) < minReloadIntervalMs;
  const isRemembered = sessionData.setItem(stoppedAtKey, String(Date.now()));
  rememberWarning('stopped');
  if (isRemembered && !isRepeated) location.reload();
}
