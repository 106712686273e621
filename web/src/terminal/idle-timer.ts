/** Runs a callback after a period without user input. */
export class IdleTimer {
  private timer = 0;

  constructor(
    private readonly afterMs: number,
    private readonly run: () => void,
  ) {}

  restart(): void {
    window.clearTimeout(this.timer);
    this.timer = window.setTimeout(this.run, this.afterMs);
  }
}
