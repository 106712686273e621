// The console's Razor components (api/Platform/Console) call the functions exported here, for example as
// `staffConsole.saveFile`.
import { reloadInLanguage, removeSavedLanguageFromUrl } from '../../shared/i18n/preference';
import { byId } from '../../shared/ui/dom';
import { startAccountForms } from './account-forms';
import { startActionMenus } from './action-menu';
import { hideAnswerOnInput, hideLateAnswers, hidePreviousAnswer } from './answers';
import { followRender, startBlazor, startHeartbeat, trackAction, updateBanner } from './connection';
import './console.css';
import { forgetDraft, markDraftRefused, markDraftSubmitted, restoreDrafts, saveDraft } from './drafts';
import { startSvgRasterising } from './logo-file';
import { defineMailPreview } from './mail-preview';
import { checkProxy } from './proxy-check';
import { hasBlazorMarkers, startRecovery } from './recovery';
import { startDownloadForms } from './download-form';
import { closePanelOnEscape, updatePanelFocus } from './side-panel';
import { claimTab, forgetUserData, markReturn, saveListPositions } from './user-data';

export { claimTab, forgetDraft, markDraftRefused, saveListPositions, startHeartbeat };

/** Loads a page anew after a change to the organisation's look or menu. The saved form must not be restored. */
export function reloadAt(url: string): void {
  forgetUserData();
  location.replace(url);
}

/** Puts a page's filters in the address, unless the user has already left that page. */
export function replaceQuery(path: string, query: string): void {
  if (location.pathname === path) history.replaceState(history.state, '', path + query);
}

/** Opens `url` in a new tab. Returns false if the browser blocks it, which `noopener` would hide. */
export function openTab(url: string): boolean {
  const tab = window.open(url);
  if (tab !== null) tab.opener = null;
  return tab !== null;
}

/** Makes the browser download `content` as a file. Blazor passes it as a `DotNetStreamReference`. */
export async function saveFile(
  name: string,
  content: { arrayBuffer(): Promise<ArrayBuffer> },
): Promise<void> {
  const href = URL.createObjectURL(new Blob([await content.arrayBuffer()]));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** Maps each open dialog to the element that had the focus before it opened. */
const dialogOpeners = new Map<HTMLDialogElement, Element | null>();

/** Opens the dialogs that Blazor has added to the page. When Blazor removes a dialog, restores the focus. */
function updateDialogs(): void {
  for (const [dialog, opener] of dialogOpeners) {
    if (dialog.isConnected) continue;
    dialogOpeners.delete(dialog);
    if (opener instanceof HTMLElement) opener.focus();
  }
  for (const dialog of document.querySelectorAll('dialog')) {
    if (dialogOpeners.has(dialog)) continue;
    dialogOpeners.set(dialog, document.activeElement);
    dialog.addEventListener('close', () => forgetDraft(dialog.querySelector('form')?.dataset['draft'] ?? ''));
    dialog.showModal();
  }
}

const shownErrors = new WeakSet<Element>();

/** Scrolls to a dialog's new error, which may be below the visible part on a small screen. */
function revealDialogErrors(): void {
  for (const error of document.querySelectorAll('dialog [role=alert]')) {
    if (shownErrors.has(error)) continue;
    shownErrors.add(error);
    error.scrollIntoView({ block: 'center' });
  }
}

/** The element that last received the focus, and the list that contained it. */
let lastFocus: { element: Element; list: HTMLElement | null } | undefined;

function rememberFocus({ target }: FocusEvent): void {
  if (target instanceof Element) lastFocus = { element: target, list: target.closest<HTMLElement>('.list') };
}

/** Moves the focus to the list when its focused row disappears, so that keyboard users keep their place. */
function keepFocusInList(): void {
  if (!lastFocus?.list || lastFocus.element.isConnected || document.activeElement !== document.body) return;
  lastFocus.list.tabIndex = -1;
  lastFocus.list.focus({ preventScroll: true });
}

/**
 * Selects an element's text and copies it to the clipboard. Without HTTPS, the text is selected but not
 * copied.
 */
async function copyToClipboard(button: Element, text: Element): Promise<void> {
  getSelection()?.selectAllChildren(text);
  await navigator.clipboard.writeText(text.textContent);
  button.classList.add('copied');
  setTimeout(() => button.classList.remove('copied'), 2000);
}

/**
 * Ignores the second click of a double click on an action button. Otherwise a fast action would run twice.
 */
function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail < 2 || !(event.target as Element).closest('[type=submit], [data-action]')) return;
  event.preventDefault();
  event.stopPropagation();
}

/** Handles the submission of a form, and a click on a control that changes data. */
function beginAction(event: Event): void {
  const selector = event.type === 'submit' ? 'form[data-draft]' : '[data-action]';
  const control = (event.target as Element).closest(selector);
  if (!control) return;
  hidePreviousAnswer(control instanceof HTMLFormElement ? control : null);
  if (!control.matches('[data-question]')) trackAction(event, control);
}

/** Once Blazor has stopped, the browser would submit its forms itself, and put what was typed into the URL. */
function preventNativeSubmit(event: Event): void {
  if ((event.target as Element).matches('[data-draft]')) event.preventDefault();
}

/** Follows the skip link. Blazor would only scroll to its target, and leave the focus in the menu. */
function skipToContent(event: MouseEvent): void {
  if (!(event.target as Element).matches('[data-skip]')) return;
  event.preventDefault();
  document.querySelector('main')?.focus();
}

document.addEventListener('click', ({ target }) => {
  const button = (target as Element).closest('button');
  if (!button) return;
  if (button.matches('[data-close]')) button.closest('dialog')?.close();
  if (button.matches('[data-sign-out] *')) forgetUserData();
  if (button.matches('[data-copy]'))
    copyToClipboard(button, button.previousElementSibling ?? button).catch(() => undefined);
  if (button.matches('[data-language]')) reloadInLanguage(button.lang);
});

function startInteractivePage(): void {
  document.addEventListener('input', saveDraft);
  document.addEventListener('input', hideAnswerOnInput);
  document.addEventListener('input', updateBanner);
  document.addEventListener('click', beginAction);
  document.addEventListener('submit', beginAction);
  document.addEventListener('focusin', rememberFocus);
  document.addEventListener('keydown', closePanelOnEscape);
  window.addEventListener('click', skipToContent, { capture: true });
  document.addEventListener('submit', markDraftSubmitted);
  document.addEventListener('submit', preventNativeSubmit);
  startDownloadForms();
  window.addEventListener('click', ignoreSecondClick, { capture: true });
  window.addEventListener('popstate', markReturn);
  new MutationObserver(() => {
    hideLateAnswers();
    updateDialogs();
    updatePanelFocus();
    revealDialogErrors();
    keepFocusInList();
    restoreDrafts();
    followRender();
  }).observe(document.body, { childList: true, subtree: true });
  startActionMenus();
  startSvgRasterising();
  startRecovery();
  void checkProxy();
  void startBlazor();
}

function start(): void {
  removeSavedLanguageFromUrl();
  startAccountForms();
  defineMailPreview();

  if (!document.getElementById('blazor-error-ui')) {
    // The pages without Blazor are for people who are signed out. Every open tab ends up on one when its session
    // ends. Clear-Site-Data is not used, because it would also delete the unsent scans of a scanner.
    if (!document.querySelector('[data-timed-out]')) forgetUserData();
  } else if (hasBlazorMarkers()) {
    startInteractivePage();
  } else {
    byId('connection').remove();
    byId('rewritten').hidden = false;
  }
}

// A proxy may have made this script asynchronous.
if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', start);
else start();
