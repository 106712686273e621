import type { PrintConfiguration } from '../printing/jobs';
import { ask, type Answer } from '../ui/ask';
import { byId, setText } from '../ui/dom';
import { problem, problemOf, problemOfCode, type Owner, type Problem } from './api';
import { isPrinterFromLink, rememberedPrinter, rememberPrinter } from './my-files';
import type { PrintTexts } from './texts';

interface PrinterMail {
  readonly to: string;
  /** The confirmed sender address. */
  readonly from: string | null;
  /** The address whose confirmation code is still valid. */
  readonly pending: string | null;
}

interface Printer {
  readonly name: string;
  readonly surname: string;
  readonly address: string;
  readonly mail: PrinterMail | null;
  readonly jobs: readonly { id: number; name: string; pin: string | null; problem: string | null }[];
}

/** What the panel needs of the page. */
export interface PrinterPage {
  readonly limits: PrintConfiguration;
  owner(): Owner | null;
  welcome(owner: Owner): void;
  askOwner(why: 'not-a-member' | 'printer-who'): void;
  /** A file that was printed or mailed. */
  add(pin: string, name: string): void;
}

const route = '/api/print/printers';
const askAgainMs = 4_000;
const maxFiles = 50;

/** The member's personal printer: its address for print dialogs, and the pins of what was sent to it. */
export class PrinterPanel {
  private secret = rememberedPrinter();
  private isFromLink = isPrinterFromLink();
  private printer: Printer | null = null;
  private problem: Problem | null = null;
  private mailProblem: Problem | null = null;
  private timer = 0;
  private readonly added = new Set<number>();

  constructor(
    private readonly page: PrinterPage,
    private readonly texts: PrintTexts,
  ) {
    const acts = { create: () => this.create(), notify: () => this.notify(), end: () => this.end() };
    for (const [name, act] of Object.entries(acts))
      byId(`printer-${name}`).addEventListener('click', () => void act());
    this.submitMailForm('mail-request', 'POST', 'mail/codes', 'address');
    this.submitMailForm('mail-confirm', 'PUT', 'mail', 'code');
    document.addEventListener('visibilitychange', () => void this.refresh());
    window.addEventListener('hashchange', () => void this.refresh());
    byId('printer').hidden = false;
  }

