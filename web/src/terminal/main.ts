import { getPreferredPrintLanguage, printLanguages, type PrintLanguage } from '../i18n/preference';
import type { PrintConfiguration } from '../printing/jobs';
import { request, retryUntilOk, pause } from '../ui/ask';
import { button, byId, create, setText } from '../ui/dom';
import { translatePage } from '../ui/page-texts';
import {
  getErrorCode,
  TerminalHub,
  type ConnectionState,
  type JobFile,
  type KioskCommand,
  type KioskJob,
  type QrToken,
} from './hub';
import {
  forgetIdentity,
  parseIdentity,
  pair,
  saveIdentity,
  takeIdentity,
  type TerminalIdentity,
} from './identity';
import { IdleTimer, PinView } from './pin';
import { BrowserPrinter, PrintFailure, printJob, SimulatedPrinter, type PrintTarget } from './printer';
import { PrinterMonitor } from './printer-watch';
import { JobQueue, PrintedJobs } from './queue';
import { QrView, StatusView } from './screen';
import { TerminalTexts } from './texts';

const languageResetMs = 60_000;
const retryMs = 5_000;
const maxDownloadAttempts = 5;
const downloadTimeoutMs = 300_000;
const rebootTimeoutMs = 60_000;

const defaultLanguage = getPreferredPrintLanguage();
const texts = new TerminalTexts(defaultLanguage);
const status = new StatusView(texts);
const languageResetTimer = new IdleTimer(languageResetMs, () => setLanguage(defaultLanguage));
let connection: ConnectionState = 'connecting';
/** Why the printer has stopped, or null if no fault is reported. */
let printerFault: string | null = null;
let name = '';
let pin: PinView | undefined;

function setLanguage(lang: PrintLanguage): void {
  texts.language = lang;
  render();
}

function render(): void {
  translatePage(texts);
  for (const choice of byId('languages').querySelectorAll('button')) {
    choice.setAttribute('aria-pressed', String(choice.lang === texts.language));
  }
  setText(byId('name'), name === '' ? texts.text('title') : name);
  setText(byId('scan-help'), texts.text('scan-help', { address: `${location.host}/print` }));
  const stopReason = connection === 'connected' ? printerFault : null;
  const words =
    stopReason === null
      ? texts.text(connection)
      : texts.text('now.stopped', { reason: texts.describeFault(stopReason) });
  setText(byId('connection'), words);
  byId('connection').dataset['state'] = stopReason === null ? connection : 'stands';
  pin?.render();
  status.render();
}

function startTerminal(
  { token, simulate, duplex }: TerminalIdentity,
  configuration: PrintConfiguration,
): void {
  byId('service').hidden = false;
  byId('tray').hidden = !simulate;
  const qr = new QrView(configuration.qrTokenLength);
  const printTarget: PrintTarget = simulate
    ? new SimulatedPrinter(byId('tray-sheets'))
    : new BrowserPrinter(byId('paper'), duplex);
  const printer = new PrinterMonitor((reason) => {
    printerFault = reason;
    queue.setPrinterFault(reason);
    render();
  });
  let isRebootRequested = false;
  // The launcher script in deploy/kiosk calls this to report the printer's status and check for a reboot request. A
  // web page can neither query the printer nor reboot the machine.
  window.actorsMachine = (alerts, waiting = 0, newest = 0) => {
    if (alerts !== undefined) printer.update(alerts, waiting, newest);
    return isRebootRequested ? 'reboot' : '';
  };
  const queue = new JobQueue(
    {
      acknowledge: (id) => hub.acknowledge(id),
      execute: ({ command }) => {
        if (command !== 'reboot') return location.reload();
        isRebootRequested = true;
        setText(byId('connection'), texts.text('rebooting'));
        window.setTimeout(() => location.reload(), rebootTimeoutMs);
      },
      print: async (job, onSheet) => {
        const before = printer.newestJobNumber;
        await printJob(job, (file) => fetchFile(configuration.prefix, token, file), printTarget, onSheet);
        if (!simulate) await printer.waitUntilPrinted(before);
      },
      report: (report, job, waiting) => {
        hub.report(report);
        pin?.clearAccepted();
        status.show(report, job, waiting);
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
  );
  const hub: TerminalHub = new TerminalHub(
    token,
    {
      Token: (code: QrToken) => qr.show(code),
      Job: (job: KioskJob) => queue.add(job),
      Command: (command: KioskCommand) => queue.add(command),
      Cancelled: (id: string) => queue.cancel(id),
      Alive: () => true,
    },
    (now) => {
      connection = now;
      if (now !== 'connected') {
        qr.hide();
        queue.clear();
      }
      render();
    },
    () => {
      forgetIdentity();
      location.reload();
    },
  );
  pin = new PinView(configuration, texts, (typed) => void printByPin(hub, typed));
}

async function printByPin(hub: TerminalHub, typed: string): Promise<void> {
  pin?.showMessage('asking');
  try {
    await hub.print(typed);
    pin?.accept();
  } catch (error) {
    const code = getErrorCode(error).replace('files_unknown', 'pin_unknown');
    pin?.showMessage(texts.has(code) ? code : 'refused');
  }
}

async function fetchFile(prefix: string, token: string, { filename }: JobFile): Promise<Uint8Array> {
  const read = async (response: Response) => new Uint8Array(await response.arrayBuffer());
  for (let attempt = 1; ; attempt++) {
    const url = `${prefix}/static/${encodeURIComponent(filename)}`;
    const result = await request(url, { token, read, timeoutMs: downloadTimeoutMs });
    if (result.kind === 'ok') return result.value;
    const isRefused = result.kind === 'refused' && result.status < 500 && result.status !== 429;
    if (isRefused || attempt === maxDownloadAttempts) throw new PrintFailure('file-missing');
    await pause(attempt * 1_000);
  }
}

/** Pairs this terminal. The printer settings come from the URL fragment. */
async function pairTerminal(hash: string): Promise<TerminalIdentity> {
  byId('pairing').hidden = false;
  const confirmed = await pair((code) => {
    setText(byId('pairing-code'), code ?? '· · ·');
    const words = printLanguages.map((lang) => {
      const key = code === null ? 'pair-offline' : 'pair';
      const text = new TerminalTexts(lang).text(key, { address: `${location.host}/terminals` });
      const line = create('p', '', text);
      line.lang = lang;
      return line;
    });
    byId('pairing-words').replaceChildren(...words);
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
  const identity = takeIdentity() ?? (await pairTerminal(hash));
  name = identity.name;
  render();
  startTerminal(identity, await retryUntilOk<PrintConfiguration>('/api/print/configuration', retryMs));
  // Staff may have renamed the terminal.
  const me = await request<{ name?: string }>('/auth/me', { token: identity.token });
  name = (me.kind === 'ok' && me.value.name) || name;
  if (name !== identity.name) saveIdentity({ ...identity, name });
  render();
}

for (const lang of printLanguages) {
  const choice = button('', lang.toUpperCase(), () => setLanguage(lang));
  choice.lang = lang;
  choice.title = new Intl.DisplayNames(lang, { type: 'language' }).of(lang)!;
  byId('languages').append(choice);
}
for (const touch of ['pointerdown', 'keydown'])
  document.addEventListener(touch, () => languageResetTimer.restart());
void run();
