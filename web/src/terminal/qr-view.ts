import { byId, setText } from '../ui/dom';
import { createQrSvg } from '../ui/qr-svg';
import type { QrToken } from './terminal-hub';

/**
 * How long a QR code stays on the screen after its expiry time. The API still accepts it during this period.
 */
const expiryGraceMs = 3_000;
const maxLifetimeMs = 600_000;

/** Shows the QR code with a ring that counts down to its expiry. */
export class QrView {
  private readonly container = byId('qr');
  private readonly countdownRing = document.querySelector<SVGElement>('#ring')!;
  private hideTimer = 0;
  private animation: Animation | null = null;

  /**
   * @param typedCodeLength The length of the code that users can type instead of scanning. That code is the
   * end of the QR token.
   */
  constructor(private readonly typedCodeLength: number) {}

  show({ qrToken, expires }: QrToken): void {
    this.hide();
    this.container.replaceChildren(createQrSvg(qrToken));
    this.container.dataset['token'] = qrToken;
    setText(byId('code'), groupCharactersInThrees(qrToken.slice(-this.typedCodeLength)));
    // Use a default lifetime if the remaining time is implausible, because the device clock may be wrong.
    const remainingMs = Date.parse(expires) - Date.now();
    const lifetimeMs = remainingMs > 1_000 && remainingMs < maxLifetimeMs ? remainingMs : 30_000;
    this.animation = this.countdownRing.animate([{ strokeDashoffset: 0 }, { strokeDashoffset: 1 }], {
      duration: lifetimeMs,
      fill: 'forwards',
    });
    this.hideTimer = window.setTimeout(() => this.hide(), lifetimeMs + expiryGraceMs);
  }

  hide(): void {
    window.clearTimeout(this.hideTimer);
    this.animation?.cancel();
    this.container.replaceChildren();
    delete this.container.dataset['token'];
    setText(byId('code'), '');
  }
}

/** Groups characters in threes for easier typing: `AB1 2CD`. */
export const groupCharactersInThrees = (text: string): string => text.match(/.{1,3}/g)?.join(' ') ?? '';
