import { joinFacts, N } from '../../../shared/i18n';
import { byId, setText } from '../../../shared/ui/dom';
import { isFinal } from '../jobs/job-progress';
import { describeStatus, isCalledOff, type JobStatus } from './status-messages';

const resultDisplayMs = 15_000;

/** Shows the current job's progress. When the job ends, its result stays on the screen for a short time. */
export class StatusView {
  private current: JobStatus | null = null;
  private hideTimer = 0;

  show(status: JobStatus): void {
    window.clearTimeout(this.hideTimer);
    this.current = status;
    if (isFinal(status.report)) {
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
    const { report, names, waiting } = this.current;
    now.dataset['state'] = isCalledOff(this.current) ? 'cancelled' : report.state;
    setText(byId('now-words'), describeStatus(this.current));
    const progress = byId<HTMLProgressElement>('now-progress');
    progress.max = Math.max(1, report.of);
    progress.value = report.sheet;
    const files = [...names];
    if (waiting > 0)
      files.push(N('{count} more job in the queue', '{count} more jobs in the queue', waiting));
    setText(byId('now-files'), joinFacts(...files));
  }
}
