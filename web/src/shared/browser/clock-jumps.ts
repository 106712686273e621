/** The smallest change of the device clock that counts as a jump. */
const minJumpSeconds = 2;

/**
 * Returns the clock origin: when this page or worker started, in Unix seconds by the device clock. The value
 * changes only if the device clock jumps.
 */
export const getClockOrigin = (): number => (Date.now() - performance.now()) / 1000;

/** Returns true if the page has not reloaded and the clock has not jumped since `savedOrigin` was saved. */
export const isCurrentOrigin = (savedOrigin: number | undefined): boolean =>
  savedOrigin !== undefined && Math.abs(getClockOrigin() - savedOrigin) < minJumpSeconds;

/** Detects changes to the device clock by comparing it with the monotonic clock. */
export class ClockJumpDetector {
  private origin = getClockOrigin();

  /**
   * Returns how many seconds the device clock has jumped (negative if backwards). Each jump is reported only
   * once. Returns 0 if the clock has not jumped by at least `minJumpSeconds`.
   */
  takeJumpSeconds(): number {
    const jump = getClockOrigin() - this.origin;
    if (Math.abs(jump) < minJumpSeconds) return 0;
    this.origin += jump;
    return jump;
  }
}
