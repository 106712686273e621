import catalogs from 'virtual:catalogs/terminal';
import { getLanguage, L } from '../../shared/i18n';
import { isRightToLeft } from '../../shared/i18n/bidi';
import { getOfferedLanguages, preloadCatalogs, setLanguage, setUpLanguage } from '../../shared/i18n/page';
import type { PrintConfiguration } from '../common/jobs';
import { canOpenPdfs } from '../common/pdf';
import { isBlocked, isDailyLimit, parseSheetsLeft } from '../common/quota-messages';
import { request, getUntilSuccessful } from '../../shared/network/http';
import { button, byId, setPageTitle, setText } from '../../shared/ui/dom';
import { OutageNotice } from '../../shared/network/outage-notice';
import { pollWhileVisible } from '../../shared/network/polling';
import { CatalogRecovery } from './catalog-recovery';
import { downloadFile } from './jobs/download';
import { IdleTimer } from './views/idle-timer';
import { JobJournal } from './jobs/job-journal';
import { JobQueue } from './jobs/job-queue';
import { PinView } from './views/pin-view';
import { printJob } from './jobs/print-job';
import { PrintedJobs } from './jobs/printed-jobs';
import { QrView } from './views/qr-view';
import {
  describeConnection,
  describeOldBrowser,
  describeOldLauncher,
  describeStoppedPrinter,
  describeTerminalOutage,
} from './views/status-messages';
import { StatusView } from './views/status-view';
import { getErrorCode, TerminalHub, type ConnectionState, type JobFile } from './terminal-hub';
import {
  forgetIdentity,
  isSampleToken,
  parseIdentity,
  pairTerminal,
  saveIdentity,
  resolveIdentity,
  type TerminalIdentity,
} from './terminal-identity';
import { oldLauncherFault, TerminalPrinter } from './printers/terminal-printer';

const languageResetMs = 60_000;
const retryDelayMs = 5_000;
const pollIntervalMs = 10_000;
/** It reads from the database, so the terminal also polls it to learn of an outage. */
const configurationUrl = '/api/print/configuration';
const rebootTimeoutMs = 60_000;

const statusView = new StatusView();
const notice = new OutageNotice(render);
let connectionState: ConnectionState = 'connecting';
/** Why the printer has stopped, or null if no fault is reported. */
let printerFault: string | null = null;
let isRestarting = false;
let terminalName = '';
let pinView: PinView | undefined;
/**
 * The code that staff enter to register this terminal.
 * - undefined: the page has not received an answer yet.
 * - null: the request for a code failed.
 */
let pairingCode: string | null | undefined;
/**
 * Returns true if the terminal is idle: no job or command is running and no reboot is pending.
 * `startTerminal` replaces this placeholder.
 */
let isIdle = (): boolean => false;
const catalogRecovery = new CatalogRecovery(() => connectionState === 'connected' && isIdle());

/** Switches the language without saving it, because the terminal is shared. */
function switchLanguage(code: string): void {
  void setLanguage(code, { save: false });
}

/**
 * Adds a large button for each language. After a minute without input, the default language is restored for
 * the next user.
 */
function setUpLanguageButtons(): void {
  for (const language of getOfferedLanguages()) {
    // A reader of Arabic may not know Latin letters.
    const label = isRightToLeft(language.code) ? language.name : language.code.toUpperCase();
    const choice = button('', label, () => switchLanguage(language.code));
    choice.lang = language.code;
    choice.title = language.name;
    byId('languages').append(choice);
  }
  const defaultLanguage = getLanguage();
  const resetTimer = new IdleTimer(languageResetMs, () => switchLanguage(defaultLanguage));
  for (const event of ['pointerdown', 'keydown']) {
    document.addEventListener(event, () => {
      resetTimer.restart();
      catalogRecovery.postpone();
    });
  }
}

/** Downloads all catalogs. If one fails, its language button stays disabled until the page reloads. */
async function loadAllLanguages(): Promise<void> {
  const missingLanguages = await preloadCatalogs();
  for (const choice of byId('languages').querySelectorAll('button')) {
    choice.disabled = missingLanguages.includes(choice.lang);
  }
  catalogRecovery.start(missingLanguages);
}

