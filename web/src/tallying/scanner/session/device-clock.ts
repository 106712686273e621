import { ClockJumpDetector, isCurrentOrigin } from '../../../shared/browser/clock-jumps';
import { estimateApiTime, estimateOffsetAfterJump } from '../../common/clock';
import type { StoredReader } from '../../storage/database';
import { localData } from '../../../shared/browser/site-data';

/**
 * How far the estimated API time can be trusted.
 * - `measured`: the API supplied the time, and the page has followed it since.
 * - `plausible`: the page was closed or asleep in between, so the device clock may have been changed.
 * - `behind`: it is earlier than a time that the API has already supplied, so it is wrong.
 * - `ahead`: it is so long after that time that the operator must confirm the date.
 */
export type ClockState = 'measured' | 'plausible' | ClockDoubt;
export type ClockDoubt = 'behind' | 'ahead';

export const isClockDoubt = (state: ClockState): state is ClockDoubt =>
  state === 'behind' || state === 'ahead';

/** A clock that was set by hand may be off by this much. */
const toleranceSeconds = 120;
/** The configuration lists the sessions of the next eight days, so a phone is rarely offline for longer. */
const maxPlausibleAgeSeconds = 8 * 86_400;
const confirmedTimeKey = 'actors.confirmed-time';

/** Follows the changes of the device clock, and judges whether answers may rely on it. */
export class DeviceClock {
  readonly jumps = new ClockJumpDetector();
  /** Forward jumps that were treated as the phone waking from sleep, in seconds. */
  private ignoredJumps: number[] = [];
  private wasMeasured: boolean;

  constructor(reader: StoredReader) {
    this.wasMeasured = isCurrentOrigin(reader.clockOrigin);
  }

  getState(reader: StoredReader): ClockState {
    if (this.wasMeasured && this.ignoredJumps.length === 0) return 'measured';
    return findDoubt(estimateApiTime(reader), reader.configuredAt) ?? 'plausible';
  }

  /** Call it when the API has supplied the time. */
  recordMeasurement(): void {
    this.wasMeasured = true;
    this.ignoredJumps = [];
  }

  /** Accepts a date that is long after the last sync. */
  confirm(reader: StoredReader): void {
    localData.setItem(confirmedTimeKey, String(estimateApiTime(reader)));
  }

  /** Returns the reader with the offset that applies after a jump of the device clock. */
  applyJump(reader: StoredReader, jump: number): StoredReader {
    const clockOffset = estimateOffsetAfterJump(
      reader.clockOffset,
      jump,
      this.ignoredJumps,
      this.wasMeasured,
    );
    if (jump > 0 && clockOffset === reader.clockOffset) this.ignoredJumps.push(jump);
    return this.dropObsoleteOffset(withOffset(reader, clockOffset));
  }

  /** Drops the offset if it alone makes the time implausible, because the device clock has been corrected since. */
  dropObsoleteOffset(reader: StoredReader): StoredReader {
    const state = this.getState(reader);
    const isOffsetSuspect =
      state === 'behind' || (state === 'ahead' && reader.clockOffset > maxPlausibleAgeSeconds);
    const isDevicePlausible = findDoubt(Date.now() / 1000, reader.configuredAt) === null;
    return isOffsetSuspect && isDevicePlausible ? withOffset(reader, 0) : reader;
  }
}

export const withOffset = (reader: StoredReader, clockOffset: number): StoredReader => ({
  ...reader,
  clockOffset,
});

function findDoubt(time: number, lastKnownTime: number): ClockDoubt | null {
  if (time < lastKnownTime - toleranceSeconds) return 'behind';
  const isSoonAfter = (start: number) =>
    time >= start - toleranceSeconds && time <= start + maxPlausibleAgeSeconds;
  return isSoonAfter(lastKnownTime) || isSoonAfter(Number(localData.getItem(confirmedTimeKey)))
    ? null
    : 'ahead';
}
