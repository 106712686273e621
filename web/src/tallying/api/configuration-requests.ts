import { getClockOrigin } from '../../shared/browser/clock-jumps';
import { parseRules } from '../admission/parsing';
import { mainZone } from '../admission/rules';
import type { SigningKey } from '../certificates/certificate';
import {
  asObjectList,
  asString,
  asStringList,
  isJsonObject,
  parseUnixSeconds,
  asNumber,
  type JsonObject,
} from '../common/json';
import type { StoredReader } from '../storage/database';
import { defaultTimeoutMs, request, type ApiReply } from './request';

export async function fetchReaderConfiguration(reader: string): Promise<ApiReply<StoredReader>> {
  const sentAt = Date.now() / 1000;
  return request(`/pointage/configuration?uuid=${reader}`, (body) => {
    const duration = Date.now() / 1000 - sentAt;
    // The timeout does not run while the phone sleeps. Half of the sleep would count as an error of its clock.
    if (duration < 0 || duration * 1000 > defaultTimeoutMs) return null;
    return parseReaderConfiguration(body, sentAt + duration / 2);
  });
}

function parseReaderConfiguration(body: unknown, deviceNow: number): StoredReader | null {
  if (!isJsonObject(body) || !isJsonObject(body.reader) || !isJsonObject(body.campaign)) return null;
  const { reader, campaign } = { reader: body.reader, campaign: body.campaign };
  const { direction } = reader;
  return {
    uuid: asString(reader.uuid),
    id: asString(reader.id),
    name: asString(reader.name),
    tally: reader.tally === true,
    direction: direction === 'exit' || direction === 'both' ? direction : 'entry',
    zone: asString(reader.zone) || mainZone,
    ...(Array.isArray(reader.zones) && { zones: asStringList(reader.zones) }),
    supervisor: reader.supervisor === true,
    rules: parseRules(body.rules),
    earlyUntil: parseUnixSeconds(campaign.earlyUntil) ?? undefined,
    holdsNames: reader.holdsNames === true,
    ...(reader.searchesOnline === true && { searchesOnline: true }),
    walkIns: reader.walkIns === true,
    printsBadges: reader.printsBadges === true,
    sendsTickets: body.sendsTickets === true,
    lookupKey: asString(body.lookupKey) || undefined,
    barcodes: isJsonObject(body.barcodes) ? { hasOnlineOnly: body.barcodes.hasOnlineOnly === true } : null,
    snapshotKind: asString(body.snapshotKind),
    dataGeneration: asNumber(body.dataGeneration),
    epoch: asString(body.epoch) || undefined,
    readableMetadata: asStringList(reader.readableMetadata),
    ...(Array.isArray(reader.shownDetails) && { shownDetails: asStringList(reader.shownDetails) }),
    validityStart: parseUnixSeconds(reader.validityStart),
    validityEnd: parseUnixSeconds(reader.validityEnd),
    linkEnd: parseLinkEnd(reader.linkEnd),
    campaign: { slug: asString(campaign.slug), name: asString(campaign.name) },
    keys: asObjectList(body.keys).filter(
      (key): key is JsonObject & SigningKey => typeof key.kid === 'string',
    ),
    clockOffset: (parseUnixSeconds(body.now) ?? deviceNow) - deviceNow,
    clockOrigin: getClockOrigin(),
    openedAt: deviceNow,
    configuredAt: parseUnixSeconds(body.now) ?? deviceNow,
  };
}

function parseLinkEnd(value: unknown): StoredReader['linkEnd'] {
  if (!isJsonObject(value)) return undefined;
  const at = parseUnixSeconds(value.at);
  return at === null ? undefined : { at, secondsAfterScan: asNumber(value.secondsAfterScan) };
}
