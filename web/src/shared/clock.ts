import type { StoredReader } from './database';

/** The smallest change of the device clock that counts as a jump. */
const minJumpSeconds = 2;
/** When a user sets the device clock by hand, it may still be off by this much. */
const manualClockAccuracySeconds = 120;

/** Returns the estimated API time, in Unix seconds. */
export const estimateApiTime = (reader: StoredReader): number => Date.now() / 1000 + reader.clockOffset;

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

/**
 * Returns the new clock offset (API clock minus device clock) after the device clock jumps. All values are in
 * seconds.
 * - A forward jump usually means that the phone woke from sleep, so the offset stays the same.
 * - A forward jump close to the offset means that the user fixed a slow clock. For example, an offset of 3600
 *   and a jump of 3590 give a new offset of 10.
 * - A backward jump increases the offset by the same amount, unless it just undoes one of `ignoredJumps`.
 * @param ignoredJumps Earlier forward jumps that were treated as sleep.
 * @param wasMeasured False if the page opened without the API. The clock may then have been wrong already, so a
 * backward jump is taken as its correction.
 */
export function estimateOffsetAfterJump(
  offset: number,
  jump: number,
  ignoredJumps: readonly number[] = [],
  wasMeasured = true,
): number {
  if (
    ignoredJumps.some(
      (forward) => Math.abs(forward + jump) < Math.min(manualClockAccuracySeconds, forward / 4),
    )
  )
    return offset;
  const isCorrection = Math.abs(offset - jump) < Math.min(manualClockAccuracySeconds, offset / 4);
  return (jump < 0 && wasMeasured) || isCorrection ? offset - jump : offset;
}
