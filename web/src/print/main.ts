import { savePrintLanguage, getPreferredPrintLanguage } from '../i18n/preference';
import type { PrintConfiguration } from '../printing/jobs';
import { takeSharedFiles } from '../shared/shared-files';
import { retryUntilOk } from '../ui/ask';
import { byId, create, setText } from '../ui/dom';
import { offerInstallWhenAvailable } from '../ui/installable';
import { PageTexts, setUpLocalisedPage } from '../ui/page-texts';
import { getLimitPlaceholders, PrintApi, createProblem, toProblem, type Owner, type Problem } from './api';
import { claimTerminal, getCurrentClaim, setClaim } from './claim';
import { FileCard } from './file-card';
import { acceptedTypes } from './formats';
import { forgetAll, loadMyFiles, loadOwner, rememberOwner } from './my-files';
import { parseQrTokenFromHash, PrintDialog } from './print-dialog';
import { PrinterPanel } from './printer';
import { SentFile, type PrintService } from './sent-file';
import { words, type TextKey } from './texts';

const retryDelayMs = 5_000;
const maxFilesPerJob = 10;

const texts = new PageTexts(getPreferredPrintLanguage(), words);
let owner = loadOwner();
let limits: PrintConfiguration | null = null;
let cards: readonly FileCard[] = [];
/** The upload queue. Uploads run one at a time, so that the first file is ready sooner. */
let uploadQueue: Promise<void> = Promise.resolve();
let claimTimer = 0;
let printer: PrinterPanel | null = null;

const getInput = (id: string) => byId<HTMLInputElement>(id);

function show(): void {
  byId('owner').hidden = owner !== null;
  byId('known-owner').hidden = owner === null;
  if (owner) setText(byId('owner-name'), `${owner.surname} · ${owner.number}`);
  if (limits) setText(byId('limits'), texts.text('limits', getLimitPlaceholders(limits)));
  printer?.show();
  showClaim();
  for (const card of cards) card.show();
  showSelection();
}

function showClaim(): void {
  const claim = getCurrentClaim();
  byId('linked').hidden = claim === null;
  window.clearTimeout(claimTimer);
  if (!claim) return;
  const terminal = claim.terminal ?? texts.text('a-terminal');
  const time = new Date(claim.expiresAt).toLocaleTimeString(texts.locale, { timeStyle: 'short' });
  setText(byId('linked'), texts.text('link-ready', { terminal, time }));
  claimTimer = window.setTimeout(showClaim, claim.expiresAt - Date.now());
}

function showProblem(id: string, shown: Problem | null): void {
  setText(byId(id), shown ? texts.text(shown.key, shown.values) : '');
}

async function claimTerminalFromLink(service: PrintService): Promise<void> {
  const code = parseQrTokenFromHash(location.hash);
  if (code === '') return;
  showProblem('page-problem', toProblem('print', await claimTerminal(code), service.limits));
  showClaim();
}

function getSelectedFiles(): readonly SentFile[] {
  return cards.map(({ file }) => file).filter((file) => file.isSelected && file.phase === 'ready');
}

function showSelection(): void {
  const files = getSelectedFiles();
  byId('no-files').hidden = cards.length > 0;
  byId('selection').hidden = files.length === 0;
  const sheets = files.reduce((sum, file) => sum + (file.sheets ?? 0), 0);
  const values = { files: texts.formatNumber(files.length), sheets: texts.formatNumber(sheets) };
  setText(byId('selection-words'), texts.text('selection', values));
}

function readOwnerForm(): Owner | null {
  const surname = getInput('surname').value.trim();
  const number = getInput('number').value.trim();
  return surname === '' || number === '' ? null : { surname, number };
}

function createService(configuration: PrintConfiguration): PrintService {
  return {
    api: new PrintApi(configuration.prefix, () => owner?.surname),
    limits: configuration,
    owner: () => owner ?? readOwnerForm(),
    onOwnerAccepted: (known) => {
      owner = known;
      byId('no-storage').hidden = rememberOwner(known);
      setText(byId('owner-problem'), '');
      show();
      retryUploads('not-a-member', 'owner-missing');
    },
    isHidden: () => document.hidden,
  };
}

