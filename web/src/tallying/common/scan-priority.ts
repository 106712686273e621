/**
 * Gives scans priority over background work. IndexedDB runs overlapping transactions in order, and the page has one
 * thread. Background work is therefore split into short steps, and takes no step while a scan is being answered.
 */

/** The number of records per transaction. A scan waits for at most one such transaction. */
export const recordsPerStep = 20;
/** Background work continues after this time even if the scan is still waiting, such as for the network. */
const maxWaitMs = 3_000;
/** A long transaction gives way to this many scans. It then runs to its end, so that the work cannot starve. */
const maxInterruptions = 3;

let currentScan: Promise<unknown> | null = null;
const scanStartListeners = new Set<() => void>();

/** Runs `answer` while background work is paused. */
export async function runWithPriority<T>(answer: () => Promise<T>): Promise<T> {
  for (const listener of scanStartListeners) listener();
  const result = answer();
  const finished = result.catch(() => {});
  currentScan = finished;
  try {
    return await result;
  } finally {
    if (currentScan === finished) currentScan = null;
  }
}

/** Waits until the current scan shows its answer. Do not call it inside a transaction, or on behalf of a scan. */
export async function yieldToScans(): Promise<void> {
  if (currentScan)
    await Promise.race([currentScan, new Promise((resolve) => setTimeout(resolve, maxWaitMs))]);
}

/** Lets other tasks run. A message is used because browsers delay nested timers by 4 ms. */
export function yieldThread(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}

export interface Priority {
  /** Whether a scan is waiting for this work, so that the work must not wait for the scan. */
  readonly isForScan?: boolean | undefined;
}

/** Calls `step` with a few items at a time, in order, and lets scans go first. */
export async function processInSteps<T>(
  items: readonly T[],
  step: (items: readonly T[]) => Promise<unknown>,
  { isForScan }: Priority = {},
): Promise<void> {
  for (let start = 0; start < items.length; start += recordsPerStep) {
    if (!isForScan) await yieldToScans();
    await step(items.slice(start, start + recordsPerStep));
  }
}

/**
 * Runs a long transaction, which costs much less than many short ones. If a scan starts, the transaction is rolled back
 * and repeated afterwards, so `write` must have no other effects.
 */
export async function runInterruptibly<Transaction extends { abort(): void; readonly done: Promise<void> }>(
  begin: () => Transaction,
  write: (tx: Transaction) => Promise<unknown>,
): Promise<void> {
  for (let interruptions = 0; ; interruptions++) {
    await yieldToScans();
    const tx = begin();
    const attempt = { isInterrupted: false };
    const interrupt = () => {
      try {
        tx.abort();
        attempt.isInterrupted = true;
      } catch {
        // The transaction is already being committed.
      }
    };
    if (interruptions < maxInterruptions) scanStartListeners.add(interrupt);
    try {
      await Promise.all([write(tx), tx.done]);
      return;
    } catch (error) {
      if (!attempt.isInterrupted) throw error;
    } finally {
      scanStartListeners.delete(interrupt);
    }
  }
}
