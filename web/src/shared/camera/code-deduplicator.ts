const minAbsenceMs = 1_000;
const minAbsentFrames = 3;

/** Deduplicates codes across video frames. A code is reported again only after it has left the view. */
export class CodeDeduplicator {
  private readonly visibleCodes = new Map<string, { seenAt: number; missedFrames: number }>();

  isInView(text: string): boolean {
    return this.visibleCodes.has(text);
  }

  /** Records the codes of one frame and returns those that just came into view. */
  recordFrame(texts: readonly string[], nowMs: number): string[] {
    for (const [text, state] of this.visibleCodes) {
      if (texts.includes(text)) continue;
      state.missedFrames++;
      // Forget a code only after it has been missing for 3 frames and at least 1 second. Otherwise, one
      // blurred frame would make the same code count as a new scan.
      if (state.missedFrames >= minAbsentFrames && nowMs - state.seenAt >= minAbsenceMs)
        this.visibleCodes.delete(text);
    }
    return texts.filter((text) => {
      const isNew = !this.visibleCodes.has(text);
      this.visibleCodes.set(text, { seenAt: nowMs, missedFrames: 0 });
      return isNew;
    });
  }
}
