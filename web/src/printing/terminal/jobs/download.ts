import { request, sleep } from '../../../shared/network/http';
import { FileWithdrawn, PrintFailure } from './print-job';

const maxRetryDelayMs = 5_000;
const maxAttempts = 5;
/** With `maxRetryDelayMs`, this is about the 30 minutes for which the API keeps a badge waiting. */
const maxBadgeAttempts = 360;
const timeoutMs = 300_000;

/**
 * Downloads a file of a job, and retries until the job is cancelled.
 * @param isBadge A badge waits out a restart of the API, because there is no PIN to print it again.
 */
export async function downloadFile(
  url: string,
  token: string,
  isBadge: boolean,
  cancellation: AbortSignal,
): Promise<Uint8Array> {
  const read = async (response: Response) => new Uint8Array(await response.arrayBuffer());
  for (let attempt = 1; ; attempt++) {
    cancellation.throwIfAborted();
    const result = await request(url, { token, read, timeoutMs });
    if (result.kind === 'ok') return result.value;
    if (result.kind === 'refused' && result.status === 404) throw new FileWithdrawn();
    const isRefused = result.kind === 'refused' && result.status < 500 && result.status !== 429;
    const isOutage = result.kind === 'offline' || result.status > 500;
    const limit = isBadge && isOutage ? maxBadgeAttempts : maxAttempts;
    if (isRefused || attempt >= limit) throw new PrintFailure('file-missing');
    await sleep(Math.min(attempt * 1_000, maxRetryDelayMs));
  }
}
