import { L } from '../../../shared/i18n';
import { postBadge } from '../../api/badge-requests';
import type { ApiFailure } from '../../api/request';
import type { RecentScan } from '../../scans/recent-scans';
import { describeApiError } from '../ui/error-messages';
import { notices, showDismissibleNotice } from '../ui/notices';

const sentNoticeMs = 4_000;

/** Returns whether a scan shows that its attendee is checked in, and so may get a badge. */
export const canReprintBadge = ({ answer, isUndone }: Pick<RecentScan, 'answer' | 'isUndone'>): boolean =>
  !isUndone && (answer === 'admitted' || answer === 'duplicate');

/** Asks the API to print badges again at the reader's print terminal, and shows the result as a notice. */
export class BadgeReprinter {
  /** The latest request for each certificate. A tap after a failure repeats it, so only one badge prints. */
  private readonly requestIds = new Map<string, string>();
  private hideTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly reader: string) {}

  async reprint(certificate: string): Promise<void> {
    const requestId = this.requestIds.get(certificate) ?? crypto.randomUUID();
    this.requestIds.set(certificate, requestId);
    notices.hide('badge-failed');
    notices.hide('badge-sent');
    const reply = await postBadge(this.reader, certificate, requestId);
    if (reply.kind !== 'ok') return showDismissibleNotice('badge-failed', () => describeFailure(reply));
    notices.show('badge-sent', { text: () => L('Badge sent to the printer.') });
    clearTimeout(this.hideTimer);
    // Until the notice disappears, a second tap counts as a double tap.
    setTimeout(() => this.requestIds.delete(certificate), sentNoticeMs);
    this.hideTimer = setTimeout(() => notices.hide('badge-sent'), sentNoticeMs);
  }
}

function describeFailure(failure: ApiFailure): string {
  if (failure.kind === 'unknown' && failure.isRateLimited)
    return L('Too many badges were reprinted. Try again in a few minutes.');
  if (failure.kind !== 'refused') return L('No connection. Reprint the badge when you are back online.');
  switch (failure.code) {
    case 'terminal_offline':
      return L('The print terminal is offline. Check its power and network, then try again.');
    case 'printer_out_of_paper':
      return L('The badge printer is out of paper. Waiting badges print when you refill it.');
    case 'printer_stopped':
      return L('The badge printer has stopped. Waiting badges print when it works again.');
    case 'not_checked_in':
      return L('This check-in has not synced yet, or is no longer valid.');
    case 'badge_printer_none':
    case 'printing_off':
      return L('This scanner no longer prints badges.');
    default:
      return describeApiError(failure.code);
  }
}
