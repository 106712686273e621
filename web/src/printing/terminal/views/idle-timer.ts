/** Runs a callback after a period without user input. */
export class IdleTimer {
  private timer = 0;

  constructor(
    private readonly timeoutMs: number,
    private readonly onIdle: () => void,
  ) {}

  restart(): void {
    window.clearTimeout(this.timer);
    this.timer = window.setTimeout(this.onIdle, this.timeoutMs);
  }
}
