import { L } from '../../../shared/i18n';
import type { StoredCertificate } from '../../storage/database';
import { readHolder } from '../../certificates/ticket-holder';
import { create, setIcon } from '../../../shared/ui/dom';

const svgNamespace = 'http://www.w3.org/2000/svg';

/** The state of a ticket or the result of a scan, as a row in a list shows it. */
export interface RowStatus {
  readonly tone: 'success' | 'warning' | 'error' | 'neutral';
  readonly icon: string | null;
  readonly text: string;
}

/** Returns the attendee's name, or the start of the ticket's ID if it has none. */
export const getDisplayName = (certificate: Pick<StoredCertificate, 'certificate' | 'data'>): string =>
  readHolder(certificate.data).name || L('Ticket {id}', { id: formatShortId(certificate) });

/** Returns the start of a UUID, such as "3f2a9c1e…". The full UUID is a credential, so it is not shown. */
const formatShortId = ({ certificate }: { readonly certificate: string }): string =>
  `${certificate.slice(0, 8)}…`;

export function createIcon(name: string | null): SVGElement[] {
  if (name === null) return [];
  const icon = document.createElementNS(svgNamespace, 'svg');
  icon.setAttribute('class', 'icon');
  icon.setAttribute('aria-hidden', 'true');
  setIcon(icon.appendChild(document.createElementNS(svgNamespace, 'use')), name);
  return [icon];
}

/** Creates the name of a row, with the lines below it. */
export const createRowText = (name: string, ...lines: readonly HTMLElement[]): HTMLElement =>
  create('div', 'grow', Object.assign(create('p', 'row-name', name), { dir: 'auto' }), ...lines);

/**
 * Shows rows in a list. A row that has not changed stays in place, so that its button is not replaced while it
 * is being tapped. A row that has changed passes the focus on to its replacement.
 * @param rows Each needs a `data-key` that identifies it.
 */
export function updateRows(list: HTMLElement, rows: readonly HTMLElement[]): void {
  const focusedKey = list.querySelector<HTMLElement>(':scope > :focus-within')?.dataset.key;
  for (const [index, row] of rows.entries()) {
    const shown = list.children[index];
    if (!shown) list.append(row);
    else if (!shown.isEqualNode(row)) shown.replaceWith(row);
  }
  while (list.children.length > rows.length) list.lastElementChild!.remove();
  const focusedRow = rows.find((row) => row.isConnected && row.dataset.key === focusedKey);
  focusedRow?.querySelector('button')?.focus();
}
