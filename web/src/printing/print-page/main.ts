import catalogs from 'virtual:catalogs/print';
import { getDateFormat, getLanguage, joinFacts, L, N } from '../../shared/i18n';
import { setUpLanguage } from '../../shared/i18n/page';
import { sealSavedPrintVisitor } from '../../migrations/saved-visitor';
import { isJobInProgress, type PrintConfiguration } from '../common/jobs';
import { takeShareTargetFiles } from './storage/share-target';
import { getApiTime, getUntilSuccessful, request, sleep } from '../../shared/network/http';
import { byId, create, setPageTitle, setText } from '../../shared/ui/dom';
import { maxIdleMinutes, maxIdleMs } from '../../shared/visit/idle-watch';
import { offerInstallWhenAvailable } from '../../shared/browser/install-offer';
import { OutageNotice } from '../../shared/network/outage-notice';
import { pollWhileVisible } from '../../shared/network/polling';
import { Visit } from '../../shared/visit/visit';
import { showVisit } from '../../shared/visit/visit-view';
import { isOwnDevice, setOwnDevice } from '../../shared/visit/visitor-storage';
import {
  addSavedFile,
  loadSavedFiles,
  loadOwner,
  loadPrinterSecret,
  saveOwner,
  takeEarlierValues,
} from './storage/device-storage';
import { FileCard } from './files/file-card';
import { summariseFormats } from './files/format-names';
import { getAcceptedTypes } from './files/formats';
import { isGuestKeySaved } from './storage/guest-key';
import { PrintApi, type FileOwner } from './api/print-api';
import { parseQrTokenFromHash, PrintDialog } from './claim/print-dialog';
import { stopPrinterNotifications } from './personal-printer/printer-notifications';
import { PrinterPanel } from './personal-printer/printer-panel';
import { describeProblem, type Problem, type ProblemKey } from './api/problem-messages';
import { createProblem, toMegabytes, toProblem } from './api/problems';
import { FileUpload, type PrintContext } from './files/file-upload';
import {
  claimTerminal,
  getCurrentClaim,
  hasClaimExpired,
  refreshClaimedPrinter,
  setClaim,
  type TerminalClaim,
} from './claim/terminal-claim';
import {
  describePrinterProblem,
  getPrinterOptions,
  listPrinterWarnings,
  readTerminalPrinter,
  type TerminalPrinter,
} from './claim/terminal-printer';

const retryDelayMs = 5_000;
const configurationUrl = '/api/print/configuration';
const maxFilesPerJob = 10;
const printerPollMs = 5_000;
/** How long an outage may delay "Clear my details". */
const maxUnsubscribeMs = 3_000;

const visit = new Visit({ hasVisitor, isBusy: isUploading, onCheck: showDevice });
const sealing = sealSavedPrintVisitor();
/** The number of the sample member, who is never saved: later files on this device are real ones. */
const sampleNumber = /^#sample=(SAMPLE-\w+)$/.exec(location.hash)?.[1];
let owner = sampleNumber ? { surname: 'SAMPLE', number: sampleNumber } : loadOwner();
/** Whether the form for members is shown although guests may print. */
let isOwnerRequested = false;
let printConfiguration: PrintConfiguration | null = null;
let cards: readonly FileCard[] = [];
/** The upload queue. Uploads run one at a time, so that the first file is ready sooner. */
let uploadQueue: Promise<void> = Promise.resolve();
let claimTimer = 0;
let printerPanel: PrinterPanel | null = null;
let printDialog: PrintDialog | null = null;
/** Whether the last request to print got no answer, so that only the files' states can tell what became of it. */
let isPrintUnconfirmed = false;

const notice = new OutageNotice(showOutage);

const getInput = (id: string) => byId<HTMLInputElement>(id);

const getGuestSheets = (): number | null => printConfiguration?.guestSheets ?? null;

const isGuest = (): boolean => getGuestSheets() !== null && owner === null && !isOwnerRequested;

function hasVisitor(): boolean {
  const hasTyped = getInput('surname').value !== '' || getInput('number').value !== '';
  return hasTyped || owner !== null || cards.length > 0 || printerPanel?.hasPrinter === true;
}

function isUploading(): boolean {
  return cards.some(({ file }) => ['waiting', 'sending', 'checking'].includes(file.phase));
}

