import wasmUrl from 'zxing-wasm/reader/zxing_reader.wasm?url';
import decoderUrl from '../camera/zxing.worker.ts?worker&url';
import { saveLanguage, getPreferredLanguage } from '../i18n';
import { parseReaderPath } from '../shared/bridge';
import { getValidityAt } from '../shared/certificate';
import { onDatabaseTrouble, openDatabase, type StoredReader } from '../shared/database';
import { countPending } from '../shared/tally';
import { byId, create } from '../ui/dom';
import { registerWorker } from '../ui/worker';
import { Controller } from './controller';
import { notices, offerInstallation, StartScreen, setLanguage, translator } from './messages';
import { openReader, Session } from './session';
import { openStorage } from './storage';

const offlineReadyNoticeMs = 8_000;
const retryMs = 5_000;

setLanguage(getPreferredLanguage());
const startScreen = new StartScreen();
let session: Session | null = null;
let controller: Controller | null = null;

function main(): void {
  byId('language').addEventListener('click', switchLanguage);
  byId('opening-language').addEventListener('click', switchLanguage);
  const address = parseReaderPath(location.pathname);
  if (!address) {
    startScreen.show('unknown');
  } else if (!self.isSecureContext) {
    startScreen.show('insecure');
  } else {
    startScreen.show('loading');
    const manifest = create('link', '');
    manifest.rel = 'manifest';
    manifest.href = `/qrcode/${encodeURIComponent(address.campaign)}/reader/${address.reader}/manifest.webmanifest`;
    document.head.append(manifest);
    offerInstallation();
    onDatabaseTrouble((trouble) => {
      if (trouble === 'blocked') notices.show('database');
      else void controller?.refresh();
    });
    void open(address.reader);
    registerWorker({ onOfflineReady, onUpdate }).catch((error: unknown) => console.error(error));
  }
}

function switchLanguage(): void {
  const language = translator.language === 'fr' ? 'en' : 'fr';
  saveLanguage(language);
  setLanguage(language);
  startScreen.render();
  controller?.renderAfterLanguageChange();
}

function onOfflineReady(): void {
  const hide = () => notices.hide('offline-ready');
  self.setTimeout(hide, offlineReadyNoticeMs);
  notices.show('offline-ready', { actions: [['notice.understood', hide]] });
}

function onUpdate(apply: () => void): void {
  notices.show('update', { actions: [['notice.update-action', apply]] });
}

/** Opens the reader from the stored configuration, if any, and then refreshes it from the API. */
async function open(uuid: string): Promise<void> {
  try {
    const stored = await (await openStorage()).get('readers', uuid);
    if (!stored) preload();
    const reply = stored ? ({ kind: 'ok', value: stored } as const) : await openReader(uuid);
    if (reply.kind === 'ok') await run(reply.value);
    else if (reply.kind === 'refused') await showProblem(uuid, reply);
    else waitForNetwork(uuid);
  } catch (error) {
    console.error(error);
    startScreen.show('storage');
  }
}

/** Downloads SignalR and the QR decoder in advance. Called on the first visit, while the configuration loads. */
function preload(): void {
  const urls = 'BarcodeDetector' in self ? [] : [decoderUrl, wasmUrl];
  const files = urls.map(async (url) => (await fetch(url, { priority: 'low' })).arrayBuffer());
  void Promise.allSettled([import('@microsoft/signalr'), ...files]);
}

async function run(reader: StoredReader): Promise<void> {
  session = new Session(reader, () => void onSessionChanged());
  controller = new Controller(session);
  await onSessionChanged();
  const refreshed = session.refreshConfiguration();
  await controller.start();
  await refreshed;
}

/**
 * Updates the page after the session changes. Shows an error screen instead of the camera if the reader has
 * expired, is not valid yet, or was rejected by the API.
 */
async function onSessionChanged(): Promise<void> {
  if (!session || !controller) return;
  await session.checkClock();
  const { reader, problem } = session;
  const validity = getValidityAt(reader, session.now);
  if (validity !== 'valid') {
    controller.suspend();
    const time = validity === 'expired' ? reader.validityEnd : reader.validityStart;
    startScreen.show(validity, { time: translator.formatTime(time!) }, await countUnsent(reader.uuid));
  } else if (problem) {
    controller.suspend();
    await showProblem(reader.uuid, problem);
  } else {
    startScreen.hide();
  }
  await controller.refresh();
}

async function showProblem(uuid: string, problem: NonNullable<Session['problem']>): Promise<void> {
  const kind = problem.status === 404 ? 'unknown' : 'refused';
  startScreen.show(kind, { reason: translator.describeApiError(problem) }, await countUnsent(uuid));
}

const countUnsent = async (uuid: string): Promise<number> => countPending(await openDatabase(), uuid);

function waitForNetwork(uuid: string): void {
  startScreen.show('offline');
  const retry = () => {
    self.clearTimeout(timer);
    self.removeEventListener('online', retry);
    void open(uuid);
  };
  const timer = self.setTimeout(retry, retryMs);
  self.addEventListener('online', retry);
}

main();
