/** How long a scan waits for an HTTP response. */
export const httpTimeoutMs = 2_000;

/** Returns the result of `work`, or null on timeout. */
export const withTimeout = <T>(timeoutMs: number, work: Promise<T>): Promise<T | null> =>
  Promise.race([work, new Promise<null>((resolve) => self.setTimeout(() => resolve(null), timeoutMs))]);
