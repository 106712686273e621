import { L } from './translate';

/**
 * Translates the markup under `root`. An element with `data-text` contains an English text. `data-label` holds
 * the English text of a tooltip and `aria-label`.
 */
export function translateElements(root: ParentNode): void {
  for (const element of root.querySelectorAll<HTMLElement>('[data-text]')) {
    // Keep the English text in the attribute, because the next language is also translated from English.
    const english = element.dataset['text'] || element.textContent.replace(/[ \t\r\n]+/g, ' ').trim();
    element.dataset['text'] = english;
    element.textContent = L(english);
  }
  for (const element of root.querySelectorAll<HTMLElement>('[data-label]')) {
    const english = element.dataset['label']!;
    element.title = L(english);
    element.setAttribute('aria-label', element.title);
  }
}
