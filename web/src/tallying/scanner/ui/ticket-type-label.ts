import { isolate } from '../../../shared/i18n';
import type { Rules, Ticket } from '../../admission/rules';
import { create } from '../../../shared/ui/dom';
import { getTypeName } from '../result/refusal-texts';

/** Must match `TicketTypeColours`. */
const defaultColours = ['#2447c5', '#0a7580', '#5b6b1a', '#8e2a9b', '#b8480b', '#2b303b'];

/** Returns the colour that a type has on badges and in the console, even if the rules do not list it. */
export function getTypeColour(rules: Rules, type: string): string {
  const sum = type.split('').reduce((total, character) => total + character.charCodeAt(0), 0);
  return rules.types.get(type)?.colour ?? defaultColours[sum % defaultColours.length] ?? '';
}

/** Creates a label with the colour and name of a ticket's type. Returns no element if it has no type. */
export function createTicketTypeLabel(rules: Rules, ticket: Pick<Ticket, 'type'> | undefined): HTMLElement[] {
  if (!ticket?.type) return [];
  const swatch = create('span', 'type-colour');
  swatch.style.backgroundColor = getTypeColour(rules, ticket.type);
  return [create('span', 'type-label', swatch, isolate(getTypeName(rules, ticket.type)))];
}
