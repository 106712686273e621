import type { StoredReader } from './database';

const minJumpSeconds = 2;
/** A user who corrects the device clock by hand is assumed to be accurate to within this many seconds. */
const manualClockAccuracySeconds = 120;

/** Returns the estimated API time, in Unix seconds. */
export const estimateApiTime = (reader: StoredReader): number => Date.now() / 1000 + reader.clockOffset;

/**
 * Returns when this page or worker started, in Unix seconds (device clock). The value changes only if the device
 * clock jumps, so it is used to detect such jumps.
 */
export const getClockOrigin = (): number => (Date.now() - performance.now()) / 1000;

/**
 * Returns whether a saved `getClockOrigin()` value was taken by this page, and the clock has not jumped
 * since.
 */
export const isCurrentOrigin = (savedOrigin: number | undefined): boolean =>
  savedOrigin !== undefined && Math.abs(getClockOrigin() - savedOrigin) < minJumpSeconds;

/** Detects changes to the device clock by comparing it with the monotonic clock. */
export class ClockJumpDetector {
  private origin = getClockOrigin();

  /** Returns the clock jump since the last detected one, in seconds, or 0 if there is none. */
  takeJump(): number {
    const jump = getClockOrigin() - this.origin;
    if (Math.abs(jump) < minJumpSeconds) return 0;
    this.origin += jump;
    return jump;
  }
}

/**
 * Estimates the new clock offset (API clock minus device clock) after the device clock jumps. Values are
 * seconds.
 * A forward jump usually means that the phone woke from sleep, so the offset stays the same. It changes only
 * if the jump is about the size of the offset, which means that the user corrected the clock.
 * A backward jump changes the offset, unless it undoes one of the forward jumps in `ignored`.
 */
export function estimateOffsetAfterJump(
  offset: number,
  jump: number,
  ignored: readonly number[] = [],
): number {
  if (ignored.some((forward) => Math.abs(forward + jump) < Math.min(manualClockAccuracySeconds, forward / 4)))
    return offset;
  const isCorrection = Math.abs(offset - jump) < Math.min(manualClockAccuracySeconds, offset / 4);
  return jump < 0 || isCorrection ? offset - jump : offset;
}
