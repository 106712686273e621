import { formatNumber, getLanguage, L, N } from '../../../shared/i18n';
import { openDatabase, type StoredCertificate, type TallyRecord } from '../../storage/database';
import type { ReviewItem } from '../../scans/review';
import { isOwn } from '../../scans/readers';
import { loadReviewItems } from '../../scans/review-items';
import { button, byId, create, setText } from '../../../shared/ui/dom';
import { describeApiError } from '../ui/error-messages';
import { playFeedback } from '../result/feedback';
import { notices } from '../ui/notices';
import { explainDuplicate, explainRefusal } from '../result/refusal-texts';
import type { ReaderSession } from '../session/reader-session';
import type { Sheets } from '../ui/sheets';
import { getDisplayName } from '../ui/ticket-rows';
import { formatTime } from '../ui/time-format';

const minRefreshDelayMs = 250;
/**
 * The pause between refreshes, as a multiple of the last refresh's duration. A large database therefore gets
 * longer pauses, which keeps scanning fast.
 */
const pauseToRefreshRatio = 20;
const maxRows = 200;

/** Lists the scans that need manual review, and alerts the operator to new duplicate entries. */
export class ReviewList {
  private readonly dialog = byId<HTMLDialogElement>('review-dialog');
  private items: readonly ReviewItem[] = [];
  private conflictEventIds: ReadonlySet<string> | null = null;
  private lastRenderedJson = '';
  private refreshTimer: number | null = null;
  private refreshDelayMs = 0;

  constructor(
    private readonly session: ReaderSession,
    private readonly sheets: Sheets,
  ) {
    byId('review').addEventListener('click', () => this.open());
    byId('details-review').addEventListener('click', () => this.open());
    byId('review-close').addEventListener('click', () => this.dialog.close());
  }

  /** Schedules a refresh, unless one is already scheduled. */
  scheduleRefresh(): void {
    this.refreshTimer ??= self.setTimeout(() => void this.refresh(), this.refreshDelayMs);
  }

  render(): void {
    const count = this.items.length;
    byId('review').hidden = count === 0;
    byId('review-empty').hidden = count > 0;
    byId('details-review').hidden = count === 0;
    const text = N('{count} scan to review', '{count} scans to review', count);
    setText(byId('review-number'), formatNumber(count));
    setText(byId('review-count'), text);
    setText(byId('details-review-count'), text);
    if (this.dialog.open) void this.renderRows();
  }

  private async refresh(): Promise<void> {
    this.refreshTimer = null;
    const startedAt = performance.now();
    try {
      this.items = await loadReviewItems(await openDatabase(), this.session.reader);
    } catch {
      // Ignore a failed read. The code that writes to the database already reports storage failures.
      return;
    } finally {
      this.refreshDelayMs = Math.max(
        minRefreshDelayMs,
        (performance.now() - startedAt) * pauseToRefreshRatio,
      );
    }
    this.render();
    const previousConflicts = this.conflictEventIds;
    const conflicts = this.items.flatMap(({ kind, record }) =>
      kind === 'conflict' ? record.event_uuid : [],
    );
    this.conflictEventIds = new Set(conflicts);
    if (conflicts.length === 0) notices.hide('conflict');
    if (previousConflicts && conflicts.some((event) => !previousConflicts.has(event))) {
      playFeedback('unconfirmed');
      notices.show('conflict', {
        text: () => L('A ticket was used twice.'),
        actions: [[() => L('View'), () => this.open()]],
      });
    }
  }

  private open(): void {
    notices.hide('conflict');
    void this.renderRows();
    this.sheets.openDialog(this.dialog);
  }

  private async renderRows(): Promise<void> {
    const items = this.items.slice(0, maxRows);
    // Do not rebuild the list if it has not changed. Rebuilding could replace a button while it is being
    // tapped.
    const content = JSON.stringify([getLanguage(), items]);
    if (content === this.lastRenderedJson) return;
    this.lastRenderedJson = content;
    const rows = items.map(async (item) => {
      const certificate = await this.session.tickets.findCertificate(item.certificate);
      const row = create(
        'li',
        'review-item',
        create('p', 'review-kind', getItemTitle(item)),
        create(
          'p',
          'review-name',
          getDisplayName(certificate ?? { certificate: item.certificate, data: null }),
        ),
        create('p', '', this.describeItem(item, certificate)),
        button('button button-quiet', L('Mark as resolved'), () => {
          byId('review-close').focus();
          void this.session.history.markResolved(item.record);
        }),
      );
      row.dataset.kind = item.kind;
      row.dataset.certificate = item.certificate;
      return row;
    });
    byId('review-list').replaceChildren(...(await Promise.all(rows)));
  }

  private describeItem(item: ReviewItem, certificate: StoredCertificate | undefined): string {
    const { record } = item;
    if (item.kind === 'conflict') {
      return L('First scan: {firstTime} ({firstScanner}). Second scan: {laterTime} ({laterScanner}).', {
        firstTime: formatTime(item.first.time),
        firstScanner: this.getReaderName(item.first),
        laterTime: formatTime(record.time),
        laterScanner: this.getReaderName(record),
      });
    }
    const time = formatTime(record.time);
    if (item.kind === 'not-taken') return `${time} · ${describeApiError(record.refusal ?? '')}`;
    if (item.kind === 'walk-in-rejected') return `${time} · ${describeApiError(item.code)}`;
    if (item.kind === 'not-withdrawn') {
      return `${time} · ${L('This scan still counts. Ask the organiser to void it.')}`;
    }
    const { reader, now } = this.session;
    const context = {
      rules: reader.rules,
      zone: record.zone ?? reader.zone,
      ticket: certificate,
      now,
    };
    const reason =
      item.reason === 'duplicate' ? explainDuplicate(null, context) : explainRefusal(item.reason, context);
    return reason ? `${time} · ${reason}` : time;
  }

  private getReaderName({ reader, reader_name }: TallyRecord): string {
    if (isOwn(this.session.reader, reader)) return L('this scanner');
    return reader_name || L('another scanner');
  }
}

function getItemTitle({ kind }: ReviewItem): string {
  switch (kind) {
    case 'conflict':
      return L('Ticket used twice');
    case 'refused-later':
      return L('Accepted offline, refused later');
    case 'not-taken':
      return L('Scan could not sync');
    case 'walk-in-rejected':
      return L('No ticket was issued for this walk-in');
    case 'not-withdrawn':
      return L('Unconfirmed scan could not be undone');
  }
}
