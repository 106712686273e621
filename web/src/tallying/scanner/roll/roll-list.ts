import { L, P } from '../../../shared/i18n';
import { isRefusal } from '../../admission/answers';
import type { RollState } from '../../admission/roll';
import { getZone } from '../../admission/rules';
import type { Direction, StoredCertificate } from '../../storage/database';
import type { EntryPreview } from '../../scans/scans';
import { button, create } from '../../../shared/ui/dom';
import { createAttendeeRow } from '../desk/attendee-row';
import { showDatabaseErrorNotice } from '../ui/notices';
import type { ReaderSession } from '../session/reader-session';
import { formatShortTime, isToday } from '../result/refusal-texts';
import { isAcceptedScan, type ScanResult } from '../evaluation/scan-result';
import { getDisplayName, updateRows } from '../ui/ticket-rows';
import type { RollLine } from './roll-loader';
import { describeDueSessions, describeLastSeen } from './roll-texts';

const doubleTapMs = 500;

export interface RollActions {
  /** Queues an ordinary scan. Returns false if the queue ignores it. */
  tick(certificate: StoredCertificate, direction: Direction): boolean;
  undo(event: string): void;
}

/** An attendee's row. It has no line once the attendee is no longer on the roll. */
export interface RollRow {
  readonly attendee: EntryPreview;
  readonly line: RollLine | undefined;
}

/** An accepted scan that this phone made while the list was shown. */
interface Tick {
  readonly event: string;
  readonly direction: Direction;
  /** Unix seconds. */
  readonly time: number;
  /** The value of `performance.now()`. A load that started earlier may lack the scan. */
  readonly answeredAt: number;
}

/**
 * The rows of one part of the roll. A tap ticks a row, which then offers an undo. Rows keep their place and height
 * until the list is cleared, so that the next tap cannot land on another name.
 */
export class RollList {
  private state: RollState = 'missing';
  private rows: readonly RollRow[] = [];
  private readonly ticks = new Map<string, Tick>();
  private readonly awaitingAnswer = new Set<string>();
  private lastTap = { certificate: '', at: 0 };

  constructor(
    private readonly list: HTMLElement,
    private readonly session: Pick<
      ReaderSession,
      'reader' | 'now' | 'direction' | 'hasDeviceFault' | 'tickets'
    >,
    private readonly actions: RollActions,
  ) {}

  /** The UUIDs of the rows, in order. */
  get certificates(): string[] {
    return this.rows.map(({ attendee }) => attendee.certificate.certificate);
  }

  /** Empties the list, for the attendees of `state`. */
  clear(state: RollState): void {
    this.state = state;
    this.rows = [];
    this.ticks.clear();
    this.list.replaceChildren();
  }

  /** @param loadStartedAt The value of `performance.now()` before the rows were read. */
  show(rows: readonly RollRow[], loadStartedAt: number): void {
    this.rows = rows;
    for (const { attendee, line } of rows) {
      const { certificate } = attendee.certificate;
      const tick = this.ticks.get(certificate);
      const isReverted = tick && tick.answeredAt < loadStartedAt && line?.state === this.state;
      if (isReverted) this.ticks.delete(certificate);
    }
    this.render();
  }

  /** Ticks the row of an accepted scan at once, because a large roll takes seconds to load. */
  handleResult(result: ScanResult): void {
    const certificate = result.certificate?.certificate ?? '';
    const wasAwaited = this.awaitingAnswer.delete(certificate);
    const row = this.rows.find(({ attendee }) => attendee.certificate.certificate === certificate);
    if (row && isAcceptedScan(result) && result.attempt.direction === this.getDirection(row.attendee)) {
      const { event, attempt } = result;
      const answeredAt = performance.now();
      this.ticks.set(certificate, {
        event,
        direction: attempt.direction,
        time: this.session.now,
        answeredAt,
      });
    } else if (!wasAwaited) return;
    this.render(certificate);
  }

  /** @param only The one row that has changed, if the others need not be created again. */
  private render(only?: string): void {
    const elements = this.rows.map((row, index) => {
      const { certificate } = row.attendee.certificate;
      const atIndex = this.list.children[index] as HTMLElement | undefined;
      const shown = atIndex?.dataset.key === certificate ? atIndex : undefined;
      if (shown && only !== undefined && only !== certificate) return shown;
      const element = this.createRow(row);
      if (shown) keepHeight(shown, element);
      return element;
    });
    updateRows(this.list, elements);
  }

  private get isHeadCount(): boolean {
    const { rules, zone } = this.session.reader;
    return getZone(rules, zone).headCount === true;
  }

