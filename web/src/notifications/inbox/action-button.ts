import { create } from '../../shared/ui/dom';

/**
 * Creates a button for a list item.
 * @param ariaLabel The label for screen readers. It names the action and the item, as in "Remove: My phone".
 */
export function createActionButton(text: string, ariaLabel: string, onClick: () => void): HTMLButtonElement {
  const button = create('button', 'button button-quiet', text);
  button.type = 'button';
  button.setAttribute('aria-label', ariaLabel);
  button.addEventListener('click', onClick);
  return button;
}
