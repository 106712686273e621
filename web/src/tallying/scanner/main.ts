import catalogs from 'virtual:catalogs/scanner';
import wasmUrl from 'zxing-wasm/reader/zxing_reader.wasm?url';
import decoderUrl from '../../shared/camera/zxing.worker.ts?worker&url';
import { registerServiceWorker } from '../../shared/browser/service-worker';
import { L } from '../../shared/i18n';
import { setUpLanguage } from '../../shared/i18n/page';
import { create } from '../../shared/ui/dom';
import { silenceMs } from '../api/request';
import { getValidityAt } from '../certificates/certificate';
import { parseReaderPath } from '../common/worker-bridge';
import { onDatabaseTrouble, openDatabase, runWithDatabase, type StoredReader } from '../storage/database';
import { isStorageFull } from '../storage/database-connection';
import { countPending } from '../sync/outbox';
import { installationOffer } from './device/installation';
import { openStorage } from './device/storage';
import { reopenDatabase } from './device/storage-recovery';
import { ReaderController } from './reader-controller';
import { isClockDoubt } from './session/device-clock';
import { fetchAndStoreReader, type ReaderRejection } from './session/reader-configuration';
import { ReaderSession } from './session/reader-session';
import { StartScreen } from './start-screen';
import type { ServiceWorkerState } from './status/offline-readiness';
import { notices, showDatabaseErrorNotice } from './ui/notices';

const retryDelayMs = 5_000;
const reopeningDelayMs = 60_000;

const startScreen = new StartScreen();
let session: ReaderSession | null = null;
let controller: ReaderController | null = null;
let serviceWorkerState: ServiceWorkerState = 'installing';
/** Whether the page comes from a service worker that an earlier visit installed. */
const isFromStoredCopy = Boolean(navigator.serviceWorker?.controller);
/** Whether this scanner is being opened for the first time on this device. Null until the database answers. */
let isNewScanner: boolean | null = null;
let applyUpdate: (() => void) | null = null;
let offeredUpdate: (() => void) | null = null;
/** Whether a newer page has upgraded the database. This page can then store no scan. */
let isOutdated = false;

function main(): void {
  const address = parseReaderPath(location.pathname);
  if (!address) {
    startScreen.show({ kind: 'unknown' });
  } else if (!self.isSecureContext) {
    startScreen.show({ kind: 'insecure' });
  } else {
    startScreen.show({ kind: 'loading' });
    const manifest = create('link', '');
    manifest.rel = 'manifest';
    manifest.href = `/qrcode/${encodeURIComponent(address.campaign)}/reader/${address.reader}/manifest.webmanifest`;
    document.head.append(manifest);
    installationOffer.listen();
    onDatabaseTrouble((trouble) => {
      if (trouble === 'blocked') showDatabaseErrorNotice();
      else if (trouble === 'newer') stopOutdatedPage();
      else if (trouble === 'full') session?.handleFullStorage();
      else void reopenDatabase(reloadWithDirection).then(resumeAfterStorageLoss).catch(console.error);
    });
    void openReader(address.reader);
    void installForOfflineUse();
  }
}

function stopOutdatedPage(): void {
  if (isOutdated) return;
  isOutdated = true;
  controller?.stopScanning();
  startScreen.show({ kind: 'outdated' });
  offerUpdate();
}

/** Reloads the page. The history entry keeps the direction, because session storage ends with the storage process. */
function reloadWithDirection(): void {
  history.replaceState(session?.selectedDirection, '');
  location.reload();
}

async function resumeAfterStorageLoss(): Promise<void> {
  // WebKit's storage process also holds the network connections.
  session?.reconnectAndSync();
  await onSessionChanged();
}

function onLanguageChanged(): void {
  startScreen.render();
  notices.render();
  controller?.renderAfterLanguageChange();
}

/** Registers the service worker, which stores the page, and reports its state to the status line. */
async function installForOfflineUse(): Promise<void> {
  const setState = (state: ServiceWorkerState) => {
    serviceWorkerState = state;
    controller?.render();
  };
  const onUpdate = (apply: () => void) => {
    applyUpdate = apply;
    offerUpdate();
  };
  try {
    if (navigator.serviceWorker.controller) setState('ready');
    await registerServiceWorker({ onOfflineReady: () => setState('ready'), onUpdate });
    // After a forced reload, an installed worker does not control the page and `onOfflineReady` is not called.
    if ((await navigator.serviceWorker.getRegistration())?.active?.state === 'activated') setState('ready');
  } catch (error) {
    console.error(error);
    if (serviceWorkerState !== 'ready') setState('unavailable');
  }
}

/** Asks before it updates the page. A scanner that is outdated or was never used has no queue, and updates at once. */
function offerUpdate(): void {
  const apply = applyUpdate;
  if (apply && isOutdated) return apply();
  if (!apply || isNewScanner === null || apply === offeredUpdate) return;
  offeredUpdate = apply;
  if (isNewScanner && isFromStoredCopy && !controller?.hasBeenUsed) return apply();
  notices.show('update', {
    text: () => L('Update available. Reload when there is no queue.'),
    actions: [[() => L('Reload'), apply]],
  });
}

