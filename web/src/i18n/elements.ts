import { L } from './translate';

/**
 * Translates the elements under `root`. `data-text` marks an element whose content is an English text to
 * translate. `data-label` holds an English text to use as the tooltip and `aria-label`.
 */
export function translateElements(root: ParentNode): void {
  for (const element of root.querySelectorAll<HTMLElement>('[data-text]')) {
    // Save the English text in the attribute. It is needed again at the next language change.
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
