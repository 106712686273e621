import type { StoredReader } from '../storage/database';

/** Returns whether `id` is the UUID or the public ID of the reader. */
export const isOwn = (reader: StoredReader, id: string): boolean => id === reader.uuid || id === reader.id;
