import { isRefusal, type Answer } from './answers';

/** A scan that reached the API later than this was answered by the door. */
const lateAfterSeconds = 5;

/** A scan that was recorded without an answer, by version 0.1.0 or by another client. */
export interface LegacyScan {
  readonly type: string;
  readonly time: number;
  readonly received?: number | undefined;
  readonly offline?: boolean | undefined;
  readonly outcome?: string | undefined;
}

/** Converts the outcome of a scan for which the door waited to the answer that the door gave. */
export function convertOutcomeToAnswer(outcome: string | undefined): Answer {
  if (outcome === 'first') return 'admitted';
  return outcome === 'left' || outcome === 'absent' || isRefusal(outcome) ? outcome : 'ask';
}

/** Infers what the door said. A door that did not wait for the API let the attendee through. */
export function inferLegacyAnswer({ type, time, received = time, offline, outcome }: LegacyScan): Answer {
  const answer = convertOutcomeToAnswer(outcome);
  const isInvalid = type === 'refused' || ['unknown', 'foreign', 'direction'].includes(answer);
  const didNotWait = offline === true || received - time > lateAfterSeconds;
  if (isInvalid || !didNotWait) return answer;
  return type === 'exit' ? 'left' : 'admitted';
}