function render(): void {
  for (const choice of byId('languages').querySelectorAll('button')) {
    choice.setAttribute('aria-pressed', String(choice.lang === getLanguage()));
  }
  const name = terminalName === '' ? L('Print terminal') : terminalName;
  setText(byId('name'), name);
  setPageTitle(name);
  const address = `${location.host}/print`;
  setText(
    byId('scan-help'),
    L('No camera? Upload your file at {address} and enter the terminal code there.', { address }),
  );
  // Not a link: the browser has no Back button, and a terminal that leaves this page stops printing.
  setText(byId('legal'), L('Privacy and legal information: {address}', { address }));
  renderConnection();
  pinView?.render();
  statusView.render();
  renderPairing();
}

function renderConnection(): void {
  const { outage } = notice;
  let state: string = connectionState;
  let message = describeConnection(connectionState);
  if (!canOpenPdfs) {
    state = 'old-browser';
    message = describeOldBrowser();
  } else if (printerFault === oldLauncherFault) {
    state = 'old-launcher';
    message = describeOldLauncher();
  } else if (outage !== null) {
    state = 'outage';
    message = describeTerminalOutage(outage);
  } else if (connectionState === 'connected' && printerFault !== null) {
    state = 'stands';
    message = describeStoppedPrinter(printerFault);
  } else if (connectionState === 'connected' && pinView?.isLocked) {
    message = L('Ready for printing by QR code');
  }
  // Once a restart is under way, the line says so until the page is gone.
  if (isRestarting) message = L('Restarting…');
  setText(byId('connection'), message);
  byId('connection').dataset['state'] = state;
}

function renderPairing(): void {
  if (pairingCode === undefined) return;
  setText(byId('pairing-code'), pairingCode ?? '· · ·');
  const address = `${location.host}/terminals`;
  const instructions =
    pairingCode === null
      ? L('Cannot connect to the print service. Retrying…')
      : L('Staff: go to {address}, select “Add print terminal” and enter this pairing code.', { address });
  setText(byId('pairing-words'), instructions);
}

function startTerminal(identity: TerminalIdentity, configuration: PrintConfiguration): void {
  const { token } = identity;
  byId('service').hidden = false;
  byId('tray').hidden = !isSampleToken(token);
  const qr = new QrView(configuration.qrTokenLength);
  const printer = new TerminalPrinter(identity, (report) => {
    hub.reportPrinter(report);
    pinView?.setSingleSided(report.abilities?.twoSided === false);
    if (report.problem === printerFault) return;
    printerFault = report.problem;
    queue.setPrinterFault(printerFault);
    render();
  });
  const queue = new JobQueue(
    {
      canPrint: () => printer.canPrint(),
      acknowledge: (id) => hub.acknowledge(id),
      execute: ({ command }) => {
        if (command !== 'reboot') return location.reload();
        printer.isRebootRequested = true;
        isRestarting = true;
        render();
        window.setTimeout(() => location.reload(), rebootTimeoutMs);
      },
      print: (job, observer) => {
        const download = ({ filename }: JobFile) => {
          const url = `${configuration.prefix}/static/${encodeURIComponent(filename)}`;
          return downloadFile(url, token, job.isBadge === true, observer.cancellation);
        };
        return printJob(job, download, printer, observer);
      },
      followInterrupted: (jobId, onSheets) => printer.followInterrupted(jobId, onSheets),
      report: (report) => {
        hub.reportProgress(report);
        catalogRecovery.postpone();
      },
      waitUntilReportsSent: () => hub.waitUntilReportsSent(),
      show: (status) => {
        pinView?.clearMessageAboutJob();
        statusView.show(status);
      },
      restart: async () => {
        await hub.waitUntilReportsSent();
        location.reload();
        // Never resolve, so that no other job starts before the page reloads. The API sends the waiting jobs
        // again.
        await new Promise(() => {});
      },
    },
    new PrintedJobs(),
    new JobJournal(),
  );
  const hub: TerminalHub = new TerminalHub(
    token,
    {
      Token: (code) => qr.show(code),
      Job: (job) => queue.add(job),
      Command: (command) => queue.add(command),
      Cancelled: (id) => queue.cancel(id),
      Alive: () => true,
    },
    (now) => {
      connectionState = now;
      if (now === 'connected') {
        queue.reportAgain();
      } else {
        qr.hide();
        queue.clear();
        // There is no QR code to point to.
        pinView?.setLockSeconds(0);
      }
      render();
      // The poll finds out whose fault it is, or that the fault is over.
      void poll();
      void refreshPinLock(hub);
    },
    () => {
      if (isSampleToken(token)) return location.replace('/');
      forgetIdentity();
      location.reload();
    },
  );
  const view = new PinView(configuration, (typed) => void printByPin(hub, view, typed));
  pinView = view;
  pollWhileVisible(poll, pollIntervalMs);
  pollWhileVisible(() => refreshPinLock(hub), pollIntervalMs);
  isIdle = () => queue.isIdle && !printer.isRebootRequested;
  printer.start();
}

