/** Returns the element with this ID. Throws if it is missing. */
export function byId<T extends HTMLElement>(id: string): T {
  const element = document.getElementById(id);
  if (!element) throw new Error(`no element #${id}`);
  return element as T;
}

export function create<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className: string,
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[K] {
  const element = document.createElement(tag);
  if (className) element.className = className;
  element.append(...children);
  return element;
}

/** Gives a text that staff wrote its own language and direction, which may differ from the page's. */
export function markAsOrganiserText(element: HTMLElement): HTMLElement {
  element.lang = document.documentElement.dataset['organisationLanguage'] ?? '';
  element.dir = 'auto';
  return element;
}

const lastTexts = new WeakMap<Element, string>();

/** Sets the text only if it differs, so that screen readers do not announce it again. */
export function setText(element: HTMLElement, text: string): void {
  if (element.textContent === text) return;
  // Keep a browser's translation of the same text, which it wraps in a font element.
  if (lastTexts.get(element) === text && element.querySelector('font')) return;
  lastTexts.set(element, text);
  element.textContent = text;
}

/** Sets the page's title. The organisation's name follows it. */
export function setPageTitle(title: string): void {
  const fullTitle = `${title} · ${document.documentElement.dataset['organisation']}`;
  if (document.title !== fullTitle) document.title = fullTitle;
}

export function setIcon(element: Element, icon: string): void {
  element.setAttribute('href', `#i-${icon}`);
}

export function button(className: string, text: string, onClick: () => void): HTMLButtonElement {
  const element = create('button', className, text);
  element.type = 'button';
  element.addEventListener('click', onClick);
  return element;
}