/** Opens the reader with its stored configuration. On the first visit, fetches it from the API. */
async function openReader(uuid: string): Promise<void> {
  try {
    await openStorage();
    const stored = await runWithDatabase((db) => db.get('readers', uuid));
    isNewScanner ??= !stored;
    offerUpdate();
    if (!stored) preloadLibraries();
    const reply = stored ? ({ kind: 'ok', value: stored } as const) : await fetchFirstConfiguration(uuid);
    if (reply.kind === 'ok') await startReader(reply.value, stored !== undefined);
    else if (reply.kind === 'refused') await waitForReopening(uuid, reply);
    else waitForNetwork(uuid, reply.kind === 'offline' ? 'offline' : 'silent');
  } catch (error) {
    console.error(error);
    if (isOutdated) return;
    isNewScanner ??= false;
    offerUpdate();
    startScreen.show({ kind: isStorageFull(error) ? 'storage-full' : 'storage' });
    if (!session) self.setTimeout(() => void openReader(uuid), retryDelayMs);
  }
}

function fetchFirstConfiguration(uuid: string): ReturnType<typeof fetchAndStoreReader> {
  const timer = self.setTimeout(() => startScreen.show({ kind: 'silent' }), silenceMs);
  return fetchAndStoreReader(uuid).finally(() => self.clearTimeout(timer));
}

/**
 * Downloads SignalR and the QR decoder in advance. Called on the first visit, while the configuration loads.
 */
function preloadLibraries(): void {
  const urls = 'BarcodeDetector' in self ? [] : [decoderUrl, wasmUrl];
  const files = urls.map(async (url) => (await fetch(url, { priority: 'low' })).arrayBuffer());
  void Promise.allSettled([import('@microsoft/signalr'), ...files]);
}

async function startReader(reader: StoredReader, mayBeOutdated: boolean): Promise<void> {
  session = new ReaderSession(
    reader,
    () => void onSessionChanged(),
    () => controller?.render(),
  );
  session.preloadSnapshot().catch(console.warn);
  if (history.state === 'exit') session.selectedDirection = 'exit';
  controller = new ReaderController(session, () => serviceWorkerState);
  await onSessionChanged();
  const refreshed = mayBeOutdated ? session.configuration.refresh() : null;
  await controller.start();
  await refreshed;
}

/**
 * Updates the page after the session changes. Shows an error screen instead of the camera if the reader has
 * expired, is not valid yet, or was rejected by the API.
 */
async function onSessionChanged(): Promise<void> {
  if (!session || !controller || isOutdated) return;
  await session.correctForClockJump();
  const validityEnd = await session.findEnd();
  if (isOutdated) return;
  const { reader, clockState, now } = session;
  const readerRejection = session.configuration.rejection;
  const validity = getValidityAt({ validityStart: reader.validityStart, validityEnd }, now);
  if (validity !== 'valid' && !isClockDoubt(clockState)) {
    controller.stopScanning();
    const time = validity === 'expired' ? validityEnd : reader.validityStart;
    const deviceTime = clockState === 'measured' || readerRejection ? null : now;
    const canUpload = reader.linkEnd !== undefined && !readerRejection;
    startScreen.show(
      { kind: validity, time: time!, deviceTime, canUpload },
      await countUnsentScans(reader.uuid),
    );
  } else if (readerRejection) {
    controller.stopScanning();
    await showReaderRejection(reader.uuid, readerRejection);
  } else if (validity !== 'valid' && isClockDoubt(clockState)) {
    controller.stopScanning();
    startScreen.show({ kind: 'clock', doubt: clockState, time: now }, await countUnsentScans(reader.uuid));
  } else {
    startScreen.hide();
  }
  await controller.refresh();
}

async function showReaderRejection(uuid: string, problem: ReaderRejection): Promise<void> {
  const unsentCount = await countUnsentScans(uuid);
  if (problem.status === 404) startScreen.show({ kind: 'unknown' }, unsentCount);
  else startScreen.show({ kind: 'refused', code: problem.code }, unsentCount);
}

const countUnsentScans = async (uuid: string): Promise<number> => countPending(await openDatabase(), uuid);

/** Shows why the first visit was rejected. A link that has ended can open again, so it is tried again. */
async function waitForReopening(uuid: string, problem: ReaderRejection): Promise<void> {
  await showReaderRejection(uuid, problem);
  if (problem.code === 'reader_expired') self.setTimeout(() => void openReader(uuid), reopeningDelayMs);
}

function waitForNetwork(uuid: string, kind: 'offline' | 'silent'): void {
  startScreen.show({ kind });
  const retry = () => {
    self.clearTimeout(timer);
    self.removeEventListener('online', retry);
    void openReader(uuid);
  };
  const timer = self.setTimeout(retry, retryDelayMs);
  self.addEventListener('online', retry);
}

await setUpLanguage(catalogs, onLanguageChanged);
main();
