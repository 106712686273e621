import type { StoredReader } from './database';

/** A smaller change of the device clock is ignored. */
const minJumpSeconds = 2;
/** A user who corrects the device clock by hand is assumed to be accurate to within this many seconds. */
const manualClockAccuracySeconds = 120;

/** Returns the estimated API time, in Unix seconds. */
export const estimateApiTime = (reader: StoredReader): number => Date.now() / 1000 + reader.clockOffset;

/**
 * Returns the clock origin: the device clock's time minus the time since this page or worker started, in
 * seconds. It stays constant unless the device clock jumps, which makes jumps detectable.
 */
export const getClockOrigin = (): number => (Date.now() - performance.now()) / 1000;

/** Returns whether a saved clock origin still matches. It does not after a page reload or a clock jump. */
export const isCurrentOrigin = (savedOrigin: number | undefined): boolean =>
  savedOrigin !== undefined && Math.abs(getClockOrigin() - savedOrigin) < minJumpSeconds;

/** Detects changes to the device clock by comparing it with the monotonic clock. */
export class ClockJumpDetector {
  private origin = getClockOrigin();

  /** Returns the clock jump since the last detected one, in seconds, or 0 if there is none. */
  takeJumpSeconds(): number {
    const jump = getClockOrigin() - this.origin;
    if (Math.abs(jump) < minJumpSeconds) return 0;
    this.origin += jump;
    return jump;
  }
}

/**
 * Estimates the clock offset (API clock minus device clock) after the device clock jumps. All values are in
 * seconds.
 * - A forward jump usually means that the phone woke from sleep, which does not affect the offset. However, a
 *   jump of about the size of the offset means that the user corrected the clock.
 * - A backward jump changes the offset, unless it cancels out one of `ignoredJumps`.
 * @param ignoredJumps Earlier forward jumps that did not change the offset.
 */
export function estimateOffsetAfterJump(
  offset: number,
  jump: number,
  ignoredJumps: readonly number[] = [],
): number {
  if (
    ignoredJumps.some(
      (forward) => Math.abs(forward + jump) < Math.min(manualClockAccuracySeconds, forward / 4),
    )
  )
    return offset;
  const isCorrection = Math.abs(offset - jump) < Math.min(manualClockAccuracySeconds, offset / 4);
  return jump < 0 || isCorrection ? offset - jump : offset;
}
