import { L } from '../i18n';
import { ApiError, type ApiResult } from './http';

/**
 * Why a request has no answer.
 * - `offline`: the device knows that it has no network.
 * - `unreachable`: a browser cannot tell a broken network from a server that is switched off.
 * - `silent`: the answer is late, and may still come.
 * - `service`: Actors, or the proxy in front of it, has reported a fault.
 */
export type Outage = 'offline' | 'unreachable' | 'silent' | 'service';

/** Returns the outage that explains why a request got no response. */
export const getNetworkOutage = (): Outage =>
  globalThis.navigator?.onLine === false ? 'offline' : 'unreachable';

/** Returns null if the API has answered, even if it has refused the request. */
export function findOutage(result: ApiResult<unknown>): Outage | null {
  if (result.kind === 'offline') return getNetworkOutage();
  return result.kind === 'refused' && result.status >= 500 ? 'service' : null;
}

/** Like `findOutage`, for an error that `requestOrThrow` may have thrown. */
export function findOutageInError(error: unknown): Outage | null {
  if (!(error instanceof ApiError)) return null;
  if (error.code === 'offline') return getNetworkOutage();
  return error.status >= 500 ? 'service' : null;
}

/** Says whose fault it is. */
export function describeCause(outage: Outage): string {
  switch (outage) {
    case 'offline':
      return L('This device is offline.');
    case 'unreachable':
      return L('The service cannot be reached. Either it or the network is down.');
    case 'silent':
      return L('No answer yet. The network or the service is slow.');
    case 'service':
      return L('The service is unavailable. The fault is on our side.');
  }
}

/** Says whose fault it is and what to do, after a request that is safe to repeat. */
export function describeOutage(outage: Outage): string {
  const remedy =
    outage === 'service' ? L('Try again in a minute.') : L('Check your connection and try again.');
  return `${describeCause(outage)} ${remedy}`;
}

/** Like `describeOutage`, for a change. It may have been made although its answer was lost. */
export const describeUnconfirmedChange = (outage: Outage): string =>
  `${L('Your change may or may not have been saved.')} ${describeOutage(outage)}`;
