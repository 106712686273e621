import { byId, setText } from '../ui/dom';
import { qrPicture } from '../ui/qr-picture';
import type { KioskJob, QrToken, Report } from './hub';
import type { TerminalTexts } from './texts';

/** After this a code that stays on the screen would be refused. */
const graceMs = 3_000;
const longestMs = 600_000;
const thanksMs = 15_000;

/** The code, with a ring that runs out while it is good. */
export class QrView {
  private readonly place = byId('qr');
  private readonly ring = document.querySelector<SVGElement>('#ring')!;
  private timer = 0;
  private animation: Animation | null = null;

  /** @param length how many of the last letters people type who cannot scan it */
  constructor(private readonly length: number) {}

  show({ qrToken, expires }: QrToken): void {
    this.hide();
    this.place.replaceChildren(qrPicture(qrToken));
    this.place.dataset['token'] = qrToken;
    setText(byId('code'), inThrees(qrToken.slice(-this.length)));
    // a clock that is wrong must not hide a good code
    const left = Date.parse(expires) - Date.now();
    const lasts = left > 1_000 && left < longestMs ? left : 30_000;
    this.animation = this.ring.animate([{ strokeDashoffset: 0 }, { strokeDashoffset: 1 }], {
      duration: lasts,
      fill: 'forwards',
    });
    this.timer = window.setTimeout(() => this.hide(), lasts + graceMs);
  }

  hide(): void {
    window.clearTimeout(this.timer);
    this.animation?.cancel();
    this.place.replaceChildren();
    delete this.place.dataset['token'];
    setText(byId('code'), '');
  }
}

/** `AB1 2CD`, as people read it over to their phones. */
export const inThrees = (text: string): string => text.match(/.{1,3}/g)?.join(' ') ?? '';

/** What is being printed, and for a while what was. */
export class StatusView {
  private shown: { readonly report: Report; readonly job: KioskJob; readonly waiting: number } | null = null;
  private timer = 0;

  constructor(private readonly texts: TerminalTexts) {}

  show(report: Report, job: KioskJob, waiting: number): void {
    window.clearTimeout(this.timer);
    this.shown = { report, job, waiting };
    if (report.state === 'done' || report.state === 'failed') {
      this.timer = window.setTimeout(() => {
        this.shown = null;
        this.render();
      }, thanksMs);
    }
    this.render();
  }

  render(): void {
    const now = byId('now');
    now.hidden = this.shown === null;
    if (!this.shown) return;
    const { report, job, waiting } = this.shown;
    now.dataset['state'] = report.state;
    setText(byId('now-words'), this.words(report));
    const progress = byId<HTMLProgressElement>('now-progress');
    progress.max = Math.max(1, report.of);
    progress.value = report.sheet;
    const files = job.files.map(({ name }) => name);
    if (waiting > 0) files.push(this.texts.text('more', { waiting }));
    setText(byId('now-files'), files.join(' · '));
  }

  private words({ state, sheet, of, reason = '' }: Report): string {
    if (state === 'done') return this.texts.plural('now.done', of);
    if (state === 'printing' && sheet === 0) return this.texts.text('now.preparing');
    return this.texts.text(`now.${state}`, { sheet, of, reason: this.texts.reason(reason) });
  }
}
