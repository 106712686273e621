export type JsonObject = Readonly<Record<string, unknown>>;

export const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const asString = (value: unknown): string => (typeof value === 'string' ? value : '');

export const asStringList = (value: unknown): string[] => (Array.isArray(value) ? value.map(asString) : []);

export const asNumberOrNull = (value: unknown): number | null => (typeof value === 'number' ? value : null);

export const asNumber = (value: unknown): number => asNumberOrNull(value) ?? 0;

export const asObjectList = (value: unknown): readonly JsonObject[] =>
  Array.isArray(value) ? value.filter(isJsonObject) : [];

/** Parses an object whose values are objects into a map with the same keys. */
export function parseMap<T>(value: unknown, parseEntry: (entry: JsonObject) => T): Map<string, T> {
  const map = new Map<string, T>();
  for (const [key, entry] of Object.entries(isJsonObject(value) ? value : {})) {
    if (isJsonObject(entry)) map.set(key, parseEntry(entry));
  }
  return map;
}

/** Parses a number or an ISO date as Unix seconds. */
export function parseUnixSeconds(value: unknown): number | null {
  const time = typeof value === 'string' ? Date.parse(value) / 1000 : value;
  return typeof time === 'number' && Number.isFinite(time) ? time : null;
}

/** Parses an object as a string map, converting numbers and booleans to strings. */
export function parseStringMap(value: unknown): Record<string, string> | null {
  if (!isJsonObject(value)) return null;
  const pairs = Object.entries(value).filter(([, entry]) => entry !== null && typeof entry !== 'object');
  return Object.fromEntries(pairs.map(([key, entry]) => [key, String(entry)]));
}