const poll = (): Promise<unknown> => request(configurationUrl, { isPoll: true });

/** Wrong PINs at other terminals can begin a lock, and staff can end one, so the page keeps asking. */
async function refreshPinLock(hub: TerminalHub): Promise<void> {
  const seconds = await hub.getPinLockSeconds();
  if (seconds === null) return;
  pinView?.setLockSeconds(seconds);
  renderConnection();
}

async function printByPin(hub: TerminalHub, view: PinView, typed: string): Promise<void> {
  if (!hub.isConnected) return view.showMessage('offline');
  const { pinRevision } = view;
  view.showMessage('asking');
  try {
    const job = await hub.printByPin(typed);
    if (view.pinRevision !== pinRevision) return;
    view.showAccepted();
    if (job.isSingleSidedInstead) view.showMessage('single_sided');
  } catch (error) {
    const code = getPinErrorCode(error);
    if (view.pinRevision === pinRevision) view.showError(code, parseSheetsLeft(String(error)));
    if (code === 'unconfirmed') await poll();
    if (code === 'pin_unknown' || code === 'too_many_misses') await refreshPinLock(hub);
  }
}

function getPinErrorCode(error: unknown): string {
  // The request may have been carried out before the connection or Actors failed.
  if (['offline', 'unavailable', 'internal'].includes(getErrorCode(error))) return 'unconfirmed';
  if (isBlocked(String(error))) return 'blocked';
  if (isDailyLimit(String(error))) return 'daily_quota';
  return getErrorCode(error).replace('files_unknown', 'pin_unknown');
}

/**
 * Shows a pairing code and waits until staff confirm it. Then saves the new token, along with the printer
 * settings in `hash`, such as `#duplex`.
 */
async function runPairing(hash: string): Promise<TerminalIdentity> {
  byId('pairing').hidden = false;
  const confirmed = await pairTerminal((code) => {
    pairingCode = code;
    renderPairing();
  });
  const parameters = new URLSearchParams(hash.replace(/^#/, ''));
  for (const [key, value] of Object.entries(confirmed)) parameters.set(key, value);
  const identity = parseIdentity(parameters.toString(), null)!;
  saveIdentity(identity);
  byId('pairing').hidden = true;
  return identity;
}

async function run(): Promise<void> {
  render();
  const { hash } = location;
  // This also takes the token out of the address bar, so it comes before the check of the browser.
  const knownIdentity = resolveIdentity();
  // Every job is opened with pdf.js, even for CUPS. A terminal that never connects is sent no job.
  if (!canOpenPdfs) return;
  const identity = knownIdentity ?? (await runPairing(hash));
  terminalName = identity.name;
  render();
  startTerminal(identity, await getUntilSuccessful<PrintConfiguration>(configurationUrl, retryDelayMs));
  // Staff may have renamed the terminal.
  const me = await request<{ name?: string }>('/auth/me', { token: identity.token });
  terminalName = (me.kind === 'ok' && me.value.name) || terminalName;
  if (terminalName !== identity.name) saveIdentity({ ...identity, name: terminalName });
  render();
}

await setUpLanguage(catalogs, render);
setUpLanguageButtons();
void loadAllLanguages();
void run();
