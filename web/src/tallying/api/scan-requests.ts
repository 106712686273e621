import type { TallyRecord } from '../storage/database';
import { defaultTimeoutMs, createJsonPost, request, type ApiReply } from './request';
import {
  protocolVersion,
  toUploadedEvent,
  toResentEvent,
  parseSyncResponse,
  type SyncResponse,
} from './scan-format';

export interface SyncOptions {
  /** The maximum number of log events in the response. */
  readonly limit: number;
  /**
   * Tells the API that more scans will follow. They may be older than the scans in this request, and the API
   * should not treat them as late.
   */
  readonly more: boolean;
  /** The number of unsent scans that are not in this request. It is shown to staff. */
  readonly unsent?: number;
  /** The receipt of an earlier response, or an empty text to request the first one. */
  readonly receipt?: string;
  readonly timeoutMs?: number | undefined;
}

/** Uploads scans and fetches the events logged since the cursor. */
export async function postSync(
  reader: string,
  records: readonly TallyRecord[],
  since: string | undefined,
  { limit, more, unsent, receipt, timeoutMs }: SyncOptions,
): Promise<ApiReply<SyncResponse>> {
  const events = records.map(toUploadedEvent);
  // Undefined properties are omitted from the JSON.
  const body = {
    protocol: protocolVersion,
    events,
    since,
    now: Date.now() / 1000,
    limit,
    more: more || undefined,
    unsent,
    receipt,
  };
  const keepalive = events.length > 0 && events.length <= 50;
  return request(`/pointage/?uuid=${reader}`, parseSyncResponse, timeoutMs, {
    ...createJsonPost(body),
    keepalive,
  });
}

/** Uploads events that the API acknowledged in an earlier epoch. Only the response's replies are of use. */
export const postResentEvents = (
  reader: string,
  records: readonly TallyRecord[],
  more: boolean,
): Promise<ApiReply<SyncResponse>> =>
  request(
    `/pointage/?uuid=${reader}`,
    parseSyncResponse,
    defaultTimeoutMs,
    createJsonPost({
      protocol: protocolVersion,
      resent: true,
      events: records.map(toResentEvent),
      more,
      limit: 1,
    }),
  );
