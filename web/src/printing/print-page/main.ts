import catalogs from 'virtual:catalogs/print';
import { sealSavedPrintVisitor } from '../../migrations/saved-visitor';
import { L } from '../../shared/i18n';
import { setUpLanguage } from '../../shared/i18n/page';
import { getApiTime, getUntilSuccessful, request, sleep } from '../../shared/network/http';
import { OutageNotice } from '../../shared/network/outage-notice';
import { pollWhileVisible } from '../../shared/network/polling';
import { byId, setText } from '../../shared/ui/dom';
import { maxIdleMs } from '../../shared/visit/idle-watch';
import { Visit } from '../../shared/visit/visit';
import { setOwnDevice } from '../../shared/visit/visitor-storage';
import { isJobInProgress, type PrintConfiguration } from '../common/jobs';
import { PrintApi, type FileOwner } from './api/print-api';
import type { Problem, ProblemKey } from './api/problem-messages';
import { createProblem, toProblem } from './api/problems';
import { parseQrTokenFromHash, PrintDialog } from './claim/print-dialog';
import { claimTerminal, getCurrentClaim, refreshClaimedPrinter, setClaim } from './claim/terminal-claim';
import { getPrinterOptions, readTerminalPrinter } from './claim/terminal-printer';
import { FileCard } from './files/file-card';
import { FileCards } from './files/file-cards';
import { setUpFilePicker } from './files/file-picker';
import { FileUpload } from './files/file-upload';
import type { PrintContext } from './print-context';
import { setUpInstallableApp, localiseApp } from './installable-app';
import { stopPrinterNotifications } from './personal-printer/printer-notifications';
import { PrinterPanel } from './personal-printer/printer-panel';
import {
  addSavedFile,
  loadSavedFiles,
  loadOwner,
  loadPrinterSecret,
  saveOwner,
  takeEarlierValues,
} from './storage/device-storage';
import { isGuestKeySaved } from './storage/guest-key';
import { takeShareTargetFiles } from './storage/share-target';
import { showClaim } from './views/claim-view';
import { showDeviceState } from './views/device-view';
import { showOwner } from './views/owner-view';
import { showProblem } from './views/problem-view';
import { showProgress } from './views/progress-view';
import { showSelectedFiles, listSelectionWarnings } from './views/selection-view';

const retryDelayMs = 5_000;
const configurationUrl = '/api/print/configuration';
const maxFilesPerJob = 10;
const printerPollMs = 5_000;
/** How long an outage may delay "Clear my details". */
const maxUnsubscribeMs = 3_000;

const fileCards = new FileCards();
const visit = new Visit({ hasVisitor, isBusy: () => fileCards.isUploading, onCheck: showDevice });
const sealing = sealSavedPrintVisitor();
/** The number of the sample member, who is never saved: later files on this device are real ones. */
const sampleNumber = /^#sample=(SAMPLE-\w+)$/.exec(location.hash)?.[1];
let owner = sampleNumber ? { surname: 'SAMPLE', number: sampleNumber } : loadOwner();
/** Whether the form for members is shown although guests may print. */
let isOwnerRequested = false;
let printConfiguration: PrintConfiguration | null = null;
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
  return hasTyped || owner !== null || fileCards.cards.length > 0 || printerPanel?.hasPrinter === true;
}

function showDevice(): void {
  showDeviceState(visit, hasVisitor());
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
  showClaim(show);
  showProgress(fileCards.cards);
  for (const card of fileCards.cards) card.show();
  showSelection();
}

function showOwnerAndLimits(): void {
  const isSample = owner !== null && owner.number === sampleNumber;
  showOwner({ configuration: printConfiguration, owner, isGuest: isGuest(), isSample });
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
  } else if (notice.outage !== null && !fileCards.cards.some(({ file }) => file.phase === 'ready')) {
    // The claim or the file whose poll failed is gone, so no other request would end the notice.
    await request(configurationUrl, { isPoll: true });
  }
}

function showSelection(): void {
  const files = fileCards.selectedFiles;
  // A file is unselected when its job appears.
  if (isPrintUnconfirmed && files.length === 0) {
    isPrintUnconfirmed = false;
    showProblem('selection-problem', null);
    printDialog?.close();
    setClaim(null);
    showClaim(show);
    showProgress(fileCards.cards);
  }
  showSelectedFiles(files, printConfiguration);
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
      fileCards.retryUploads('not-a-member', 'owner-missing');
    },
    isPageHidden: () => document.hidden,
    getOfferedOptions: () => {
      const printer = getCurrentClaim()?.printer;
      return printer ? getPrinterOptions(printer) : configuration.options;
    },
  };
}

function addCard(file: FileUpload, isNew: boolean): void {
  const card = new FileCard(file, () => fileCards.enqueueUpload(file));
  let { phase } = file;
  file.onChange = () => {
    if (file.phase === 'removed') fileCards.remove(card);
    if (file.problem?.key === 'not-a-member') promptForOwner('not-a-member');
    if (file.problem?.key === 'owner-missing' && isGuest()) promptForOwner('owner-missing');
    if (!isGuestKeySaved() || file.isPinUnsaved) byId('no-storage').hidden = false;
    card.show();
    showOwnerAndLimits();
    showProgress(fileCards.cards);
    showSelection();
    // Scroll to the card when the upload moves to its next step. On a small screen, the PIN or error would
    // otherwise be out of view.
    if ((owner || isGuest()) && file.phase !== phase) card.element.scrollIntoView({ block: 'nearest' });
    else if (file.problem?.key === 'not-a-member') byId('owner-problem').scrollIntoView({ block: 'nearest' });
    phase = file.phase;
  };
  fileCards.add(card, isNew);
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

function addFiles(context: PrintContext, files: readonly File[]): void {
  if (files.length === 0) return;
  for (const chosen of files) {
    const file = new FileUpload(context, chosen.name, chosen);
    addCard(file, true);
    fileCards.enqueueUpload(file);
  }
  if (!context.getOwner() && !isGuest()) {
    promptForOwner('owner-missing');
    (getInput('surname').value.trim() === '' ? getInput('surname') : getInput('number')).focus();
  }
  show();
}

async function printSelectedFiles(context: PrintContext, code: string): Promise<Problem | null> {
  const files = fileCards.selectedFiles;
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
  const warnings = listSelectionWarnings(printer.value, fileCards.selectedFiles, printConfiguration);
  if (warnings.length === 0) return printSelectedFiles(context, code);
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
  setUpFilePicker(context.configuration.formats, (files) => addFiles(context, files));
  byId('owner').addEventListener('change', () => {
    const member = readOwnerForm();
    if (!member) return;
    void recoverEarlierValues(context, member);
    setText(byId('owner-problem'), '');
    fileCards.retryUploads('not-a-member', 'owner-missing');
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
    fileCards.retryUploads('not-a-member', 'owner-missing');
  });
  byId('print-now').addEventListener('click', () => void printNow(context, dialog));
  for (const event of ['hashchange', 'online'])
    window.addEventListener(event, () => void claimTerminalFromLink(context));
  window.addEventListener('online', () => fileCards.retryUploads('outage', 'options-unconfirmed'));
  window.addEventListener('beforeunload', (event) => {
    if (fileCards.isUploading && !visit.hasEnded) event.preventDefault();
  });
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) fileCards.flushOptions();
    else void fileCards.refreshAll();
  });
  // Safari can close a page without hiding it first.
  window.addEventListener('pagehide', () => fileCards.flushOptions());
  window.addEventListener('online', () => fileCards.flushOptions());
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
  await fileCards.refreshAll();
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
