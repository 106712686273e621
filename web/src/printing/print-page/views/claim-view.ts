import { getDateFormat, L } from '../../../shared/i18n';
import { byId, setText } from '../../../shared/ui/dom';
import { getCurrentClaim, hasClaimExpired, type TerminalClaim } from '../claim/terminal-claim';

let claimTimer = 0;

/** Names the terminal that the page is connected to. Calls `onExpired` when that connection ends. */
export function showClaim(onExpired: () => void): void {
  const claim = getCurrentClaim();
  byId('linked').hidden = claim === null && !hasClaimExpired();
  window.clearTimeout(claimTimer);
  if (!claim)
    return setText(
      byId('linked'),
      L('The connection to the terminal has expired. Scan the code now shown on the terminal.'),
    );
  setText(byId('linked'), describeClaim(claim));
  claimTimer = window.setTimeout(onExpired, claim.expiresAt - Date.now());
}

function describeClaim({ terminalName, expiresAt }: TerminalClaim): string {
  const time = getDateFormat({ timeStyle: 'short' }).format(new Date(expiresAt));
  if (!terminalName)
    return L('Connected to the print terminal. Choose your files and select “Print now” by {time}.', {
      time,
    });
  return L('Connected to {terminal}. Choose your files and select “Print now” by {time}.', {
    terminal: terminalName,
    time,
  });
}
