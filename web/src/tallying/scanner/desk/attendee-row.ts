import { L, P } from '../../../shared/i18n';
import { isRefusal } from '../../admission/answers';
import type { Direction } from '../../storage/database';
import { button, create } from '../../../shared/ui/dom';
import type { FoundAttendee } from './attendee-search';
import {
  describeNextVisit,
  describeSession,
  explainRefusal,
  formatShortTime,
  isReplacedByTicketType,
  isToday,
  type RefusalContext,
} from '../result/refusal-texts';
import { createIcon, createRowText, getDisplayName, type RowStatus } from '../ui/ticket-rows';
import { createTicketTypeLabel } from '../ui/ticket-type-label';
import { isPermit, listLabelledFields } from '../result/permit-ticket';

/**
 * Creates a search result: the attendee's name, ticket type and status, and a button that scans the ticket.
 * @param direction The direction of that scan, or null if the reader only verifies tickets.
 * @param readerContext Its `knownSession` is left out, because the list's heading names it. With `hasDeviceFault`,
 * the row claims no status, and leaves the answer to the scan.
 */
export function createAttendeeRow(
  attendee: FoundAttendee,
  direction: Direction | null,
  readerContext: RefusalContext & {
    readonly knownSession?: string | undefined;
    readonly hasDeviceFault: boolean;
  },
  onChosen: () => void,
  name = getDisplayName(attendee.certificate),
): HTMLElement {
  const { certificate } = attendee;
  const context = { ...readerContext, ticket: certificate };
  const fields = listLabelledFields(certificate.data).filter(
    (entry) => !isReplacedByTicketType(entry, context),
  );
  const values = new Set([...fields, ...Object.entries(certificate.details ?? {})].map(formatDetail));
  const isUnknown = readerContext.hasDeviceFault && !certificate.revoked;
  const { tone, icon, text }: RowStatus = isUnknown
    ? { tone: 'warning', icon: 'unconfirmed', text: L('Status unknown') }
    : describeAttendee(attendee, direction, context);
  const session = describeSession(context);
  const isReturning = attendee.isRenewable && direction === 'entry';
  if (session && session !== text && session !== readerContext.knownSession) values.add(session);
  const parts = [...createTicketTypeLabel(context.rules, certificate), ...values];
  const details = create(
    'p',
    'row-detail',
    ...parts.flatMap((part) => [' · ', create('bdi', '', part)]).slice(1),
  );
  const status = create('p', 'row-status', ...createIcon(icon), text);
  status.dataset.tone = tone;
  const action = createActionButton(
    getActionLabel(isUnknown || isReturning ? { answer: 'admitted', awaitsExit: true } : attendee, direction),
    name,
    onChosen,
  );
  const row = create('li', 'row', createRowText(name, details, status), action);
  row.dataset.key = certificate.certificate;
  return row;
}

/** A value such as "3", "12B" or "Yes" means nothing without its label. */
export const formatDetail = ([label, value]: [string, string]): string =>
  /\p{L}{4}/u.test(value) || ['company', 'category'].includes(label) ? value : `${label} ${value}`;

/** Returns what a scan would do, or null if it would be refused. */
function getActionLabel(
  { answer, awaitsExit }: Pick<FoundAttendee, 'answer' | 'awaitsExit'>,
  direction: Direction | null,
): string | null {
  if (direction === 'exit') return awaitsExit ? L('Check out') : null;
  if (isRefusal(answer)) return null;
  return direction === 'entry' ? L('Check in') : L('Check ticket');
}

/** A ticket that would be refused can be scanned too. The answer explains why, and a supervisor can override it. */
function createActionButton(label: string | null, name: string, onClick: () => void): HTMLElement {
  const action = button('button', label ?? '', onClick);
  if (label === null) {
    action.classList.add('button-plain', 'button-square');
    action.append(...createIcon('next'));
  } else {
    action.classList.add('button-primary');
  }
  action.setAttribute('aria-label', `${label ?? L('Check ticket')}, ${name}`);
  return action;
}

function describeAttendee(
  { answer, isInside, awaitsExit, lastEntryAt, lastExitAt, isRenewable }: FoundAttendee,
  direction: Direction | null,
  context: RefusalContext,
): RowStatus {
  if (isRenewable && direction === 'entry')
    return { tone: 'neutral', icon: null, text: L('Returning walk-in') };
  const isLeaving = direction === 'exit' && awaitsExit;
  if (awaitsExit && !isInside && (isLeaving || !isRefusal(answer) || answer === 'expired'))
    return { tone: 'warning', icon: null, text: P('attendee status', 'Not checked out') };
  if (answer === 'early' && !isLeaving && isPermit(context.ticket?.data))
    return { tone: 'warning', icon: null, text: explainRefusal(answer, context) };
  if (isRefusal(answer) && answer !== 'duplicate' && !isLeaving)
    return { tone: 'error', icon: 'refused', text: explainRefusal(answer, context) };
  if (direction === null) return { tone: 'success', icon: 'valid', text: L('Valid ticket') };
  const nextVisit = answer === 'duplicate' && !isLeaving ? describeNextVisit(context) : null;
  if (nextVisit) return { tone: 'warning', icon: 'duplicate', text: nextVisit };
  if (isInside && lastEntryAt !== null) {
    const time = formatShortTime(lastEntryAt, context);
    const text = isToday(lastEntryAt, context)
      ? L('Checked in at {time}', { time })
      : L('Checked in on {time}', { time });
    return { tone: 'success', icon: 'admitted', text };
  }
  if (answer === 'duplicate')
    return { tone: 'warning', icon: 'duplicate', text: P('scan result', 'No entries left') };
  if (lastEntryAt === null) {
    // The attendee may have arrived in another zone.
    const text = context.rules.zones.size > 1 ? L('Not arrived here') : L('Not arrived');
    return { tone: 'neutral', icon: null, text };
  }
  if (lastExitAt === null || lastExitAt < lastEntryAt)
    return { tone: 'neutral', icon: null, text: P('attendee status', 'No exit recorded') };
  const time = formatShortTime(lastExitAt, context);
  const text = isToday(lastExitAt, context)
    ? L('Checked out at {time}', { time })
    : L('Checked out on {time}', { time });
  return { tone: 'neutral', icon: 'left', text };
}
