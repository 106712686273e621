import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Answer } from '../../src/tallying/admission/answers';
import { decide } from '../../src/tallying/admission/decide';
import { answerExit, fold, getVisit, isInside, type AdmissionEvent } from '../../src/tallying/admission/fold';
import { parseRules } from '../../src/tallying/admission/parsing';
import { mainZone, type Ticket } from '../../src/tallying/admission/rules';
import { computeTerms } from '../../src/tallying/admission/terms';
import { parseUnixSeconds } from '../../src/tallying/common/json';

interface Version {
  readonly from?: string;
}

interface TicketVersion extends Version {
  readonly type?: string;
  readonly revoked?: boolean;
  readonly blocked?: boolean;
  readonly extraEntries?: number;
  readonly sessionId?: string;
  readonly validFrom?: string;
  readonly validUntil?: string;
}

interface CaseEvent extends Pick<AdmissionEvent, 'id' | 'type' | 'answer' | 'override' | 'related'> {
  readonly time: string;
  readonly received?: string;
  readonly reader?: string;
  readonly zone?: string;
  readonly occupancy?: number;
  readonly offline?: boolean;
  readonly numericCursor?: boolean;
  readonly until?: string;
  readonly cleared?: true;
}

interface Case {
  readonly name: string;
  readonly rules: readonly Version[];
  readonly ticket: readonly TicketVersion[];
  readonly events: readonly CaseEvent[];
  readonly answers: Record<string, Answer>;
  readonly at: string;
  readonly state: Record<
    string,
    { inside: boolean; notCheckedOut?: boolean; entries: number; exits: number }
  >;
  readonly conflicts: Record<string, string>;
}

const repository = join(import.meta.dirname, '../../..');
const file = resolve(repository, process.env.ADMISSION_CASES || 'tests/admission/cases.json');
const { cases } = JSON.parse(readFileSync(file, 'utf8')) as { cases: Case[] };

const lateAfterSeconds = 5;

const toSeconds = (time: string): number => Date.parse(time) / 1000;

/** A phone holds one version of the rules and of a ticket. Returns the one that it would hold at `time`. */
const findVersion = <T extends Version>(versions: readonly T[], time: number): T =>
  versions.findLast(({ from }) => from !== undefined && toSeconds(from) <= time) ?? versions[0]!;

function getTicket({ ticket }: Case, time: number): Ticket {
  const { validFrom, validUntil, ...version } = findVersion(ticket, time);
  const validity = { validityStart: parseUnixSeconds(validFrom), validityEnd: parseUnixSeconds(validUntil) };
  return { revoked: false, ...version, ...validity };
}

/** Applies the API's rule for clients that send no answer: a door that did not wait let the attendee through. */
function inferAnswer({ type, offline, numericCursor }: CaseEvent, delaySeconds: number): Answer {
  const hasWaited = !offline && !numericCursor && delaySeconds <= lateAfterSeconds;
  if (hasWaited) return 'ask';
  return type === 'exit' ? 'left' : 'admitted';
}

/** Returns the stored form of an event, given the events that were stored before it. */
function receive(testCase: Case, stored: readonly AdmissionEvent[], report: CaseEvent): AdmissionEvent {
  const received = toSeconds(report.received ?? report.time);
  const time = Math.min(toSeconds(report.time), received);
  const event = { reader: 'a', zone: mainZone, ...report, time };
  if (event.type === 'undo') return event;
  const stated = {
    ...(report.until && { until: toSeconds(report.until) }),
    ...(report.cleared && { cleared: report.cleared }),
  };
  if (event.type === 'amend')
    return { ...event, terms: { ...stored.find(({ id }) => id === event.related)!.terms!, ...stated } };

  const answer = report.answer ?? inferAnswer(report, received - time);
  const getRules = (at: number) => parseRules(findVersion(testCase.rules, at));
  if (answer !== 'ask') {
    const terms = computeTerms(getRules(time), getTicket(testCase, time), event);
    return { ...event, answer, terms: { ...terms, ...stated } };
  }

  const visit = getVisit(fold(stored), event.zone);
  const question = { ...event, time: received };
  const decideAt = (at: number) =>
    decide(getRules(at), getTicket(testCase, at), visit, question, report.occupancy);
  // `decide` may move the time past the last passage, where another version may be in force.
  return decideAt(decideAt(received).time);
}

describe('Admission cases', () => {
  it.each(cases.map((testCase) => [testCase.name, testCase] as const))('%s', (_, testCase) => {
    const stored: AdmissionEvent[] = [];
    for (const report of testCase.events) {
      if (!stored.some(({ id }) => id === report.id)) stored.push(receive(testCase, stored, report));
    }
    const scans = stored.filter(({ type }) => type !== 'undo' && type !== 'amend');
    expect(Object.fromEntries(scans.map(({ id, answer }) => [id, answer]))).toEqual(testCase.answers);

    for (const state of [fold(stored), fold(stored.toReversed())]) {
      const conflicts = Object.fromEntries(state.conflicts.map(({ entry, reason }) => [entry.id, reason]));
      expect(conflicts).toEqual(testCase.conflicts);
      expect([...state.visits.keys()].filter((zone) => !(zone in testCase.state))).toEqual([]);
      for (const [zone, expected] of Object.entries(testCase.state)) {
        const visit = getVisit(state, zone);
        const inside = isInside(visit, toSeconds(testCase.at));
        const notCheckedOut = !inside && answerExit(visit, toSeconds(testCase.at)) === 'left';
        expect({ inside, notCheckedOut, entries: visit.entries, exits: visit.exits }).toMatchObject(expected);
      }
    }
  });
});
