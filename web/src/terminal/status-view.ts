import { joinFacts, N } from '../i18n';
import { byId, setText } from '../ui/dom';
import { describeProgress } from './status-messages';
import type { KioskJob, ProgressReport } from './terminal-hub';

const resultDisplayMs = 15_000;

/** Shows the current job's progress. When the job ends, its result stays on the screen for a short time. */
export class StatusView {
  private current: {
    readonly report: ProgressReport;
    readonly job: KioskJob;
    readonly waiting: number;
  } | null = null;
  private hideTimer = 0;

  show(report: ProgressReport, job: KioskJob, waiting: number): void {
    window.clearTimeout(this.hideTimer);
    this.current = { report, job, waiting };
    if (report.state === 'done' || report.state === 'failed') {
      this.hideTimer = window.setTimeout(() => {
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
    setText(byId('now-words'), describeProgress(report));
    const progress = byId<HTMLProgressElement>('now-progress');
    progress.max = Math.max(1, report.of);
    progress.value = report.sheet;
    const files = job.files.map(({ name }) => name);
    if (waiting > 0)
      files.push(N('{count} more job in the queue', '{count} more jobs in the queue', waiting));
    setText(byId('now-files'), joinFacts(...files));
  }
}
