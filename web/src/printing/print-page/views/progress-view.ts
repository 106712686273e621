import { L } from '../../../shared/i18n';
import { byId, setPageTitle, setText } from '../../../shared/ui/dom';
import { getCurrentClaim } from '../claim/terminal-claim';
import type { FileCard } from '../files/file-card';

/** Leads from choosing a file to collecting its printout. */
export function showProgress(cards: readonly FileCard[]): void {
  const hasFiles = cards.length > 0;
  const isReady = cards.some((card) => card.isReadyToPrint);
  const title = isReady ? L('Ready to print') : L('Print a document');
  setText(byId('title'), title);
  setPageTitle(title);
  byId('introduction').hidden = hasFiles;
  // A user who has scanned a terminal's QR code is already there, and only needs to select "Print now".
  byId('next').hidden = !isReady || getCurrentClaim() !== null;
  byId('drop').classList.toggle('is-compact', hasFiles);
  byId('pick').classList.toggle('button-primary', !hasFiles);
  byId('pick').classList.toggle('button-quiet', hasFiles);
  setText(byId('pick-label'), hasFiles ? L('Add a file') : L('Choose files'));
}
