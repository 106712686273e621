import { isolate, L, P } from '../../../shared/i18n';
import type { RecentScan } from '../../scans/recent-scans';
import { readHolder } from '../../certificates/ticket-holder';
import { button, byId, create } from '../../../shared/ui/dom';
import { BadgeReprinter, canReprintBadge } from './badge-reprinter';
import type { ReaderSession } from '../session/reader-session';
import {
  explainDuplicate,
  explainRefusal,
  formatShortTime,
  getZoneName,
  isToday,
  type RefusalContext,
} from '../result/refusal-texts';
import type { Sheets } from '../ui/sheets';
import { createIcon, createRowText, updateRows, type RowStatus } from '../ui/ticket-rows';
import { createTicketTypeLabel } from '../ui/ticket-type-label';

const maxExpandedScans = 30;

/** Shows this phone's last scan, or its recent scans when expanded, with buttons to undo and to reprint. */
export class RecentScansView {
  private readonly root = byId('recent');
  private readonly toggle = byId('recent-toggle');
  private readonly list = byId('recent-list');
  private readonly badges: BadgeReprinter;
  private isExpanded = false;
  private hasBadgeButtons = false;
  private latestRequest = 0;

  constructor(
    private readonly session: ReaderSession,
    sheets: Sheets,
    private readonly onUndo: (event: string) => void,
  ) {
    this.badges = new BadgeReprinter(session.reader.uuid);
    this.toggle.addEventListener('click', () => {
      if (this.isExpanded) return sheets.close(this.root);
      sheets.open(this.root, () => this.setExpanded(false));
      this.setExpanded(true);
    });
  }

  render(): void {
    const { reader, connectivity, isStorageFull } = this.session;
    // A full storage lacks the newest scans, so an older one would look like the last.
    const hasList = reader.tally && !isStorageFull;
    this.toggle.hidden = !hasList;
    byId('recent-scans').hidden = !hasList;
    byId('recent-offline').hidden = !this.isExpanded || connectivity.status === 'online';
    if (this.hasBadgeButtons !== reader.printsBadges) {
      this.hasBadgeButtons = !this.hasBadgeButtons;
      if (this.list.children.length > 0) void this.reload();
    }
  }

  async reload(): Promise<void> {
    this.latestRequest++;
    const request = this.latestRequest;
    try {
      const scans = await this.session.history.listRecent(this.isExpanded ? maxExpandedScans : 1);
      if (request !== this.latestRequest) return;
      byId('recent-empty').hidden = scans.length > 0;
      updateRows(
        this.list,
        scans.map((scan, index) => this.createRow(scan, index === 0)),
      );
    } catch (error) {
      // The controller reports storage failures.
      console.warn(error);
    }
  }

  private setExpanded(isExpanded: boolean): void {
    this.isExpanded = isExpanded;
    this.root.dataset.expanded = String(isExpanded);
    this.toggle.setAttribute('aria-expanded', String(isExpanded));
    if (!isExpanded) this.list.replaceChildren(...[...this.list.children].slice(0, 1));
    this.render();
    void this.reload();
  }

  private createRow(scan: RecentScan, isLast: boolean): HTMLElement {
    const { record, certificate, canUndo } = scan;
    const { reader, now } = this.session;
    const zone = record.zone ?? reader.zone;
    const context = { rules: reader.rules, zone, ticket: certificate, now };
    const time = formatShortTime(record.time, context);
    const { tone, icon, text } = describeScan(scan, context);
    const name = getName(scan);
    const [type] = tone === 'success' ? createTicketTypeLabel(context.rules, certificate) : [];
    const details = type ? [text, ' · ', type] : [text];
    if (zone !== reader.zone) details.unshift(isolate(getZoneName(reader.rules, zone)), ' · ');
    const hasBadge = reader.printsBadges && canReprintBadge(scan);
    const row = create(
      'li',
      'row',
      create('span', 'row-mark', ...createIcon(icon)),
      createRowText(name, create('p', 'row-detail', ...details)),
      ...(hasBadge ? [this.createReprintButton(record.certificate_uuid, name)] : []),
      canUndo ? this.createUndoButton(record.event_uuid, name, isLast) : create('span', 'row-time', time),
    );
    Object.assign(row.dataset, { key: record.event_uuid, tone });
    return row;
  }

  private createReprintButton(certificate: string, name: string): HTMLElement {
    const label = L('Reprint badge');
    const reprint = button(
      'button button-link button-square',
      '',
      () => void this.badges.reprint(certificate),
    );
    reprint.append(...createIcon('print'));
    reprint.title = label;
    reprint.setAttribute('aria-label', `${label}, ${name}`);
    return reprint;
  }

  private createUndoButton(event: string, name: string, isLast: boolean): HTMLElement {
    const label = P('last scan', 'Undo');
    const undo = button('button button-link', label, () => {
      // The button is about to disappear.
      this.toggle.focus();
      undo.disabled = true;
      this.onUndo(event);
    });
    undo.setAttribute('aria-label', `${label}, ${name}`);
    if (isLast) undo.id = 'last-scan-undo';
    return undo;
  }
}

function getName({ certificate, record }: RecentScan): string {
  if (!record.certificate_uuid) return L('Unknown code');
  return readHolder(certificate?.data).name || L('Ticket');
}

function describeScan({ answer, record, isUndone }: RecentScan, current: RefusalContext): RowStatus {
  if (isUndone) return { tone: 'neutral', icon: 'undone', text: L('Scan undone.') };
  const time = formatShortTime(record.time, current);
  const wasToday = isToday(record.time, current);
  // A refusal is explained as it was at the time of the scan.
  const context = { ...current, now: record.time };
  switch (answer) {
    case 'admitted': {
      const text = wasToday ? L('Checked in at {time}', { time }) : L('Checked in on {time}', { time });
      return { tone: 'success', icon: 'admitted', text };
    }
    case 'left': {
      const text = wasToday ? L('Checked out at {time}', { time }) : L('Checked out on {time}', { time });
      return { tone: 'success', icon: 'left', text };
    }
    case 'absent':
      return { tone: 'warning', icon: 'left', text: P('scan result', 'No current check-in') };
    case 'ask':
    case 'unconfirmed':
      return { tone: 'warning', icon: 'unconfirmed', text: P('scan result', 'Not confirmed') };
    case 'duplicate': {
      const explanation = explainDuplicate(record.first?.time ?? null, context);
      return {
        tone: 'warning',
        icon: 'duplicate',
        text: explanation || P('scan result', 'Already checked in'),
      };
    }
    default: {
      const reason = explainRefusal(answer, context);
      return { tone: 'error', icon: 'refused', text: L('Refused: {reason}', { reason }) };
    }
  }
}
