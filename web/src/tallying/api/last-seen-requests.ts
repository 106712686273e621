import { asObjectList, asString, isJsonObject, parseUnixSeconds } from '../common/json';
import { request, type ApiReply } from './request';

/** When a reader was last online. `contact` is that time, in Unix seconds (API clock). */
export interface ReaderLastSeen {
  readonly reader: string;
  readonly name: string;
  readonly contact: number;
}

export const fetchReadersLastSeen = (reader: string): Promise<ApiReply<ReaderLastSeen[]>> =>
  request(`/pointage/readers?uuid=${reader}`, parseReadersLastSeen);

const parseReadersLastSeen = (value: unknown): ReaderLastSeen[] | null =>
  isJsonObject(value) && Array.isArray(value.readers)
    ? asObjectList(value.readers).map((row) => ({
        reader: asString(row.reader),
        name: asString(row.reader_name),
        contact: parseUnixSeconds(row.contact) ?? 0,
      }))
    : null;
