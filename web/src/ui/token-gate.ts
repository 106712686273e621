import { byId, setText } from './dom';
import { sessionData } from './site-data';

const tokenKey = 'actors.token';

/**
 * Lets the staff in by a token, which stays in this tab; shows one part of the page or the other, and asks again and again.
 * The staff's pages share the token: one that it does not open forgets it for itself alone.
 */
export class TokenGate {
  private current = sessionData.getItem(tokenKey) ?? '';
  private timer: number | undefined;

  /**
   * @param inside the part for whom the token lets in
   * @param ask asks once by the token
   * @param onLeft forgets what the token had shown
   */
  constructor(
    private readonly inside: HTMLElement,
    private readonly periodMs: number,
    private readonly ask: (token: string) => Promise<void>,
    private readonly onLeft: () => void,
    missing: () => string,
  ) {
    byId('enter').addEventListener('submit', (event) => {
      event.preventDefault();
      this.enter(missing());
    });
    byId('leave').addEventListener('click', () => {
      sessionData.removeItem(tokenKey);
      this.refuse('');
    });
    document.addEventListener('visibilitychange', () => {
      // nobody looks at a hidden page: nothing is asked for it
      if (document.hidden) window.clearTimeout(this.timer);
      else void this.refresh();
    });
  }

  /** Empty before somebody is let in. */
  get token(): string {
    return this.current;
  }

  show(): void {
    byId('enter').hidden = this.current !== '';
    this.inside.hidden = this.current === '';
    byId('leave').hidden = this.current === '';
  }

  async refresh(): Promise<void> {
    window.clearTimeout(this.timer);
    const asked = this.current;
    if (asked === '') return;
    await this.ask(asked);
    if (asked !== this.current) return;
    sessionData.setItem(tokenKey, asked);
    this.timer = window.setTimeout(() => void this.refresh(), this.periodMs);
  }

  /** The token does not open this page, or no longer. */
  refuse(why: string): void {
    this.current = '';
    this.onLeft();
    this.show();
    setText(byId('token-error'), why);
    byId('token').focus();
  }

  private enter(missing: string): void {
    const field = byId<HTMLInputElement>('token');
    this.current = field.value.trim();
    setText(byId('token-error'), this.current === '' ? missing : '');
    if (this.current === '') return;
    field.value = '';
    this.show();
    void this.refresh();
  }
}