  private getDirection({ answer }: EntryPreview): Direction {
    if (this.state !== 'not-checked-out' || this.isHeadCount)
      return this.state === 'present' ? 'exit' : 'entry';
    // On the next day of an event, an attendee who was not checked out is more likely to arrive than to leave.
    return answer === 'admitted' && this.session.direction !== 'exit' ? 'entry' : 'exit';
  }

  private createRow({ attendee, line }: RollRow): HTMLElement {
    const { reader, now, hasDeviceFault } = this.session;
    const { certificate } = attendee.certificate;
    const tick = this.ticks.get(certificate);
    const direction = tick?.direction ?? this.getDirection(attendee);
    const sessions = describeDueSessions(reader, now);
    const knownSession = sessions.length === 1 ? sessions[0] : undefined;
    const row = createAttendeeRow(
      tick ? applyTick(attendee, tick) : attendee,
      direction,
      { rules: reader.rules, zone: reader.zone, now, knownSession, hasDeviceFault },
      () =>
        this.handleTap(
          certificate,
          () => void this.tick(certificate, direction).catch(showDatabaseErrorNotice),
        ),
    );
    if (line && line.state !== 'present' && !tick && this.isHeadCount) {
      const lastSeen = create('p', 'row-status', describeLastSeen(line, reader, now));
      const status = row.querySelector('.row-status')!;
      if (isRefusal(attendee.answer)) status.after(lastSeen);
      else status.replaceWith(lastSeen);
    } else if (line?.state === 'not-checked-out' && attendee.lastEntryAt !== null) {
      // The status of those who are present already has the date of an earlier day's entry.
      const context = { rules: reader.rules, zone: reader.zone, now };
      const time = formatShortTime(attendee.lastEntryAt, context);
      const text = isToday(attendee.lastEntryAt, context)
        ? L('Checked in at {time}', { time })
        : L('Checked in on {time}', { time });
      row.querySelector('.row-status')!.after(create('p', 'row-detail', text));
    }
    // The list's name already says this about everyone on it.
    const isOnlyMissing = !this.isHeadCount && attendee.lastEntryAt === null && !isRefusal(attendee.answer);
    row.classList.toggle('only-missing', isOnlyMissing && !tick && line?.state === 'missing');
    const action = row.querySelector('button')!;
    const mayScan = reader.direction === 'both' || reader.direction === direction;
    row.dataset.direction = direction;
    if (tick) {
      row.dataset.state = 'ticked';
      action.replaceWith(this.createUndoButton(attendee.certificate, tick.event));
    } else if (line?.state !== this.state) {
      row.dataset.state = 'changed';
      action.remove();
    } else {
      row.dataset.state = 'open';
      if (this.awaitingAnswer.has(certificate)) action.setAttribute('aria-disabled', 'true');
      if (!mayScan) action.remove();
    }
    return row;
  }

  private createUndoButton(ticket: StoredCertificate, event: string): HTMLElement {
    const label = P('last scan', 'Undo');
    const undo = button('button button-quiet', label, () =>
      this.handleTap(ticket.certificate, () => this.actions.undo(event)),
    );
    undo.setAttribute('aria-label', `${label}, ${getDisplayName(ticket)}`);
    return undo;
  }

  /** The second half of a double tap would land on the button that reverses the first. */
  private handleTap(certificate: string, act: () => void): void {
    const at = performance.now();
    const isDoubleTap = certificate === this.lastTap.certificate && at - this.lastTap.at < doubleTapMs;
    // A keyboard user keeps the place in the list. After a tap, a stray Enter from a hand scanner must press nothing.
    if (!this.list.querySelector(':focus-visible')) this.list.focus({ preventScroll: true });
    if (isDoubleTap || this.awaitingAnswer.has(certificate)) return;
    this.lastTap = { certificate, at };
    act();
  }

  private async tick(certificate: string, direction: Direction): Promise<void> {
    // The ticket may have changed since its row was created, for example by a note.
    const current = await this.session.tickets.findCertificate(certificate);
    if (!current || !this.actions.tick(current, direction)) return;
    this.awaitingAnswer.add(certificate);
    this.render(certificate);
  }
}

function applyTick(attendee: EntryPreview, { direction, time }: Tick): EntryPreview {
  return direction === 'entry'
    ? {
        ...attendee,
        answer: 'admitted',
        isInside: true,
        awaitsExit: true,
        lastEntryAt: time,
        lastExitAt: null,
      }
    : { ...attendee, answer: 'admitted', isInside: false, awaitsExit: false, lastExitAt: time };
}

/** A shorter status would pull the following rows up. */
function keepHeight(shown: HTMLElement, replacement: HTMLElement): void {
  const height =
    shown.textContent === replacement.textContent
      ? shown.style.minHeight
      : `${shown.getBoundingClientRect().height}px`;
  if (height) replacement.style.minHeight = height;
}
