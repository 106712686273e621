import { ask, type Answer } from '../ui/ask';

/** The right to send one job to the terminal whose QR code opened this page. */
export interface Claim {
  readonly claim: string;
  readonly terminal: string | null;
  /** By this device's clock, in milliseconds of the epoch. */
  readonly expiresAt: number;
}

/** It is kept in the history entry, which survives a reload even where site data is blocked. */
export function currentClaim(): Claim | null {
  const claim = history.state as Claim | null;
  return claim && claim.expiresAt > Date.now() ? claim : null;
}

/** Also takes the code out of the address. */
export const setClaim = (claim: Claim | null): void => history.replaceState(claim, '', location.pathname);

export async function claimTerminal(qrToken: string): Promise<Answer<unknown>> {
  const answer = await ask<Claim & { expiresIn: number }>('/api/print/claims', { body: { qrToken } });
  if (answer.kind === 'ok')
    setClaim({ ...answer.value, expiresAt: Date.now() + answer.value.expiresIn * 1_000 });
  // while the server is away or busy the code remains in the address, and a reload tries it again
  else if (answer.kind === 'refused' && answer.status < 500 && answer.status !== 429) setClaim(null);
  return answer;
}