function showDevice(): void {
  const help = N(
    'Otherwise, this page forgets your details and PINs when you close it, or after {count} minute without use.',
    'Otherwise, this page forgets your details and PINs when you close it, or after {count} minutes without use.',
    maxIdleMinutes,
  );
  showVisit(visit, hasVisitor(), help);
  byId('forgotten').hidden = !visit.followsExpiry || hasVisitor();
  const isOwn = isOwnDevice();
  setText(
    byId('keep-pin'),
    isOwn ? L('Take your phone, or write down your PIN.') : L('Write down your PIN first.'),
  );
  // Notifications would go on after the visit.
  byId('printer-notify').hidden = !isOwn;
}

function changeDevice(isOwn: boolean): void {
  if (!setOwnDevice(isOwn)) byId('no-storage').hidden = false;
  if (!isOwn) void stopNotifications();
  showDevice();
}

async function stopNotifications(): Promise<void> {
  const secret = loadPrinterSecret();
  if (secret !== null) await stopPrinterNotifications(secret).catch(console.warn);
}

async function clearDetails(): Promise<void> {
  const question = L(
    'Clear your details and file list from this device? Your files can still be printed until they expire, so write down any PINs you need.',
  );
  if (!window.confirm(question)) return;
  await Promise.race([stopNotifications(), sleep(maxUnsubscribeMs)]);
  visit.clearEverywhere();
}

/** Gives a member the files and the printer that an earlier release has kept in this browser. */
async function recoverEarlierValues(context: PrintContext, member: FileOwner): Promise<void> {
  await sealing;
  const { files, printer } = await takeEarlierValues(member, getApiTime());
  if (files.length === 0 && !printer) return;
  context.onOwnerAccepted(member);
  for (const saved of files.toReversed()) {
    addSavedFile(saved, getApiTime());
    addExistingFile(context, saved);
  }
  if (printer) await printerPanel?.recoverPrinter(printer.secret, printer.isFromLink);
}

function showOutage(): void {
  setText(byId('outage'), notice.describe());
  printDialog?.showOutage(notice.describe());
}

function show(): void {
  showOutage();
  showDevice();
  showOwnerAndLimits();
  printerPanel?.show();
  showClaim();
  for (const card of cards) card.show();
  showSelection();
}

function showOwnerAndLimits(): void {
  if (printConfiguration) setText(byId('limits'), describeLimits(printConfiguration));
  const guestSheets = getGuestSheets();
  const isKnown = owner !== null || isGuest();
  // Wait for the configuration, so that a guest never sees the form.
  byId('owner').hidden = isKnown || printConfiguration === null;
  byId('known-owner').hidden = !isKnown;
  byId('as-guest').hidden = guestSheets === null;
  byId('as-member').hidden = !isGuest();
  if (owner && owner.number === sampleNumber)
    setText(byId('owner-name'), L('Sample member · prints only at the sample terminal'));
  else if (owner) setText(byId('owner-name'), joinFacts(owner.surname, owner.number));
  else if (guestSheets !== null)
    setText(
      byId('owner-name'),
      N('Guest · {count} sheet a day', 'Guest · {count} sheets a day', guestSheets),
    );
}

function describeLimits(configuration: PrintConfiguration): string {
  const formats = summariseFormats(configuration.formats);
  const size = toMegabytes(configuration.maxSize);
  const dailySheets = isGuest() ? getGuestSheets() : null;
  return N(
    '{formats}: up to {size} MB and {count} sheet',
    '{formats}: up to {size} MB and {count} sheets',
    Math.min(configuration.maxSheets, dailySheets ?? Infinity),
    { formats, size },
  );
}

function describeClaim({ terminalName, expiresAt }: TerminalClaim): string {
  const time = getDateFormat({ timeStyle: 'short' }).format(new Date(expiresAt));
  if (!terminalName)
    return L('Connected to the print terminal. Choose your files and select “Print now” by {time}.', {
      time,
    });
  return L('Connected to {terminal}. Choose your files and select “Print now” by {time}.', {
    terminal: terminalName,
    time,
  });
}

function showClaim(): void {
  const claim = getCurrentClaim();
  byId('linked').hidden = claim === null && !hasClaimExpired();
  showProgress();
  window.clearTimeout(claimTimer);
  if (!claim)
    return setText(
      byId('linked'),
      L('The connection to the terminal has expired. Scan the code now shown on the terminal.'),
    );
  setText(byId('linked'), describeClaim(claim));
  claimTimer = window.setTimeout(show, claim.expiresAt - Date.now());
}

function showProblem(id: string, shown: Problem | null): void {
  setText(byId(id), describeProblem(shown));
  byId(id).classList.toggle('is-unconfirmed', shown?.key === 'print-unconfirmed');
}

async function claimTerminalFromLink(context: PrintContext): Promise<void> {
  const code = parseQrTokenFromHash(location.hash);
  if (code === '') return;
  showProblem('page-problem', toProblem('print', await claimTerminal(code), context.configuration));
  show();
}

