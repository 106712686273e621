import { onPageVisible, onUserGesture } from '../../../shared/browser/page-events';

/** How long a context may take to start, or to advance its clock, before it counts as stuck. */
const stuckAfterMs = 1_000;
/** A sound that cannot start within this time is dropped, because it would be taken for the next scan's. */
const maxSoundDelayMs = 500;

/**
 * An audio context that survives calls and the lock screen. After these, iOS leaves a context `interrupted`,
 * `suspended`, or `running` with a frozen clock. `resume` does not always help, so a stuck one is replaced.
 */
export class AudioOutput {
  private context: AudioContext | null = null;
  private isCheckScheduled = false;
  /** Limits replacements to one per tap or sound. During a call, every new context is interrupted too. */
  private mayReplace = false;

  constructor(private readonly isEnabled: () => boolean = () => true) {}

  /** Starts or repairs the output at every tap, and whenever the page becomes visible. */
  keepAlive(): void {
    onUserGesture(() => this.wake());
    onPageVisible(() => {
      if (this.context) this.wake();
    });
  }

  /** Starts or repairs the output. Browsers may allow this only inside a user gesture. */
  wake(): void {
    this.mayReplace = true;
    void this.resume();
  }

  /** Calls `schedule` with a running context. Does nothing if the output cannot start in time. */
  async play(schedule: (context: AudioContext) => void): Promise<void> {
    const requestedAt = performance.now();
    this.mayReplace = true;
    await this.resume();
    const isLate = performance.now() - requestedAt > maxSoundDelayMs;
    if (this.context?.state === 'running' && !isLate) schedule(this.context);
  }

  /** Releases the audio session, so that other apps can play again. */
  close(): void {
    const { context } = this;
    this.context = null;
    if (context && context.state !== 'closed') context.close().catch(console.warn);
  }

  private async resume(): Promise<void> {
    if (!this.isEnabled() || !('AudioContext' in self)) return;
    try {
      if (this.context === null || this.context.state === 'closed') this.context = this.createContext();
      this.scheduleCheck(this.context);
      if (this.context.state !== 'running') await this.context.resume();
    } catch {
      // A call still holds the audio hardware. The next tap or sound tries again.
    }
  }

  private createContext(): AudioContext {
    // On iOS, the ring switch mutes web audio unless the session type is "playback".
    const { audioSession } = navigator as { audioSession?: { type: string } };
    if (audioSession) audioSession.type = 'playback';
    const context = new AudioContext();
    context.addEventListener('statechange', () => {
      const hasStopped = context === this.context && context.state !== 'running';
      if (hasStopped && !document.hidden) void this.resume();
    });
    return context;
  }

  private scheduleCheck(context: AudioContext): void {
    if (this.isCheckScheduled) return;
    this.isCheckScheduled = true;
    const startTime = context.currentTime;
    self.setTimeout(() => {
      this.isCheckScheduled = false;
      if (context !== this.context || document.hidden) return;
      const isWorking = context.state === 'running' && context.currentTime > startTime;
      if (isWorking) this.mayReplace = true;
      else if (this.mayReplace) this.replace();
    }, stuckAfterMs);
  }

  private replace(): void {
    this.mayReplace = false;
    this.close();
    void this.resume();
  }
}