function addCard(file: SentFile, isNew: boolean): void {
  const card = new FileCard(file, texts, () => enqueueUpload(file));
  let { phase } = file;
  file.onChange = () => {
    if (file.phase === 'removed') {
      card.close();
      cards = cards.filter((other) => other !== card);
    }
    if (file.problem?.key === 'not-a-member') promptForOwner('not-a-member');
    card.show();
    showSelection();
    // Scroll to the card when the upload moves to its next step. On a small screen, the PIN or error would
    // otherwise be out of view.
    if (owner && file.phase !== phase) card.element.scrollIntoView({ block: 'nearest' });
    phase = file.phase;
  };
  cards = isNew ? [card, ...cards] : [...cards, card];
  if (isNew) byId('files').prepend(card.element);
  else byId('files').append(card.element);
}

/** Shows the form for the member's surname and number, with a message that says why they are needed. */
function promptForOwner(messageKey: TextKey): void {
  if (owner) {
    getInput('surname').value = owner.surname;
    getInput('number').value = owner.number;
  }
  owner = null;
  setText(byId('owner-problem'), texts.text(messageKey));
  show();
}

function enqueueUpload(file: SentFile): void {
  uploadQueue = uploadQueue.then(() => file.send());
}

/** Retries the files that failed for one of these reasons, after the current upload completes. */
function retryUploads(...reasons: readonly TextKey[]): void {
  uploadQueue = uploadQueue.then(async () => {
    for (const { file } of cards) {
      if (file.phase !== 'refused' || !reasons.some((reason) => reason === file.problem?.key)) continue;
      await file.send();
      // Stop if the API still rejects the surname and number. Each further upload would count as another
      // wrong guess.
      if (file.problem?.key === 'not-a-member') return;
    }
  });
}

function addFiles(service: PrintService, files: readonly File[]): void {
  if (files.length === 0) return;
  for (const chosen of files) {
    const file = new SentFile(service, chosen.name, chosen);
    addCard(file, true);
    enqueueUpload(file);
  }
  if (!service.owner()) {
    promptForOwner('owner-missing');
    (getInput('surname').value.trim() === '' ? getInput('surname') : getInput('number')).focus();
  }
  show();
}

async function print(service: PrintService, code: string): Promise<Problem | null> {
  const files = getSelectedFiles();
  if (files.length > maxFilesPerJob) return createProblem('too-many-files');
  for (const file of files) {
    if (!(await file.save())) return file.problem;
  }
  const pins = files.map((file) => file.pin ?? '');
  const refused = toProblem('print', await service.api.print(code, pins), service.limits);
  if (!refused || ['qr-unknown', 'terminal-full'].includes(refused.key)) setClaim(null);
  showProblem('page-problem', null);
  if (refused?.key === 'offline') return refused;
  if (!refused) for (const file of files) file.isSelected = false;
  await Promise.all(files.map((file) => file.refresh()));
  show();
  return refused;
}

/**
 * Prints the selected files. If the user has not scanned a terminal's QR code yet, first asks for the code.
 */
async function printNow(service: PrintService, dialog: PrintDialog): Promise<void> {
  showProblem('selection-problem', null);
  const claim = getCurrentClaim();
  if (!claim) return dialog.open();
  const button = byId<HTMLButtonElement>('print-now');
  button.disabled = true;
  showProblem('selection-problem', await print(service, claim.claim));
  button.disabled = false;
}

