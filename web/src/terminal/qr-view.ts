import { byId, setText } from '../ui/dom';
import { getApiTime } from '../ui/http';
import { createQrSvg } from '../ui/qr-svg';
import type { QrToken } from './terminal-hub';

/** A QR code stays on the screen this long after it expires. The API still accepts it during that time. */
const expiryGraceMs = 3_000;
const maxLifetimeMs = 600_000;

/** Shows the QR code with a ring that counts down to its expiry. */
export class QrView {
  private readonly container = byId('qr');
  private readonly countdownRing = document.querySelector<SVGElement>('#ring')!;
  private hideTimer = 0;
  private animation: Animation | null = null;

  /**
   * @param typedCodeLength Instead of scanning, users can type this many characters from the end of the
   *   token.
   */
  constructor(private readonly typedCodeLength: number) {}

  show({ qrToken, expires }: QrToken): void {
    this.hide();
    this.container.replaceChildren(createQrSvg(qrToken));
    this.container.dataset['token'] = qrToken;
    setText(byId('code'), groupCharactersInThrees(qrToken.slice(-this.typedCodeLength)));
    // If the time left is under a second or over ten minutes, the device clock has probably just been changed.
    // Assume 30 seconds.
    const remainingMs = Date.parse(expires) - getApiTime();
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
