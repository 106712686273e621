import { isRefusal, type Answer, type OverridableRefusal } from './answers';
import { getDefaultTerms, lateExitSeconds, type Terms } from './terms';

/** The `reader` of events that staff made. Staff can undo the scans of every reader. */
export const staffReader = 'staff';

/** An event of one certificate, reduced to what admission depends on. */
export interface AdmissionEvent {
  readonly id: string;
  /** `seen` (an entry), `exit`, `undo` or `amend`. Events of other types have no effect. */
  readonly type: string;
  readonly reader: string;
  readonly zone: string;
  /** Unix seconds. */
  readonly time: number;
  readonly answer?: Answer | undefined;
  readonly override?: readonly OverridableRefusal[] | undefined;
  /** The target of an undo or an amendment. */
  readonly related?: string | undefined;
  readonly terms?: Terms | undefined;
}

/** The state of one certificate in one zone. */
export interface Visit {
  readonly entries: number;
  /** The number of exits that were answered `left`. */
  readonly exits: number;
  /** The newest entry or exit. */
  readonly last: AdmissionEvent | null;
  readonly lastEntry: AdmissionEvent | null;
}

/** An admitted entry that its terms forbid, given the earlier passages. */
export interface Conflict {
  readonly entry: AdmissionEvent;
  readonly reason: OverridableRefusal;
  readonly previousEntry: AdmissionEvent | null;
}

export interface AdmissionState {
  /** The visits by zone. Zones without passages are missing. */
  readonly visits: ReadonlyMap<string, Visit>;
  /** The conflicts in order of time. */
  readonly conflicts: readonly Conflict[];
}

const emptyVisit: Visit = { entries: 0, exits: 0, last: null, lastEntry: null };

export const getVisit = (state: AdmissionState, zone: string): Visit => state.visits.get(zone) ?? emptyVisit;

const getTerms = (entry: AdmissionEvent): Terms => entry.terms ?? getDefaultTerms(entry.time);

/**
 * Returns whether an event took an attendee through the door. An exit that was answered `absent` is a passage,
 * because its entry may arrive later.
 */
export function isPassage({ type, answer }: Pick<AdmissionEvent, 'type' | 'answer'>): boolean {
  if (type === 'exit') return answer !== 'ask' && !isRefusal(answer);
  return type === 'seen' && answer === 'admitted';
}

/** Returns whether `undo` cancels `event`. Only the event's own reader and staff can undo it. */
export const isUndoOf = (undo: AdmissionEvent, event: AdmissionEvent): boolean =>
  undo.type === 'undo' &&
  undo.related === event.id &&
  (undo.reader === event.reader || undo.reader === staffReader);

/** Returns the time from which the attendee is no longer inside. */
export const getInsideUntil = ({ last }: Visit): number =>
  last?.type === 'seen' ? (last.terms?.until ?? Infinity) : -Infinity;

export const isInside = (visit: Visit, time: number): boolean => time < getInsideUntil(visit);

/** Returns the time from which the attendee is neither present nor "not checked out". */
export const getExitDeadline = (visit: Visit): number =>
  visit.last?.terms?.cleared ? -Infinity : getInsideUntil(visit) + lateExitSeconds;

export const answerExit = (visit: Visit, time: number): 'left' | 'absent' =>
  time < getExitDeadline(visit) ? 'left' : 'absent';

/** Returns whether the policy of an entry forbids it after the passages in `visit`. */
export function exceedsPolicy(visit: Visit, entry: AdmissionEvent): boolean {
  const { policy, max, periodStart = Infinity } = getTerms(entry);
  switch (policy) {
    case 'once':
      return visit.entries >= 1;
    case 'limited':
      return visit.entries >= (max ?? 1);
    case 'daily':
      return visit.lastEntry !== null && entry.time < getTerms(visit.lastEntry).dayEnd;
    case 'weekly':
    case 'monthly':
      return visit.lastEntry !== null && visit.lastEntry.time >= periodStart;
    case 'afterExit':
      return isInside(visit, entry.time);
    case 'unlimited':
      return false;
  }
}

/** Returns why an entry after `visit` should be refused, or null. For an admitted entry, this is its conflict. */
export function findFault(visit: Visit, entry: AdmissionEvent): OverridableRefusal | null {
  const { objection } = getTerms(entry);
  if (objection) return objection;
  return exceedsPolicy(visit, entry) && !entry.override?.includes('duplicate') ? 'duplicate' : null;
}

/** Computes the state of one certificate. The order of the events and any repetitions do not matter. */
export function fold(events: readonly AdmissionEvent[]): AdmissionState {
  const visits = new Map<string, Visit>();
  const conflicts: Conflict[] = [];
  for (const passage of listPassages(events)) {
    const visit = visits.get(passage.zone) ?? emptyVisit;
    const reason = passage.type === 'seen' ? findFault(visit, passage) : null;
    if (reason) conflicts.push({ entry: passage, reason, previousEntry: visit.lastEntry });
    visits.set(passage.zone, addPassage(visit, passage));
  }
  return { visits, conflicts };
}

/**
 * Returns the passages that were not undone, ordered by time and then by ID. An entry has the terms of its latest
 * amendment.
 */
function listPassages(events: readonly AdmissionEvent[]): AdmissionEvent[] {
  const ordered = [...events].sort((a, b) => a.time - b.time || (a.id < b.id ? -1 : 1));
  const passages = new Map(ordered.filter(isPassage).map((passage) => [passage.id, passage]));
  for (const event of ordered) {
    const target = passages.get(event.related ?? '');
    if (!target) continue;
    if (isUndoOf(event, target)) passages.delete(target.id);
    else if (event.type === 'amend') passages.set(target.id, { ...target, terms: event.terms });
  }
  return [...passages.values()];
}

function addPassage(visit: Visit, passage: AdmissionEvent): Visit {
  if (passage.type === 'seen') {
    return { ...visit, entries: visit.entries + 1, last: passage, lastEntry: passage };
  }
  return { ...visit, exits: visit.exits + (passage.answer === 'left' ? 1 : 0), last: passage };
}
