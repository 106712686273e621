import { request, type ApiResult } from '../ui/ask';

/** A short-lived permission to send one job to the terminal whose QR code opened this page. */
export interface Claim {
  readonly claim: string;
  readonly terminal: string | null;
  /** The expiry time in Unix milliseconds (device clock). */
  readonly expiresAt: number;
}

/**
 * Returns the current claim, or null if there is none or it has expired. Claims are stored in `history.state`,
 * which survives a reload even if site data is blocked.
 */
export function currentClaim(): Claim | null {
  const claim = history.state as Claim | null;
  return claim && claim.expiresAt > Date.now() ? claim : null;
}

/** Stores the claim and removes the QR token from the URL. */
export const setClaim = (claim: Claim | null): void => history.replaceState(claim, '', location.pathname);

export async function claimTerminal(qrToken: string): Promise<ApiResult<unknown>> {
  const result = await request<Claim & { expiresIn: number }>('/api/print/claims', { body: { qrToken } });
  if (result.kind === 'ok')
    setClaim({ ...result.value, expiresAt: Date.now() + result.value.expiresIn * 1_000 });
  // After a transient failure, the QR token stays in the URL so that a reload retries it.
  else if (result.kind === 'refused' && result.status < 500 && result.status !== 429) setClaim(null);
  return result;
}
