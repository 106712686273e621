import { preferredPrintLanguage, printLanguages, type PrintLanguage } from '../i18n/preference';
import type { PrintConfiguration } from '../printing/jobs';
import { ask, insist, pause } from '../ui/ask';
import { button, byId, create, setText } from '../ui/dom';
import { translatePage } from '../ui/page-texts';
import {
  codeOf,
  TerminalHub,
  type Connection,
  type JobFile,
  type KioskCommand,
  type KioskJob,
  type QrToken,
} from './hub';
import { forgetIdentity, identityOf, pair, saveIdentity, takeIdentity, type Identity } from './identity';
import { Idle, PinView } from './pin';
import { Paper, PrintFailure, printJob, Tray, type Outlet } from './printer';
import { PrinterWatch } from './printer-watch';
import { JobQueue, PrintedJobs } from './queue';
import { QrView, StatusView } from './screen';
import { TerminalTexts } from './texts';

const languageMs = 60_000;
const retryMs = 5_000;
const filePatienceMs = 300_000;
const rebootPatienceMs = 60_000;

const ownLanguage = preferredPrintLanguage();
const texts = new TerminalTexts(ownLanguage);
const status = new StatusView(texts);
const language = new Idle(languageMs, () => speak(ownLanguage));
let connection: Connection = 'connecting';
/** Why the printer stands, as far as anybody tells. */
let trouble: string | null = null;
let name = '';
let pin: PinView | undefined;

function speak(spoken: PrintLanguage): void {
  texts.language = spoken;
  render();
}

function render(): void {
  translatePage(texts);
  for (const choice of byId('languages').querySelectorAll('button')) {
    choice.setAttribute('aria-pressed', String(choice.lang === texts.language));
  }
  setText(byId('name'), name === '' ? texts.text('title') : name);
  setText(byId('scan-help'), texts.text('scan-help', { address: `${location.host}/print` }));
  const stands = connection === 'connected' ? trouble : null;
  const words =
    stands === null ? texts.text(connection) : texts.text('now.stopped', { reason: texts.reason(stands) });
  setText(byId('connection'), words);
  byId('connection').dataset['state'] = stands === null ? connection : 'stands';
  pin?.render();
  status.render();
}

function serve({ token, simulate, duplex }: Identity, configuration: PrintConfiguration): void {
  byId('service').hidden = false;
  byId('tray').hidden = !simulate;
  const qr = new QrView(configuration.qrTokenLength);
  const outlet: Outlet = simulate ? new Tray(byId('tray-sheets')) : new Paper(byId('paper'), duplex);
  const printer = new PrinterWatch((reason) => {
    trouble = reason;
    queue.printerSays(reason);
    render();
  });
  let isToReboot = false;
  // a page can neither restart its machine nor ask the printer, the launcher beside it can
  window.actorsMachine = (alerts, waiting = 0, newest = 0) => {
    if (alerts !== undefined) printer.update(alerts, waiting, newest);
    return isToReboot ? 'reboot' : '';
  };
  const queue = new JobQueue(
    {
      acknowledge: (id) => hub.acknowledge(id),
      obey: ({ command }) => {
        if (command !== 'reboot') return location.reload();
        isToReboot = true;
        setText(byId('connection'), texts.text('rebooting'));
        window.setTimeout(() => location.reload(), rebootPatienceMs);
      },
      print: async (job, onSheet) => {
        const before = printer.newest;
        await printJob(job, (file) => fetchFile(configuration.prefix, token, file), outlet, onSheet);
        if (!simulate) await printer.finished(before);
      },
      report: (report, job, waiting) => {
        hub.report(report);
        pin?.clearAccepted();
        status.show(report, job, waiting);
      },
      startAgain: async () => {
        await hub.reported();
        location.reload();
        // what waits comes again to the page that follows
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
  pin?.say('asking');
  try {
    await hub.print(typed);
    pin?.accept();
  } catch (error) {
    const code = codeOf(error).replace('files_unknown', 'pin_unknown');
    pin?.say(texts.has(code) ? code : 'refused');
  }
}

async function fetchFile(prefix: string, token: string, { filename }: JobFile): Promise<Uint8Array> {
  const read = async (response: Response) => new Uint8Array(await response.arrayBuffer());
  for (let attempt = 1; ; attempt++) {
    const url = `${prefix}/static/${encodeURIComponent(filename)}`;
    const answer = await ask(url, { token, read, patienceMs: filePatienceMs });
    if (answer.kind === 'ok') return answer.value;
    const isRefused = answer.kind === 'refused' && answer.status < 500 && answer.status !== 429;
    if (isRefused || attempt === 5) throw new PrintFailure('file-missing');
    await pause(attempt * 1_000);
  }
}

/** Has the staff confirm this kiosk; the address says what its printer is. */
async function becomeTerminal(hash: string): Promise<Identity> {
  byId('pairing').hidden = false;
  const confirmed = await pair((code) => {
    setText(byId('pairing-code'), code ?? '· · ·');
    const words = printLanguages.map((spoken) => {
      const key = code === null ? 'pair-offline' : 'pair';
      const text = new TerminalTexts(spoken).text(key, { address: `${location.host}/terminals` });
      const line = create('p', '', text);
      line.lang = spoken;
      return line;
    });
    byId('pairing-words').replaceChildren(...words);
  });
  const said = new URLSearchParams(hash.replace(/^#/, ''));
  for (const [key, value] of Object.entries(confirmed)) said.set(key, value);
  const identity = identityOf(said.toString(), null)!;
  saveIdentity(identity);
  byId('pairing').hidden = true;
  return identity;
}

async function run(): Promise<void> {
  render();
  const { hash } = location;
  const identity = takeIdentity() ?? (await becomeTerminal(hash));
  name = identity.name;
  render();
  serve(identity, await insist<PrintConfiguration>('/api/print/configuration', retryMs));
  // the staff may have renamed it
  const me = await ask<{ name?: string }>('/auth/me', { token: identity.token });
  name = (me.kind === 'ok' && me.value.name) || name;
  if (name !== identity.name) saveIdentity({ ...identity, name });
  render();
}

for (const spoken of printLanguages) {
  const choice = button('', spoken.toUpperCase(), () => speak(spoken));
  choice.lang = spoken;
  choice.title = new Intl.DisplayNames(spoken, { type: 'language' }).of(spoken)!;
  byId('languages').append(choice);
}
for (const touch of ['pointerdown', 'keydown']) document.addEventListener(touch, () => language.touched());
void run();
