import { byId, setText } from '../ui/dom';
import { createQrSvg } from '../ui/qr-picture';
import type { KioskJob, QrToken, ProgressReport } from './hub';
import type { TerminalTexts } from './texts';

/**
 * How long a QR token stays on the screen past its expiry time. The API still accepts it during this period.
 */
const expiryGraceMs = 3_000;
const maxLifetimeMs = 600_000;
const resultDisplayMs = 15_000;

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
    setText(byId('code'), groupInThrees(qrToken.slice(-this.length)));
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
export const groupInThrees = (text: string): string => text.match(/.{1,3}/g)?.join(' ') ?? '';

/** Shows the current job's progress, and its result for a short time afterwards. */
export class StatusView {
  private current: {
    readonly report: ProgressReport;
    readonly job: KioskJob;
    readonly waiting: number;
  } | null = null;
  private timer = 0;

  constructor(private readonly texts: TerminalTexts) {}

  show(report: ProgressReport, job: KioskJob, waiting: number): void {
    window.clearTimeout(this.timer);
    this.current = { report, job, waiting };
    if (report.state === 'done' || report.state === 'failed') {
      this.timer = window.setTimeout(() => {
        this.current = null;
        this.render();
      }, resultDisplayMs);
    }
    this.render();
  }

  render(): void {
    const now = byId('now');
    now.hidden = this.current === null;
    if (!this.current) return;
    const { report, job, waiting } = this.current;
    now.dataset['state'] = report.state;
    setText(byId('now-words'), this.describeReport(report));
    const progress = byId<HTMLProgressElement>('now-progress');
    progress.max = Math.max(1, report.of);
    progress.value = report.sheet;
    const files = job.files.map(({ name }) => name);
    if (waiting > 0) files.push(this.texts.text('more', { waiting }));
    setText(byId('now-files'), files.join(' · '));
  }

  private describeReport({ state, sheet, of, reason = '' }: ProgressReport): string {
    if (state === 'done') return this.texts.plural('now.done', of);
    if (state === 'printing' && sheet === 0) return this.texts.text('now.preparing');
    return this.texts.text(`now.${state}`, { sheet, of, reason: this.texts.describeFault(reason) });
  }
}
