import { asNumberOrNull, asString, isJsonObject, parseMap, type JsonObject } from '../common/json';
import type { PendingWalkIn } from '../storage/database';
import { interactiveTimeoutMs, createJsonPost, request, type ApiReply } from './request';

/** The API's decision on a walk-in. `outcome` is `issued`, `rejected` (with an error code) or `unconfirmed`. */
export interface WalkInOutcome {
  readonly outcome: string;
  readonly code: string;
}

/** A session that walk-ins have overbooked. `awaited` counts the places of people who have not come. */
export interface FullSession {
  readonly places: number;
  readonly taken: number;
  readonly awaited: number;
}

interface IssuedWalkIns {
  /** The outcomes by certificate UUID. */
  readonly outcomes: ReadonlyMap<string, WalkInOutcome>;
  readonly fullSession: FullSession | null;
}

export const postWalkIns = (
  reader: string,
  pending: readonly PendingWalkIn[],
  timeoutMs?: number,
): Promise<ApiReply<IssuedWalkIns>> => {
  const walkIns = pending.map(
    ({ certificate, firstName, surname, email, type, sessionId, timestamp, cancelled }) => ({
      certificate,
      firstName,
      surname,
      email: email || undefined,
      type: type || undefined,
      sessionId,
      timestamp,
      cancelled,
    }),
  );
  return request(
    `/pointage/walk-ins?uuid=${reader}`,
    parseIssuedWalkIns,
    timeoutMs,
    createJsonPost({ walkIns, now: Date.now() / 1000 }),
  );
};

/** Makes a returning walk-in's ticket valid for this visit. Repeating the request changes nothing. */
export const postWalkInRenewal = (reader: string, certificate: string): Promise<ApiReply<IssuedWalkIns>> =>
  request(
    `/pointage/walk-ins/renew?uuid=${reader}`,
    parseIssuedWalkIns,
    interactiveTimeoutMs,
    createJsonPost({ certificate }),
  );

function parseIssuedWalkIns(data: unknown): IssuedWalkIns | null {
  if (!isJsonObject(data)) return null;
  const outcomes = parseMap(data.outcomes, ({ outcome, code }) => ({
    outcome: asString(outcome),
    code: asString(code),
  }));
  return {
    outcomes,
    fullSession: isJsonObject(data.fullSession) ? parseFullSession(data.fullSession) : null,
  };
}

const parseFullSession = ({ places, taken, awaited }: JsonObject): FullSession => ({
  places: asNumberOrNull(places) ?? 0,
  taken: asNumberOrNull(taken) ?? 0,
  awaited: asNumberOrNull(awaited) ?? 0,
});
