import { byId, setText } from '../../../shared/ui/dom';
import { getApiTime } from '../../../shared/network/http';
import { createQrSvg } from '../../../shared/ui/qr-svg';
import type { QrToken } from '../terminal-hub';

/** A QR code stays on the screen this long after it expires. The API still accepts it during that time. */
const expiryGraceMs = 3_000;
const maxLifetimeMs = 600_000;
/** The ring moves in steps. An animation would repaint the screen 60 times a second, all day long. */
const ringStepMs = 1_000;

/** Shows the QR code with a ring that counts down to its expiry. */
export class QrView {
  private readonly container = byId('qr');
  private readonly countdownRing = document.querySelector<SVGElement>('#ring')!;
  private hideTimer = 0;
  private ringTimer = 0;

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
    this.startCountdown(lifetimeMs);
    this.hideTimer = window.setTimeout(() => this.hide(), lifetimeMs + expiryGraceMs);
  }

  hide(): void {
    window.clearTimeout(this.hideTimer);
    window.clearInterval(this.ringTimer);
    this.countdownRing.style.strokeDashoffset = '0';
    this.container.replaceChildren();
    delete this.container.dataset['token'];
    setText(byId('code'), '');
  }

  private startCountdown(lifetimeMs: number): void {
    const start = performance.now();
    this.countdownRing.dataset['lifetimeMs'] = String(lifetimeMs);
    this.ringTimer = window.setInterval(() => {
      const elapsed = Math.min(1, (performance.now() - start) / lifetimeMs);
      this.countdownRing.style.strokeDashoffset = String(elapsed);
    }, ringStepMs);
  }
}

/** Groups characters in threes for easier typing: `AB1 2CD`. */
export const groupCharactersInThrees = (text: string): string => text.match(/.{1,3}/g)?.join(' ') ?? '';
