import catalogs from 'virtual:catalogs/scanner';
import wasmUrl from 'zxing-wasm/reader/zxing_reader.wasm?url';
import decoderUrl from '../camera/zxing.worker.ts?worker&url';
import { L } from '../i18n';
import { setUpLanguage } from '../i18n/page';
import { parseReaderPath } from '../shared/bridge';
import { getValidityAt } from '../shared/certificate';
import { onDatabaseTrouble, openDatabase, type StoredReader } from '../shared/database';
import { countPending } from '../shared/tally';
import { create } from '../ui/dom';
import { registerWorker } from '../ui/worker';
import { Controller } from './controller';
import { notices, offerInstallation, showDatabaseNotice, showDismissibleNotice } from './notices';
import { openReader, Session } from './session';
import { StartScreen } from './start-screen';
import { openStorage } from './storage';

const offlineReadyNoticeMs = 8_000;
const retryMs = 5_000;

const startScreen = new StartScreen();
let session: Session | null = null;
let controller: Controller | null = null;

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
    offerInstallation();
    onDatabaseTrouble((trouble) => {
      if (trouble === 'blocked') showDatabaseNotice();
      else void controller?.refresh();
    });
    void open(address.reader);
    registerWorker({ onOfflineReady, onUpdate }).catch((error: unknown) => console.error(error));
  }
}

function onLanguageChanged(): void {
  startScreen.render();
  notices.render();
  controller?.renderAfterLanguageChange();
}

function onOfflineReady(): void {
  self.setTimeout(() => notices.hide('offline-ready'), offlineReadyNoticeMs);
  showDismissibleNotice('offline-ready', () => L('This scanner now works offline.'));
}

function onUpdate(apply: () => void): void {
  notices.show('update', {
    text: () => L('Update available. Reload when there is no queue.'),
    actions: [[() => L('Reload'), apply]],
  });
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
    startScreen.show({ kind: 'storage' });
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
    startScreen.show({ kind: validity, time: time! }, await countUnsent(reader.uuid));
  } else if (problem) {
    controller.suspend();
    await showProblem(reader.uuid, problem);
  } else {
    startScreen.hide();
  }
  await controller.refresh();
}

async function showProblem(uuid: string, problem: NonNullable<Session['problem']>): Promise<void> {
  const unsentCount = await countUnsent(uuid);
  if (problem.status === 404) startScreen.show({ kind: 'unknown' }, unsentCount);
  else startScreen.show({ kind: 'refused', code: problem.code }, unsentCount);
}

const countUnsent = async (uuid: string): Promise<number> => countPending(await openDatabase(), uuid);

function waitForNetwork(uuid: string): void {
  startScreen.show({ kind: 'offline' });
  const retry = () => {
    self.clearTimeout(timer);
    self.removeEventListener('online', retry);
    void open(uuid);
  };
  const timer = self.setTimeout(retry, retryMs);
  self.addEventListener('online', retry);
}

await setUpLanguage(catalogs, onLanguageChanged);
main();