async function pollTerminal(): Promise<void> {
  if (getCurrentClaim()) {
    await refreshClaimedPrinter();
    show();
  } else if (notice.outage !== null && !cards.some(({ file }) => file.phase === 'ready')) {
    // The claim or the file whose poll failed is gone, so no other request would end the notice.
    await request(configurationUrl, { isPoll: true });
  }
}

function getSelectedFiles(): readonly FileUpload[] {
  return cards.map(({ file }) => file).filter((file) => file.isSelected && file.isPrintable);
}

/** Leads from choosing a file to collecting its printout. */
function showProgress(): void {
  const hasFiles = cards.length > 0;
  const isReady = cards.some((card) => card.isReadyToPrint);
  const title = isReady ? L('Ready to print') : L('Print a document');
  setText(byId('title'), title);
  setPageTitle(title);
  byId('introduction').hidden = hasFiles;
  // A user who has scanned a terminal's QR code is already there, and only needs to select "Print now".
  byId('next').hidden = !isReady || getCurrentClaim() !== null;
  byId('drop').classList.toggle('is-compact', hasFiles);
  byId('pick').classList.toggle('button-primary', !hasFiles);
  byId('pick').classList.toggle('button-quiet', hasFiles);
  setText(byId('pick-label'), hasFiles ? L('Add a file') : L('Choose files'));
}

function showSelection(): void {
  const files = getSelectedFiles();
  byId('selection').hidden = files.length === 0;
  // A file is unselected when its job appears.
  if (isPrintUnconfirmed && files.length === 0) {
    isPrintUnconfirmed = false;
    showProblem('selection-problem', null);
    printDialog?.close();
    setClaim(null);
    showClaim();
  }
  const sheets = files.reduce((sum, file) => sum + (file.sheetCount ?? 0), 0);
  const lines = [N('{count} file', '{count} files', files.length)];
  // The sum must not include options that are invalid or not stored.
  if (files.every((file) => file.optionsState === 'saved' && file.sheetCount !== null))
    lines.push(N('{count} sheet', '{count} sheets', sheets));
  else if (files.some((file) => file.optionsState === 'unsaved')) lines.push(L('Not saved yet'));
  else if (files.some((file) => file.optionsState === 'saving')) lines.push(L('Saving…'));
  setText(byId('selection-words'), lines.join('\n'));
  showPrinterWarnings(files.length > 0);
}

function listSelectionWarnings(printer: TerminalPrinter): string[] {
  const chosen = getSelectedFiles().map((file) => file.options);
  return printConfiguration ? listPrinterWarnings(printer, chosen, printConfiguration.options) : [];
}

/** Warns next to "Print now". Until that button appears, a fault is shown below the terminal's name. */
function showPrinterWarnings(hasSelection: boolean): void {
  const printer = getCurrentClaim()?.printer;
  const warnings = {
    'selection-warning': printer && hasSelection ? listSelectionWarnings(printer).join('\n') : '',
    'terminal-warning': printer && !hasSelection ? describePrinterProblem(printer) : '',
  };
  for (const [id, warning] of Object.entries(warnings)) {
    setText(byId(id), warning);
    byId(id).hidden = warning === '';
  }
}

function readOwnerForm(): FileOwner | null {
  const surname = getInput('surname').value.trim();
  const number = getInput('number').value.trim();
  return surname === '' || number === '' ? null : { surname, number };
}

function createPrintContext(configuration: PrintConfiguration): PrintContext {
  return {
    api: new PrintApi(configuration.prefix, () => owner?.surname),
    configuration,
    getOwner: () => owner ?? readOwnerForm(),
    isGuest,
    onOwnerAccepted: (known) => {
      owner = known;
      if (known.number !== sampleNumber && !saveOwner(known)) byId('no-storage').hidden = false;
      setText(byId('owner-problem'), '');
      show();
      retryUploads('not-a-member', 'owner-missing');
    },
    isPageHidden: () => document.hidden,
    getOfferedOptions: () => {
      const printer = getCurrentClaim()?.printer;
      return printer ? getPrinterOptions(printer) : configuration.options;
    },
  };
}

