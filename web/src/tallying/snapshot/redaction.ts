/** Removes personal data from a snapshot's pages. What the door's answers depend on stays. */
import type { SnapshotPage } from '../storage/database';
import type { JsonObject } from '../common/json';
import { parseBarcodes, toBarcodeToken } from './format';

/**
 * Returns the page without the data, the details and the search words of some tickets.
 * @param getChanges Returns the other properties to overwrite in a ticket, or null to leave the ticket as it is.
 */
export function redactPage(
  page: SnapshotPage,
  getChanges: (certificate: string) => JsonObject | null,
): SnapshotPage {
  const tickets = page.tickets.split('\n');
  const keys = page.keys.split('\n');
  for (const [index, line] of tickets.entries()) {
    const [certificate = '', json] = line.split('\t');
    const changes = json && getChanges(certificate);
    if (!changes) continue;
    const ticket = { ...(JSON.parse(json) as JsonObject), ...changes, data: undefined, details: undefined };
    const barcodes = parseBarcodes(keys[index] ?? '');
    tickets[index] = `${certificate}\t${JSON.stringify(ticket)}`;
    keys[index] = barcodes.map(toBarcodeToken).join('');
  }
  return { tickets: tickets.join('\n'), keys: keys.join('\n') };
}
