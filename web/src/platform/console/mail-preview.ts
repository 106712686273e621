/**
 * Shows the HTML of an email in a shadow tree, which the console's style sheet does not reach.
 *
 * An email has inline styles, which the content security policy forbids in markup but allows from scripts. The API
 * therefore sends them as `data-style` attributes. The policy still blocks any script in the HTML.
 */
class MailPreview extends HTMLElement {
  static readonly observedAttributes = ['html'];

  private readonly root = this.attachShadow({ mode: 'open' });

  attributeChangedCallback(): void {
    const { body, documentElement } = new DOMParser().parseFromString(
      this.getAttribute('html') ?? '',
      'text/html',
    );
    const page = document.createElement('div');
    page.lang = documentElement.lang;
    page.dataset['style'] = `color-scheme:light;${body.dataset['style'] ?? ''}`;
    page.append(...body.childNodes);
    this.root.replaceChildren(page);
    for (const element of this.root.querySelectorAll<HTMLElement>('[data-style]')) {
      element.style.cssText = element.dataset['style'] ?? '';
    }
    // The email's title is not the title of the console's page.
    this.root.querySelector('h1')?.setAttribute('aria-level', '3');
    for (const link of this.root.querySelectorAll('a')) link.target = '_blank';
  }
}

export function defineMailPreview(): void {
  customElements.define('mail-preview', MailPreview);
}
