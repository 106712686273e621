import type { StoredReader } from './database';

const minJumpSeconds = 2;
/** A manually set clock is accurate to a minute or two. */
const correctedWithinSeconds = 120;

/** Returns the estimated API time, in Unix seconds. */
export const serverNow = (reader: StoredReader): number => Date.now() / 1000 + reader.clockOffset;

/** Returns when this page or worker started, in Unix seconds according to the current device clock. */
export const origin = (): number => (Date.now() - performance.now()) / 1000;

/** Returns whether a clock origin belongs to this page and the clock has not jumped since. */
export const isCurrentOrigin = (known: number | undefined): boolean =>
  known !== undefined && Math.abs(origin() - known) < minJumpSeconds;

/** Detects changes to the device clock by comparing it with the monotonic clock. */
export class ClockWatch {
  private origin = origin();

  /** Returns the clock jump since the last detected one, in seconds, or 0 if there is none. */
  takeJump(): number {
    const jump = origin() - this.origin;
    if (Math.abs(jump) < minJumpSeconds) return 0;
    this.origin += jump;
    return jump;
  }
}

/**
 * Estimates the clock offset after a jump, until the API can be reached. The monotonic clock stops while a
 * phone sleeps, which looks like a forward jump, so a forward jump counts only if it corrects a wrong clock.
 * A backward jump counts unless it reverses one of the `ignored` jumps.
 */
export function offsetAfterJump(offset: number, jump: number, ignored: readonly number[] = []): number {
  if (ignored.some((forward) => Math.abs(forward + jump) < Math.min(correctedWithinSeconds, forward / 4)))
    return offset;
  const isCorrection = Math.abs(offset - jump) < Math.min(correctedWithinSeconds, offset / 4);
  return jump < 0 || isCorrection ? offset - jump : offset;
}
