/** Reads certificates from the API's responses and from snapshots. */
import {
  asObjectList,
  asString,
  asStringList,
  isJsonObject,
  parseUnixSeconds,
  asNumber,
  parseStringMap,
  type JsonObject,
} from '../common/json';
import type { StoredCertificate } from '../storage/database';
import { parseCursor } from './request';

/** A certificate as the API returns it: its version, type, status, validity dates and data. */
export type CertificateRecord = Omit<StoredCertificate, 'campaign'>;

export interface CertificatePage {
  readonly cursor: string;
  readonly more: boolean;
  readonly certificates: readonly CertificateRecord[];
}

export interface FoundCertificates {
  readonly certificates: readonly CertificateRecord[];
  /** Whether more certificates match than are listed. */
  readonly more: boolean;
  /** The UUIDs of the walk-ins of earlier visits, if this reader may renew their tickets. */
  readonly renewable?: readonly unknown[];
}

export function parseCertificateState(value: JsonObject): Omit<CertificateRecord, 'certificate'> {
  const version = parseUnixSeconds(value.version) ?? 0;
  const data = parseStringMap(value.data);
  const details = parseStringMap(value.details);
  return {
    type: asString(value.type) || null,
    revoked: value.revoked === true,
    blocked: value.blocked === true,
    ...(typeof value.extraEntries === 'number' && { extraEntries: value.extraEntries }),
    ...(typeof value.sessionId === 'string' && { sessionId: value.sessionId }),
    ...(value.anySession === true && { anySession: true }),
    note: asString(value.note) || null,
    version,
    revision: asNumber(value.revision),
    validityStart: parseUnixSeconds(value.validityStart ?? value.validity_start),
    validityEnd: parseUnixSeconds(value.validityEnd ?? value.validity_end),
    data,
    dataVersion: data ? version : 0,
    ...(details && { details }),
    ...(value.erased === true && { erased: true }),
  };
}

export function parseCertificate(value: unknown): CertificateRecord | null {
  if (!isJsonObject(value) || !asString(value.certificate)) return null;
  return { certificate: asString(value.certificate), ...parseCertificateState(value) };
}

export const parseSearchResult = (value: unknown): FoundCertificates | null =>
  isJsonObject(value) && Array.isArray(value.certificates)
    ? {
        certificates: value.certificates.flatMap((item) => parseCertificate(item) ?? []),
        more: value.more === true,
        renewable: Array.isArray(value.renewable) ? value.renewable : [],
      }
    : null;

export function parseCertificatePage(value: unknown): CertificatePage | null {
  if (!isJsonObject(value)) return null;
  const cursor = parseCursor(value.cursor);
  const certificates = asObjectList(value.certificates).flatMap(parseFeedEntry);
  return cursor === null ? null : { cursor, more: value.more === true, certificates };
}

function parseFeedEntry(value: JsonObject): CertificateRecord[] {
  const certificate = parseCertificate(value);
  if (!certificate) return [];
  const aliases = {
    revision: asNumber(value.revision),
    barcodes: asStringList(value.barcodes),
    replacedBy: asString(value.replacedBy) || undefined,
    booking: asString(value.booking) || undefined,
    signedUntil: parseUnixSeconds(value.signedUntil) ?? undefined,
    firstSignedUntil: parseUnixSeconds(value.firstSignedUntil) ?? undefined,
  };
  return [{ ...certificate, aliases }];
}