function addEventListeners(service: PrintService): void {
  const dialog = new PrintDialog(service.limits.qrTokenPrefix, texts, (code) => print(service, code));
  const picker = getInput('picker');
  picker.accept = acceptedTypes(service.limits.formats).join();
  picker.disabled = false;
  picker.addEventListener('change', () => {
    addFiles(service, [...(picker.files ?? [])]);
    // Reset the picker, so that the same file can be selected again.
    picker.value = '';
  });
  byId('owner').addEventListener('change', () => {
    if (!readOwnerForm()) return;
    setText(byId('owner-problem'), '');
    retryUploads('not-a-member', 'owner-missing');
  });
  const page = document.body;
  page.addEventListener('dragover', (event) => {
    event.preventDefault();
    page.classList.add('is-dragging');
  });
  page.addEventListener('dragleave', (event) => {
    if (event.relatedTarget === null) page.classList.remove('is-dragging');
  });
  page.addEventListener('drop', (event) => {
    event.preventDefault();
    page.classList.remove('is-dragging');
    addFiles(service, [...(event.dataTransfer?.files ?? [])]);
  });
  byId('print-now').addEventListener('click', () => void printNow(service, dialog));
  for (const event of ['hashchange', 'online'])
    window.addEventListener(event, () => void claimTerminalFromLink(service));
  window.addEventListener('online', () => retryUploads('offline'));
  window.addEventListener('beforeunload', (event) => {
    const isSending = cards.some(({ file }) => ['waiting', 'sending', 'checking'].includes(file.phase));
    if (isSending) event.preventDefault();
  });
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) void refreshAll();
  });
}

async function refreshAll(): Promise<void> {
  for (const { file } of cards) await file.refresh();
}

function createPrinterPanel(service: PrintService): PrinterPanel {
  return new PrinterPanel(
    {
      ...service,
      promptForOwner: (messageKey) => {
        promptForOwner(messageKey);
        getInput('surname').focus();
      },
      add: (pin, name) => {
        const file = SentFile.fromExistingPin(service, { pin, name, expiresAt: null });
        addCard(file, true);
        void file.refresh();
      },
    },
    texts,
  );
}

async function initialise(): Promise<void> {
  limits = await retryUntilOk<PrintConfiguration>('/api/print/configuration', retryDelayMs, (isAnswered) =>
    setText(byId('page-problem'), isAnswered ? '' : texts.text('no-configuration')),
  );
  const service = createService(limits);
  addEventListeners(service);
  void claimTerminalFromLink(service);
  for (const file of loadMyFiles(Date.now())) addCard(SentFile.fromExistingPin(service, file), false);
  printer = createPrinterPanel(service);
  void printer.refresh();
  show();
  // Add the files that another app shared with this page. If the browser blocks storage, there are none.
  addFiles(service, await takeSharedFiles().catch(() => []));
  if (location.hash === '#share-lost') setText(byId('page-problem'), texts.text('share-lost'));
  await refreshAll();
}

/** Makes the page installable and registers the service worker that receives shared files. */
async function setUpApp(): Promise<void> {
  offerInstallWhenAvailable('actors.print.install-later', {
    show(install, later) {
      byId('install-now').onclick = install;
      byId('install-later').onclick = later;
      byId('install').hidden = false;
    },
    hide: () => (byId('install').hidden = true),
  });
  // The print page has its own service worker, because the main one would download the reader page's files.
  await navigator.serviceWorker?.register('/print-worker.js', { scope: '/print' });
}

/** Sets the title and the manifest, so that the app is installed under its localised name. */
function localiseApp(): void {
  document.title = `Actors · ${texts.text('title')}`;
  const link = document.querySelector<HTMLLinkElement>('link[rel=manifest]') ?? create('link', '');
  link.rel = 'manifest';
  link.href = `/print.${texts.language}.webmanifest`;
  document.head.append(link);
}

byId('forget').addEventListener('click', () => {
  if (!window.confirm(texts.text('forget-sure'))) return;
  forgetAll();
  // Delete the saved data again when the page unloads, because a request still in progress may save more.
  window.addEventListener('pagehide', forgetAll);
  location.reload();
});
byId('owner').addEventListener('submit', (event) => event.preventDefault());
setUpLocalisedPage(texts, savePrintLanguage, () => {
  localiseApp();
  show();
});
// A failure is not fatal, because only receiving shared files needs the service worker.
setUpApp().catch(console.warn);
void initialise();
