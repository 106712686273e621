import { findTicketType, type Rules, type Ticket } from '../shared/admission/rules';
import { create } from '../ui/dom';
import { getTypeName } from './refusal-texts';

/** Creates a label with the colour and name of a ticket's type. Returns no element if it has no type. */
export function createTicketTypeLabel(rules: Rules, ticket: Ticket | undefined): HTMLElement[] {
  if (!ticket?.type) return [];
  const swatch = create('span', 'type-colour');
  swatch.style.backgroundColor = findTicketType(rules, ticket)?.colour ?? '';
  return [create('span', 'type-label', swatch, getTypeName(rules, ticket.type))];
}
