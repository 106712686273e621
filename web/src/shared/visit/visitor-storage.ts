// What a public page remembers of its visitor. It is in the tab's storage, which `Visit` clears, unless the visitor
// has said that the device is theirs. That statement is the presence of the values in local storage.
import { localData, sessionData } from '../browser/site-data';

type Values = Readonly<Record<string, unknown>>;

const valuesKey = 'actors.visitor';
const userTokenKey = 'actors.user-token';

let isLocked = false;

/** A tab with values of its own may be another visitor's, so a statement in another tab does not cover it. */
export const isOwnDevice = (): boolean => localData.getItem(valuesKey) !== null && !hasTabValues();

export const hasTabValues = (): boolean => sessionData.getItem(valuesKey) !== null;

/** Moves the values to the device, or back to the tab. Returns false if they cannot be stored there. */
export function setOwnDevice(isOwn: boolean): boolean {
  const [from, to] = isOwn ? [sessionData, localData] : [localData, sessionData];
  const values = mergeValues(readValues(from), readValues(to));
  from.removeItem(valuesKey);
  return to.setItem(valuesKey, JSON.stringify(values));
}

export const loadVisitorValue = (name: string): unknown => readValues(getStorage())[name];

/** Returns false if storage is unavailable. */
export function saveVisitorValue(name: string, value: unknown): boolean {
  const storage = getStorage();
  return !isLocked && storage.setItem(valuesKey, JSON.stringify({ ...readValues(storage), [name]: value }));
}

/** A user token stays in its tab even on an own device, because the portal decides who is signed in. */
export const loadUserToken = (): string | null => sessionData.getItem(userTokenKey);

export function saveUserToken(token: string | null): void {
  if (token === null) sessionData.removeItem(userTokenKey);
  else sessionData.setItem(userTokenKey, token);
}

export function clearTabValues(): void {
  sessionData.removeItem(valuesKey);
  saveUserToken(null);
}

export const clearDeviceValues = (): void => localData.removeItem(valuesKey);

/** Refuses all further values, because a request that is still in progress would save the visitor again. */
export function lockVisitorStorage(): void {
  isLocked = true;
}

const getStorage = () => (isOwnDevice() ? localData : sessionData);

function readValues(storage: typeof localData): Values {
  try {
    return { ...(JSON.parse(storage.getItem(valuesKey) ?? '{}') as Values) };
  } catch {
    return {};
  }
}

/** Joins lists, so that the files of two tabs are both kept. For any other value, the newer one wins. */
function mergeValues(newer: Values, older: Values): Values {
  const merged = { ...older };
  for (const [name, value] of Object.entries(newer)) {
    const earlier = older[name];
    merged[name] = Array.isArray(value) && Array.isArray(earlier) ? value.concat(earlier) : value;
  }
  return merged;
}
