/** Tickets that stand for a permit. Their keys are a signed format, and French in every language (`PermitTickets`). */
import { L } from '../../../shared/i18n';
import type { StoredCertificate } from '../../storage/database';
import { readHolder } from '../../certificates/ticket-holder';

type TicketData = StoredCertificate['data'] | undefined;

const numberKey = 'Autorisation';
const birthDateKey = 'Naissance';
const permitKeys = [numberKey, 'Prénom', 'Nom', birthDateKey];

/** A QR code has no metadata, so the shape must tell a permit from a list with a column "Autorisation". */
export const isPermit = (data: TicketData): boolean =>
  /^\d+$/.test(data?.[numberKey] ?? '') && Object.keys(data ?? {}).every((key) => permitKeys.includes(key));

/** Returns a ticket's fields other than the name. Those of a permit get labels in the scanner's language. */
export function listLabelledFields(data: TicketData): [label: string, value: string][] {
  const { entries } = readHolder(data);
  if (!isPermit(data)) return entries;
  const labels: Record<string, string> = {
    [numberKey]: L('Permit number'),
    [birthDateKey]: L('Date of birth'),
  };
  return entries.map(([key, value]) => [labels[key] ?? key, value]);
}
