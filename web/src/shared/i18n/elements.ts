import { L } from './translate';

/**
 * Translates the marked elements under `root`.
 * - `<p data-text>Hello</p>`: translates the content.
 * - `<button data-label="Close">`: sets the tooltip and `aria-label` to the translation of "Close".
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
