import { deleteDB, openDB } from 'idb';
import { Connection } from '../peers/connection';
import { isIosHomeScreenApp } from '../../shared/browser/platform';
import type { ScreenWakeLock } from '../scanner/device/screen-wake-lock';
import { registerServiceWorker } from '../../shared/browser/service-worker';
import type { Outcome } from './outcomes';

const storageTimeoutMs = 10_000;
const linkTimeoutMs = 15_000;
const downloadTimeoutMs = 45_000;
const networkTimeoutMs = 3_000;
const testDatabaseName = 'actors-scanner-check';

/** Returns the result of `work`, or `fallback` if it fails or takes too long. */
async function attempt<T>(work: () => Promise<T>, timeoutMs: number, fallback: T): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<T>((resolve) => (timer = setTimeout(() => resolve(fallback), timeoutMs)));
  try {
    return await Promise.race([work(), timeout]);
  } catch (error) {
    console.warn(error);
    return fallback;
  } finally {
    clearTimeout(timer);
  }
}

/** @param isOld Whether the page shows its message for old browsers. */
export function checkBrowser(isOld: boolean): Outcome {
  if (isOld) return 'browser-old';
  return self.isSecureContext ? 'passed' : 'browser-insecure';
}

/** Writes to a database of its own and reads the value back. The scanner's data is not touched. */
export async function checkStorage(): Promise<Outcome> {
  if (!(await attempt(writeAndRead, storageTimeoutMs, false))) return 'storage-failed';
  const isPersistent = await attempt(() => navigator.storage.persist(), storageTimeoutMs, false);
  return isPersistent ? 'passed' : 'storage-not-persistent';
}

async function writeAndRead(): Promise<boolean> {
  const open = () => openDB(testDatabaseName, 1, { upgrade: (db) => void db.createObjectStore('values') });
  const value = String(Math.random());
  const writer = await open();
  await writer.put('values', value, 'test').finally(() => writer.close());
  const reader = await open();
  const stored: unknown = await reader.get('values', 'test').finally(() => reader.close());
  await deleteDB(testDatabaseName);
  return stored === value;
}

/** Call it inside a tap. */
export async function checkScreen(wakeLock: Pick<ScreenWakeLock, 'acquire'>): Promise<Outcome> {
  const isGranted = await wakeLock.acquire();
  return isGranted && !isWakeLockIgnored() ? 'passed' : 'screen-may-lock';
}

/** Before iOS 18.4, Home Screen apps get a wake lock that has no effect (WebKit bug 254545). */
function isWakeLockIgnored(): boolean {
  if (!isIosHomeScreenApp()) return false;
  const [, major, minor] = /(?:Version\/| OS )(\d+)[._](\d+)/.exec(navigator.userAgent) ?? [];
  return Number(major) < 18 || (Number(major) === 18 && Number(minor) < 4);
}

/** Links this phone to itself in the way that two doors link, and sends a message. */
export async function checkLink(): Promise<Outcome> {
  const connections: Connection[] = [];
  const listen = async () => {
    const connection = await Connection.createWithoutListening();
    connections.push(connection);
    await connection.listen();
    return connection;
  };
  const exchangeMessage = async (): Promise<Outcome> => {
    const [sender, receiver] = await Promise.all([listen(), listen()]);
    if (sender.ownCode.addresses.length === 0) return 'link-no-network';
    const received = new Promise((resolve) => receiver.channel.addEventListener('message', resolve));
    sender.channel.addEventListener('open', () => sender.channel.send('test'));
    await Promise.all([sender.connectTo(receiver.ownCode), receiver.connectTo(sender.ownCode)]);
    await received;
    return 'passed';
  };
  const outcome = await attempt(exchangeMessage, linkTimeoutMs, 'link-failed');
  for (const connection of connections) connection.close();
  return outcome;
}

/** Installs the scanner's service worker, which also stores this page. */
export function storeForOfflineUse(): Promise<Outcome> {
  const install = async (): Promise<Outcome> => {
    // An older worker may not know this page. Scanners that are open are asked before they reload.
    const onUpdate = (apply: () => void) => apply();
    await registerServiceWorker({ onOfflineReady() {}, onUpdate }, () => {});
    await navigator.serviceWorker.ready;
    return 'offline-stored';
  };
  return attempt(install, downloadTimeoutMs, 'offline-failed');
}

/** Finishes the offline check after a reload. It passes if the page opened while the API is unreachable. */
export async function checkOpenedOffline(): Promise<Outcome> {
  const request = () => fetch('/healthz', { cache: 'no-store' });
  if (await attempt(request, networkTimeoutMs, null)) return 'offline-still-online';
  return navigator.serviceWorker?.controller ? 'offline-passed' : 'offline-failed';
}