function addCard(file: FileUpload, isNew: boolean): void {
  const card = new FileCard(file, () => enqueueUpload(file));
  let { phase } = file;
  file.onChange = () => {
    if (file.phase === 'removed') {
      card.close();
      cards = cards.filter((other) => other !== card);
    }
    if (file.problem?.key === 'not-a-member') promptForOwner('not-a-member');
    if (file.problem?.key === 'owner-missing' && isGuest()) promptForOwner('owner-missing');
    if (!isGuestKeySaved() || file.isPinUnsaved) byId('no-storage').hidden = false;
    card.show();
    showOwnerAndLimits();
    showProgress();
    showSelection();
    // Scroll to the card when the upload moves to its next step. On a small screen, the PIN or error would
    // otherwise be out of view.
    if ((owner || isGuest()) && file.phase !== phase) card.element.scrollIntoView({ block: 'nearest' });
    else if (file.problem?.key === 'not-a-member') byId('owner-problem').scrollIntoView({ block: 'nearest' });
    phase = file.phase;
  };
  cards = isNew ? [card, ...cards] : [...cards, card];
  if (isNew) byId('files').prepend(card.element);
  else byId('files').append(card.element);
}

/** Shows the form for the member's surname and number, with a message that says why they are needed. */
function promptForOwner(reason: ProblemKey): void {
  if (owner) {
    getInput('surname').value = owner.surname;
    getInput('number').value = owner.number;
  }
  owner = null;
  isOwnerRequested = true;
  showProblem('owner-problem', createProblem(reason));
  show();
}

function enqueueUpload(file: FileUpload): void {
  uploadQueue = uploadQueue.then(() => file.upload());
}

/** Retries the uploads that failed for one of these reasons. They wait their turn in the upload queue. */
function retryUploads(...reasons: readonly ProblemKey[]): void {
  uploadQueue = uploadQueue.then(async () => {
    for (const { file } of cards) {
      if (file.phase !== 'refused' || !reasons.some((reason) => reason === file.problem?.key)) continue;
      await file.upload();
      // Stop if the API still rejects the surname and number. Each further upload would count as another
      // wrong guess.
      if (file.problem?.key === 'not-a-member') return;
    }
  });
}

function addFiles(context: PrintContext, files: readonly File[]): void {
  if (files.length === 0) return;
  for (const chosen of files) {
    const file = new FileUpload(context, chosen.name, chosen);
    addCard(file, true);
    enqueueUpload(file);
  }
  if (!context.getOwner() && !isGuest()) {
    promptForOwner('owner-missing');
    (getInput('surname').value.trim() === '' ? getInput('surname') : getInput('number')).focus();
  }
  show();
}

async function printSelectedFiles(context: PrintContext, code: string): Promise<Problem | null> {
  const files = getSelectedFiles();
  if (files.length > maxFilesPerJob) return createProblem('too-many-files', { files: maxFilesPerJob });
  for (const file of files) {
    if (!(await file.saveOptions())) return file.optionsProblem;
  }
  const pins = files.map((file) => file.pin ?? '');
  for (const file of files) {
    if (!isJobInProgress(file.job)) file.supersededJobId = file.job?.id ?? null;
  }
  show();
  const refused = toProblem('print', await context.api.print(code, pins), context.configuration);
  if (!refused || ['qr-unknown', 'terminal-full', 'sample-mismatch'].includes(refused.key)) setClaim(null);
  showProblem('page-problem', null);
  isPrintUnconfirmed = refused?.key === 'print-unconfirmed';
  // During a long wait, a poll may already have found the job.
  if (isPrintUnconfirmed) return files.some((file) => file.isSelected) ? refused : null;
  if (!refused) for (const file of files) file.isSelected = false;
  await Promise.all(files.map((file) => file.refresh()));
  show();
  return refused;
}

/**
 * Prints at the terminal whose code was scanned or typed. If the printout would not be what the user chose,
 * only claims the terminal. The page then shows why, and the user can select "Print now".
 */
async function printOrWarn(context: PrintContext, code: string): Promise<Problem | null> {
  const printer = await readTerminalPrinter(code);
  if (printer.kind !== 'ok') return toProblem('claim', printer, context.configuration);
  if (listSelectionWarnings(printer.value).length === 0) return printSelectedFiles(context, code);
  const refused = toProblem('claim', await claimTerminal(code), context.configuration);
  show();
  return refused;
}

/**
 * Prints the selected files. If the user has not scanned a terminal's QR code yet, first asks for the code.
 */
async function printNow(context: PrintContext, dialog: PrintDialog): Promise<void> {
  showProblem('selection-problem', null);
  const claim = getCurrentClaim();
  if (!claim) return dialog.open();
  const button = byId<HTMLButtonElement>('print-now');
  button.disabled = true;
  showProblem('selection-problem', await printSelectedFiles(context, claim.claim));
  button.disabled = false;
}