  /** Asks now, and again while the page is looked at. */
  async refresh(): Promise<void> {
    await this.followLink();
    const { secret } = this;
    if (secret === null || document.hidden) return this.show();
    const answer = await ask<Printer>(`${route}/${secret}`);
    if (secret !== this.secret) return;
    if (answer.kind === 'ok') this.accept(answer.value);
    else if (answer.kind === 'refused' && answer.status === 404) this.use(null, problem('printer-gone'));
    this.show();
    window.clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.refresh(), askAgainMs);
  }

  show(): void {
    const { printer, texts } = this;
    const say = (id: string, shown: Problem | null) =>
      setText(byId(id), shown ? texts.text(shown.key, shown.values) : '');
    say('printer-problem', this.problem);
    byId('printer-new').hidden = this.secret !== null;
    byId('printer-known').hidden = printer === null;
    const newest = printer?.jobs[0];
    const why = newest?.problem ? problemOfCode(newest.problem, this.page.limits) : null;
    setText(byId('printer-refused'), why ? `${newest?.name} — ${texts.text(why.key, why.values)}` : '');
    if (!printer) return;
    const { address, mail } = printer;
    const command = `lpadmin -p counter -E -v ${address} -m everywhere`;
    const lines = { address, linux: command, macos: command, windows: address.replace(/^ipp/, 'http') };
    for (const [name, line] of Object.entries(lines)) setText(byId(`printer-${name}`), line);
    say('printer-owner', problem('printer-owner', { surname: printer.surname }));
    const code = byId<HTMLImageElement>('printer-code');
    code.alt = texts.text('printer-code');
    if (!code.src.includes(this.secret ?? '')) code.src = `${route}/${this.secret}/qr.svg`;
    byId<HTMLAnchorElement>('printer-ios').href = `${route}/${this.secret}/printer.mobileconfig`;
    byId('printer-mail').hidden = mail === null;
    if (!mail) return;
    const { to, from, pending } = mail;
    const unbound = this.isFromLink ? 'mail-elsewhere' : 'mail-new';
    say('printer-mail-help', problem(from ? 'mail-known' : unbound, { to, from: from ?? '' }));
    say('mail-address-label', problem(from ? 'mail-other-address' : 'mail-address'));
    say('mail-code-label', problem('mail-code', { pending: pending ?? '' }));
    say('mail-problem', this.mailProblem);
    // A link may be a stranger's. Confirming an address there would hand over the member's emailed documents.
    byId('mail-request').hidden = this.isFromLink;
    byId('mail-confirm').hidden = this.isFromLink || pending === null;
    const write = byId<HTMLAnchorElement>('printer-write');
    write.hidden = from === null;
    write.href = `mailto:${to}`;
  }

  /** Makes a form send its one field to a route of the printer. */
  private submitMailForm(id: string, method: string, path: string, field: 'address' | 'code'): void {
    const input = byId<HTMLInputElement>(`mail-${field}`);
    let isSending = false;
    const send = async () => {
      isSending = true;
      const answer = await ask(`${route}/${this.secret}/${path}`, { method, body: { [field]: input.value } });
      isSending = false;
      this.mailProblem = this.problemOf(answer);
      if (answer.kind === 'ok') input.value = '';
      await this.refresh();
      if (answer.kind === 'ok' && field === 'address') byId('mail-code').focus();
    };
    byId(id).addEventListener('submit', (event) => {
      event.preventDefault();
      if (input.value.trim() === '') input.focus();
      else if (!isSending) void send();
    });
  }

  private accept(printer: Printer): void {
    this.printer = printer;
    for (const { id, pin, name } of printer.jobs.slice(0, maxFiles).reverse()) {
      if (pin !== null && !this.added.has(id)) this.page.add(pin, name);
      this.added.add(id);
    }
  }

  /** Whoever made a link reads all that is printed through it: the person is asked, by its owner's name. */
  private async followLink(): Promise<void> {
    const linked = /^#printer=(\w+)$/.exec(location.hash)?.[1];
    if (linked === undefined) return;
    history.replaceState(null, '', location.pathname);
    byId<HTMLDetailsElement>('printer').open = true;
    if (linked === this.secret) return;
    // A stranger can create a printer in the member's name, so a link never replaces the one on this device.
    if (await this.hasPrinter()) {
      this.problem = problem('printer-kept');
      return;
    }
    const answer = await ask<Printer>(`${route}/${linked}`);
    if (answer.kind !== 'ok') this.problem = this.problemOf(answer);
    else if (window.confirm(this.texts.text('printer-link', { surname: answer.value.surname })))
      this.use(linked, null, true);
  }

  private async hasPrinter(): Promise<boolean> {
    if (this.secret === null) return false;
    const answer = await ask(`${route}/${this.secret}`);
    return answer.kind !== 'refused' || answer.status !== 404;
  }

  private async create(): Promise<void> {
    const owner = this.page.owner();
    if (!owner) return this.page.askOwner('printer-who');
    const button = byId<HTMLButtonElement>('printer-create');
    button.disabled = true;
    const answer = await ask<{ secret: string }>(route, {
      body: { ...owner, language: this.texts.language },
    });
    button.disabled = false;
    if (answer.kind === 'refused' && answer.status === 403) return this.page.askOwner('not-a-member');
    if (answer.kind === 'ok') this.page.welcome(owner);
    this.use(answer.kind === 'ok' ? answer.value.secret : null, this.problemOf(answer));
    await this.refresh();
  }

  private async notify(): Promise<void> {
    const answer = await ask<{ token: string }>(`${route}/${this.secret}/tokens`, { method: 'POST' });
    if (answer.kind === 'ok') location.assign(`/notifications#token=${answer.value.token}`);
    this.problem = this.problemOf(answer);
    this.show();
  }

  private async end(): Promise<void> {
    if (!window.confirm(this.texts.text('printer-end-sure'))) return;
    const answer = await ask(`${route}/${this.secret}`, { method: 'DELETE' });
    if (answer.kind === 'ok') this.use(null);
    else this.problem = this.problemOf(answer);
    this.show();
  }

  private use(secret: string | null, why: Problem | null = null, isFromLink = false): void {
    this.isFromLink = isFromLink;
    [this.secret, this.printer] = [secret, null];
    this.mailProblem = null;
    const isStored = rememberPrinter(secret, isFromLink);
    this.problem = isStored || secret === null ? why : problem('printer-no-storage');
  }

  private problemOf(answer: Answer<unknown>): Problem | null {
    return problemOf('printer', answer, this.page.limits);
  }
}
