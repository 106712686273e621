import type { PrintFile } from '../api/print-api';
import type { Problem } from '../api/problem-messages';
import { createProblem } from '../api/problems';

/** What the sender of a file may still print, as the API last reported it. */
export class FileAllowance {
  /** Null if there is no limit. */
  sheetsLeft: number | null = null;
  /** The sheets that staff allow this file to print beyond the limit. */
  releasedSheets = 0;
  isDaily = false;
  /** Whether the sender is a member whose limit is 0, and who has no added sheets. */
  isBlocked = false;
  /** Why the sender may not print at all, whatever sheets are left. */
  senderRefusal: Problem | null = null;

  /** Fewer pages or another day help a sender who is only short of sheets, so that sender keeps the PIN. */
  get isBarred(): boolean {
    return this.senderRefusal !== null || (this.isBlocked && this.releasedSheets === 0);
  }

  update({ allowance, isGuest }: PrintFile): void {
    this.sheetsLeft = allowance?.left ?? null;
    this.releasedSheets = allowance?.released ?? 0;
    this.isDaily = allowance?.isDaily ?? false;
    const { refusal, lastDay = null } = allowance ?? {};
    this.senderRefusal = refusal ? createProblem(refusal, { lastDay }) : null;
    this.isBlocked = isGuest !== true && allowance?.limit === 0 && allowance.left <= 0;
  }

  /** Returns whether enough sheets are left for a print of this size. */
  covers(sheets: number): boolean {
    return this.sheetsLeft === null || sheets - this.releasedSheets <= this.sheetsLeft;
  }

  /**
   * Returns a warning if too few sheets are left for a print of this size, or null.
   * @param hasOwner Whether the page now knows a member, who could send a guest's file again.
   */
  findShortage(sheets: number, isGuestFile: boolean, hasOwner: boolean): Problem | null {
    const { sheetsLeft } = this;
    if (sheetsLeft === null || this.covers(sheets)) return null;
    if (this.releasedSheets > 0)
      return createProblem('released-quota', { sheets: Math.max(0, sheetsLeft) + this.releasedSheets });
    if (this.isBlocked) return createProblem('blocked');
    if (!isGuestFile) return createProblem(this.isDaily ? 'daily-quota' : 'quota', { sheetsLeft });
    return createProblem(hasOwner ? 'sent-as-guest' : 'guest-quota', { sheetsLeft });
  }
}