function addEventListeners(context: PrintContext): void {
  const dialog = new PrintDialog(context.configuration.qrTokenPrefix, (code) => printOrWarn(context, code));
  printDialog = dialog;
  const picker = getInput('picker');
  picker.accept = getAcceptedTypes(context.configuration.formats).join();
  picker.disabled = false;
  picker.addEventListener('change', () => {
    addFiles(context, [...(picker.files ?? [])]);
    // Reset the picker, so that the same file can be selected again.
    picker.value = '';
  });
  byId('owner').addEventListener('change', () => {
    const member = readOwnerForm();
    if (!member) return;
    void recoverEarlierValues(context, member);
    setText(byId('owner-problem'), '');
    retryUploads('not-a-member', 'owner-missing');
  });
  byId('as-member').addEventListener('click', () => {
    isOwnerRequested = true;
    show();
    getInput('surname').focus();
  });
  byId('as-guest').addEventListener('click', () => {
    isOwnerRequested = false;
    byId<HTMLFormElement>('owner').reset();
    showProblem('owner-problem', null);
    show();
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
    addFiles(context, [...(event.dataTransfer?.files ?? [])]);
  });
  byId('print-now').addEventListener('click', () => void printNow(context, dialog));
  for (const event of ['hashchange', 'online'])
    window.addEventListener(event, () => void claimTerminalFromLink(context));
  window.addEventListener('online', () => retryUploads('outage', 'options-unconfirmed'));
  window.addEventListener('beforeunload', (event) => {
    if (isUploading() && !visit.hasEnded) event.preventDefault();
  });
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) flushOptions();
    else void refreshAllFiles();
  });
  // Safari can close a page without hiding it first.
  window.addEventListener('pagehide', flushOptions);
  window.addEventListener('online', flushOptions);
}

function flushOptions(): void {
  for (const { file } of cards) file.flushOptions();
}

async function refreshAllFiles(): Promise<void> {
  for (const { file } of cards) await file.refresh();
}

function addExistingFile(context: PrintContext, { pin, name }: { pin: string; name: string }): void {
  const file = FileUpload.fromExistingPin(context, { pin, name, expiresAt: null });
  addCard(file, true);
  void file.refresh();
}

function createPrinterPanel(context: PrintContext): PrinterPanel {
  return new PrinterPanel({
    ...context,
    promptForOwner: (reason) => {
      promptForOwner(reason);
      getInput('surname').focus();
    },
    addFile: (pin, name) => addExistingFile(context, { pin, name }),
    keepOnDevice: () => changeDevice(true),
  });
}

async function initialise(): Promise<void> {
  printConfiguration = await getUntilSuccessful<PrintConfiguration>(configurationUrl, retryDelayMs);
  const context = createPrintContext(printConfiguration);
  addEventListeners(context);
  void claimTerminalFromLink(context);
  pollWhileVisible(pollTerminal, printerPollMs);
  for (const file of loadSavedFiles(getApiTime())) addCard(FileUpload.fromExistingPin(context, file), false);
  printerPanel = createPrinterPanel(context);
  void printerPanel.refresh();
  show();
  // Add the files that another app shared with this page. If the browser blocks storage, there are none.
  addFiles(context, await takeShareTargetFiles(maxIdleMs).catch(() => []));
  if (location.hash === '#share-lost')
    setText(byId('page-problem'), L('The shared file could not be received. Choose it here instead.'));
  await refreshAllFiles();
}

/** Makes the page installable and registers the service worker that receives shared files. */
async function setUpInstallableApp(): Promise<void> {
  offerInstallWhenAvailable('actors.print.install-later', {
    show(install, later) {
      byId('install-now').onclick = install;
      byId('install-later').onclick = later;
      byId('install').hidden = false;
    },
    hide: () => (byId('install').hidden = true),
  });
  // Use a separate service worker. The main one (/sw.js) would download all of the reader page's files.
  await navigator.serviceWorker?.register('/print-worker.js', { scope: '/print' });
}

/** Sets the manifest, so that the app is installed under its localised name. */
function localiseApp(): void {
  const link = document.querySelector<HTMLLinkElement>('link[rel=manifest]') ?? create('link', '');
  link.rel = 'manifest';
  link.href = `/print.${getLanguage()}.webmanifest`;
  document.head.append(link);
}

function onLanguageChanged(): void {
  localiseApp();
  show();
}

await setUpLanguage(catalogs, onLanguageChanged);
byId('forget').addEventListener('click', () => void clearDetails());
byId('own-device').addEventListener('change', () => changeDevice(getInput('own-device').checked));
byId('owner').addEventListener('submit', (event) => event.preventDefault());
localiseApp();
show();
// Only log a failure. The page works without the service worker, but cannot receive shared files.
setUpInstallableApp().catch(console.warn);
void initialise();
