import type { StoredReader } from './database';

const minJumpSeconds = 2;
/** A clock that is set by hand is right to a minute or two. */
const correctedWithinSeconds = 120;

/** The server's clock as last known, seconds. */
export const serverNow = (reader: StoredReader): number => Date.now() / 1000 + reader.clockOffset;

/** When this page or worker started, by the device's clock as it is set now. */
export const origin = (): number => (Date.now() - performance.now()) / 1000;

/** Whether an origin is this page's, and the clock has not jumped since. */
export const isCurrentOrigin = (known: number | undefined): boolean =>
  known !== undefined && Math.abs(origin() - known) < minJumpSeconds;

/** Notices that the device's clock was set, by comparing it with the monotonic one. */
export class ClockWatch {
  private origin = origin();

  /** Seconds by which the clock has jumped since it last did; 0 when it has not. */
  takeJump(): number {
    const jump = origin() - this.origin;
    if (Math.abs(jump) < minJumpSeconds) return 0;
    this.origin += jump;
    return jump;
  }
}

/**
 * The offset until the server can be asked. The monotonic clock stops while a phone sleeps, which looks like
 * a jump forward: such a jump counts only when it makes a wrong clock right. A jump back that undoes one
 * of those `ignored` does not count either.
 */
export function offsetAfterJump(offset: number, jump: number, ignored: readonly number[] = []): number {
  if (ignored.some((forward) => Math.abs(forward + jump) < Math.min(correctedWithinSeconds, forward / 4)))
    return offset;
  const isCorrection = Math.abs(offset - jump) < Math.min(correctedWithinSeconds, offset / 4);
  return jump < 0 || isCorrection ? offset - jump : offset;
}
