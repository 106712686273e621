import { parseStringMap } from '../common/json';
import {
  parseCertificate,
  parseSearchResult,
  parseCertificatePage,
  type CertificateRecord,
  type CertificatePage,
  type FoundCertificates,
} from './certificate-format';
import { interactiveTimeoutMs, silenceMs, createJsonPost, request, type ApiReply } from './request';

export const fetchCertificates = (
  reader: string,
  cursor: string | undefined,
): Promise<ApiReply<CertificatePage>> =>
  request(
    `/pointage/certificates?${new URLSearchParams({ uuid: reader, ...(cursor === undefined ? {} : { cursor }) })}`,
    parseCertificatePage,
  );

export const fetchCertificateByShortCode = (
  reader: string,
  code: string,
): Promise<ApiReply<CertificateRecord>> =>
  request(`/pointage/code/${code}?uuid=${reader}`, parseCertificate, silenceMs);

/** Looks up another shop's barcode. It is sent in the body, because it is a secret and URLs are logged. */
export const fetchCertificateByBarcode = (
  reader: string,
  lookup: { readonly barcode: string; readonly immediate: boolean },
  timeoutMs: number,
): Promise<ApiReply<CertificateRecord>> =>
  request(`/pointage/barcode?uuid=${reader}`, parseCertificate, timeoutMs, createJsonPost(lookup));

/** Downloads the current data of a ticket. The text of its QR code proves that it was presented. */
export const fetchCertificateByQrCode = (
  reader: string,
  text: string,
): Promise<ApiReply<CertificateRecord>> =>
  request(`/pointage/qr-code?uuid=${reader}`, parseCertificate, silenceMs, createJsonPost({ text }));

/** Finds certificates by name, or by a whole email address or ticket number. */
export const searchCertificates = (reader: string, search: string): Promise<ApiReply<FoundCertificates>> =>
  request(
    `/pointage/search?uuid=${reader}`,
    parseSearchResult,
    interactiveTimeoutMs,
    createJsonPost({ search }),
  );

/** @param scanned The SHA-256 hash of the scanned text. A reader that may not search needs it, or its own check-in. */
export const fetchCertificateMetadata = (
  campaign: string,
  reader: string,
  certificate: string,
  scanned: string,
): Promise<ApiReply<Record<string, string>>> =>
  request(
    `/qrcode/${encodeURIComponent(campaign)}/read-metadata/${reader}?certificate=${certificate}&scanned=${scanned}`,
    parseStringMap,
    interactiveTimeoutMs,
  );
