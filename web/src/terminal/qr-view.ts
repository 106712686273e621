import { byId, setText } from '../ui/dom';
import { createQrSvg } from '../ui/qr-picture';
import type { QrToken } from './terminal-hub';

/**
 * How long a QR token stays on the screen past its expiry time. The API still accepts it during this period.
 */
const expiryGraceMs = 3_000;
const maxLifetimeMs = 600_000;

/** Shows the QR code with a ring that counts down to its expiry. */
export class QrView {
  private readonly container = byId('qr');
  private readonly ring = document.querySelector<SVGElement>('#ring')!;
  private timer = 0;
  private animation: Animation | null = null;

  /** @param length How many of the QR token's last characters to display as the code that users can type. */
  constructor(private readonly length: number) {}

  show({ qrToken, expires }: QrToken): void {
    this.hide();
    this.container.replaceChildren(createQrSvg(qrToken));
    this.container.dataset['token'] = qrToken;
    setText(byId('code'), groupCharactersInThrees(qrToken.slice(-this.length)));
    // Use a default lifetime if the remaining time is implausible, because the device clock may be wrong.
    const remainingMs = Date.parse(expires) - Date.now();
    const lifetimeMs = remainingMs > 1_000 && remainingMs < maxLifetimeMs ? remainingMs : 30_000;
    this.animation = this.ring.animate([{ strokeDashoffset: 0 }, { strokeDashoffset: 1 }], {
      duration: lifetimeMs,
      fill: 'forwards',
    });
    this.timer = window.setTimeout(() => this.hide(), lifetimeMs + expiryGraceMs);
  }

  hide(): void {
    window.clearTimeout(this.timer);
    this.animation?.cancel();
    this.container.replaceChildren();
    delete this.container.dataset['token'];
    setText(byId('code'), '');
  }
}

/** Groups characters in threes for easier typing: `AB1 2CD`. */
export const groupCharactersInThrees = (text: string): string => text.match(/.{1,3}/g)?.join(' ') ?? '';
