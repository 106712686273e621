import type { StoredReader } from '../../storage/database';
import { localData } from '../../../shared/browser/site-data';

const getStorageKey = (reader: StoredReader): string => `zone-${reader.id}`;

/** Returns the reader in this zone if it may use it, and otherwise unchanged. The device remembers the outcome. */
export function chooseZone(reader: StoredReader, wanted: string | null): StoredReader {
  if (!reader.zones) return reader;
  const zone = reader.zones.find((allowed) => allowed === wanted) ?? reader.zone;
  localData.setItem(getStorageKey(reader), zone);
  return { ...reader, zone };
}

/** Returns the reader in the zone in which this device last used it. */
export const restoreZone = (reader: StoredReader): StoredReader =>
  chooseZone(reader, localData.getItem(getStorageKey(reader)));
