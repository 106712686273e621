import { L } from '../../../shared/i18n';
import type { StoredReader } from '../../storage/database';
import { notices, showDismissibleNotice } from '../ui/notices';

/** Warns that check-ins before the event count. Once dismissed, it stays hidden until the page is reloaded. */
export class EarlyNotice {
  private wasEarly = false;

  render(reader: Pick<StoredReader, 'tally' | 'direction' | 'earlyUntil'>, now: number): void {
    const isEarly = reader.tally && reader.direction !== 'exit' && now < (reader.earlyUntil ?? 0);
    if (isEarly === this.wasEarly) return;
    this.wasEarly = isEarly;
    if (!isEarly) return notices.hide('early');
    showDismissibleNotice('early', () =>
      L('The event has not started. A check-in now counts, and may use up the ticket.'),
    );
  }
}
