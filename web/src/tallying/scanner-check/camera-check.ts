import { startCodeScanner, type CodeScanner } from '../../shared/camera/code-scanner';
import type { Outcome } from './outcomes';

const adviceDelayMs = 30_000;

/** Shows the camera's picture until it reads a code. The code's text is neither shown nor sent. */
export class CameraCheck {
  private scanner: CodeScanner | null = null;
  private adviceTimer = 0;

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly report: (outcome: Outcome) => void,
  ) {}

  /** Resolves when the camera has started or failed. The outcome may be reported later. */
  async start(): Promise<void> {
    this.finish('running');
    this.video.hidden = false;
    const onCode = () => this.finish('passed');
    const scanner = await startCodeScanner(this.video, onCode, () => this.finish('camera-failed'), 'all');
    if (typeof scanner === 'string') {
      this.finish(`camera-${scanner}`);
      return;
    }
    this.scanner = scanner;
    this.report('camera-searching');
    this.adviceTimer = self.setTimeout(() => this.report('camera-no-code'), adviceDelayMs);
  }

  private finish(outcome: Outcome): void {
    self.clearTimeout(this.adviceTimer);
    this.scanner?.stop();
    this.scanner = null;
    this.video.hidden = true;
    this.report(outcome);
  }
}
