// The console's Razor components (api/Console) call the functions exported here, for example as
// `staffConsole.saveFile`.
import { saveLanguage } from '../i18n/preference';
import { startBlazor } from './connection';
import './console.css';
import { forgetDraft, forgetDrafts, markDraftSubmitted, restoreDrafts, saveDraft } from './drafts';

export { forgetDraft };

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

document.addEventListener('click', ({ target }) => {
  const button = (target as Element).closest('button');
  if (!button) return;
  if (button.matches('[data-close]')) button.closest('dialog')?.close();
  if (button.matches('[data-sign-out] *')) forgetDrafts();
  if (button.matches('[data-copy]'))
    copyToClipboard(button, button.previousElementSibling ?? button).catch(() => undefined);
  if (button.matches('[data-language]')) {
    saveLanguage(button.lang);
    location.reload();
  }
});

if ('Blazor' in window) {
  document.addEventListener('input', saveDraft);
  document.addEventListener('submit', markDraftSubmitted);
  window.addEventListener('click', ignoreSecondClick, { capture: true });
  new MutationObserver(() => {
    updateDialogs();
    restoreDrafts();
  }).observe(document.body, { childList: true, subtree: true });
  void startBlazor();
}
