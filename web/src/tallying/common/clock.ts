import type { StoredReader } from '../storage/database';

/** When a user sets the device clock by hand, it may still be off by this much. */
const manualClockAccuracySeconds = 120;

/** Returns the estimated API time, in Unix seconds. */
export const estimateApiTime = (reader: StoredReader): number => Date.now() / 1000 + reader.clockOffset;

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
