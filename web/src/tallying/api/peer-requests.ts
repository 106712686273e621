import { isJsonObject, type JsonObject } from '../common/json';
import type { Signed } from '../storage/database';
import { defaultTimeoutMs, createJsonPost, request, type ApiReply } from './request';
import { parseRelayStatuses, type RelayStatus } from './scan-format';

/** A connection offer or answer that the API forwards from one phone to another. */
export interface PeerSignal {
  /** The ID of the other phone: the recipient in a request, or the sender in a response. */
  readonly phone: string;
  /** The sender's WebRTC connection details, as a formatted `LinkCode`. */
  readonly code: string;
  /** In an answer, the `code` of the offer being answered. It is not set in an offer. */
  readonly answers?: string | null | undefined;
  /** The public ID of the sender's reader. Set only in responses. */
  readonly reader?: string | null;
}

/** The response to `POST /pointage/peers`, which phones poll to set up direct links to each other. */
export interface PeersResponse {
  /** The credential with which this phone authenticates to other phones. */
  readonly pass: Signed;
  /** The public key that verifies the API's signature on passes and revocation lists. */
  readonly passKey: string;
  readonly revocations: Signed;
  /** The IDs of the phones that this phone may connect to, best candidates first. */
  readonly phones: readonly string[];
  /** The connection offers and answers that other phones have sent to this phone. */
  readonly calls: readonly PeerSignal[];
}

/**
 * Renews this phone's pass and exchanges connection offers with other phones through the API.
 * @param key This phone's public key, for which the API issues the pass.
 */
export const postPeers = (
  reader: string,
  key: string,
  calls: readonly PeerSignal[],
): Promise<ApiReply<PeersResponse>> =>
  request(
    `/pointage/peers?uuid=${reader}`,
    (data) => (isJsonObject(data) && isJsonObject(data.pass) ? (data as JsonObject & PeersResponse) : null),
    defaultTimeoutMs,
    createJsonPost({ key, calls }),
  );

/**
 * Uploads scans on behalf of the phones that signed them. Returns the status of each validly signed scan, by
 * event ID.
 */
export const postRelay = (
  reader: string,
  passes: readonly Signed[],
  scans: readonly Signed[],
): Promise<ApiReply<Map<string, RelayStatus>>> =>
  request(
    `/pointage/relay?uuid=${reader}`,
    parseRelayStatuses,
    defaultTimeoutMs,
    createJsonPost({ passes, scans }),
  );
