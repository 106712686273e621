import { create } from './dom';

/** A button of a list's item. @param about says what it does to which, for who does not see where it stands */
export function actionButton(text: string, about: string, act: () => void): HTMLButtonElement {
  const button = create('button', 'button button-quiet', text);
  button.type = 'button';
  button.setAttribute('aria-label', about);
  button.addEventListener('click', act);
  return button;
}
