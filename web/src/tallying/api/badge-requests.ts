import { isJsonObject } from '../common/json';
import { defaultTimeoutMs, createJsonPost, request, type ApiReply } from './request';

/** Asks for a badge at the reader's print terminal. Repeating a request ID prints nothing more. */
export const postBadge = (reader: string, certificate: string, requestId: string): Promise<ApiReply<true>> =>
  request(
    `/pointage/badge?uuid=${reader}`,
    (data) => (isJsonObject(data) ? true : null),
    defaultTimeoutMs,
    createJsonPost({ certificate, requestId }),
  );
