import { request, type ApiResult } from '../../../shared/network/http';
import { readTerminalPrinter, type TerminalPrinter } from './terminal-printer';

/** A short-lived permission to send one job to the terminal whose QR code opened this page. */
export interface TerminalClaim {
  readonly claim: string;
  readonly terminalName: string | null;
  /** The expiry time in Unix milliseconds (device clock). */
  readonly expiresAt: number;
  readonly printer: TerminalPrinter;
}

/**
 * Returns the current claim, or null if there is none or it has expired. The claim is kept in
 * `history.state`, which survives a reload even if the browser blocks local storage.
 */
export function getCurrentClaim(): TerminalClaim | null {
  const claim = history.state as TerminalClaim | null;
  return claim && claim.expiresAt > Date.now() ? claim : null;
}

/** Stores the claim and shortens the URL to its path, which removes the QR token (`#qr=…`). */
export const setClaim = (claim: TerminalClaim | null): void =>
  history.replaceState(claim, '', location.pathname);

/** Returns whether the page had a claim that has ended unused. */
export const hasClaimExpired = (): boolean => history.state !== null && getCurrentClaim() === null;

/** Reads the claimed terminal's printer again, because a fault may have appeared or been fixed. */
export async function refreshClaimedPrinter(): Promise<void> {
  const claim = getCurrentClaim();
  if (!claim) return;
  const result = await readTerminalPrinter(claim.claim, true);
  // The claim may have been used or replaced meanwhile.
  if (getCurrentClaim()?.claim !== claim.claim) return;
  if (result.kind === 'ok') history.replaceState({ ...claim, printer: result.value }, '');
  // Asking again about a claim that the API no longer knows would count as guessing.
  else if (result.kind === 'refused' && result.status === 400)
    history.replaceState({ ...claim, expiresAt: 0 }, '');
}

export async function claimTerminal(qrToken: string): Promise<ApiResult<unknown>> {
  const result = await request<TerminalClaim & { expiresIn: number }>('/api/print/claims', {
    body: { qrToken },
  });
  if (result.kind === 'ok')
    setClaim({ ...result.value, expiresAt: Date.now() + result.value.expiresIn * 1_000 });
  // The API rejected the QR token for good, so remove it from the URL. After a temporary failure it stays
  // there, so that a reload can try again.
  else if (result.kind === 'refused' && result.status < 500 && result.status !== 429) setClaim(null);
  return result;
}
