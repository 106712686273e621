import { getLanguage, L } from '../../../shared/i18n';
import type { PrintConfiguration } from '../../common/jobs';
import { request, type ApiResult } from '../../../shared/network/http';
import { byId, setText } from '../../../shared/ui/dom';
import { isOwnDevice } from '../../../shared/visit/visitor-storage';
import { isPrinterFromLink, loadPrinterSecret, savePrinterSecret } from '../storage/device-storage';
import type { FileOwner } from '../api/print-api';
import { requestNotificationToken } from './printer-notifications';
import { describeProblem, type Problem } from '../api/problem-messages';
import { createProblem, createProblemFromCode, toProblem } from '../api/problems';

interface PrinterMail {
  /** The email address to which the member sends documents. */
  readonly to: string;
  /** The address that the member sends documents from, or null if they have not confirmed one. */
  readonly from: string | null;
  /**
   * An address that the member has entered but not confirmed yet. It becomes null when the confirmation code
   * sent to that address expires.
   */
  readonly pending: string | null;
}

interface PersonalPrinter {
  readonly name: string;
  readonly surname: string;
  readonly address: string;
  readonly mail: PrinterMail | null;
  /** Newest first. */
  readonly jobs: readonly PrinterJob[];
}

interface PrinterJob {
  readonly id: number;
  readonly name: string;
  readonly at: string;
  readonly pin: string | null;
  readonly problem: string | null;
}

/** Files that arrive this close together probably belong to one print job or email. */
const batchMs = 60_000;

/** What the personal printer panel needs from the print page. */
export interface PrintPageContext {
  readonly configuration: PrintConfiguration;
  getOwner(): FileOwner | null;
  isGuest(): boolean;
  onOwnerAccepted(owner: FileOwner): void;
  promptForOwner(reason: 'not-a-member' | 'printer-who'): void;
  /** Adds a file that was received by IPP or email. */
  addFile(pin: string, name: string): void;
  /** Records that the device is the visitor's own. */
  keepOnDevice(): void;
}

const printersRoute = '/api/print/printers';
const pollIntervalMs = 4_000;
const maxFiles = 50;

/** Shows the member's personal printer: its IPP address and the PINs of the documents sent to it. */
export class PrinterPanel {
  private secret = loadPrinterSecret();
  private isFromLink = isPrinterFromLink();
  private printer: PersonalPrinter | null = null;
  private problem: Problem | null = null;
  private mailProblem: Problem | null = null;
  private pollTimer = 0;
  private readonly addedJobIds = new Set<number>();

  constructor(private readonly page: PrintPageContext) {
    const actions = {
      create: () => this.createPrinter(),
      notify: () => this.openNotificationSettings(),
      end: () => this.deletePrinter(),
    };
    for (const [name, act] of Object.entries(actions))
      byId(`printer-${name}`).addEventListener('click', () => void act());
    this.setUpMailForm('mail-request', 'POST', 'mail/codes', 'address');
    this.setUpMailForm('mail-confirm', 'PUT', 'mail', 'code');
    document.addEventListener('visibilitychange', () => void this.refresh());
    window.addEventListener('hashchange', () => void this.refresh());
  }

  get hasPrinter(): boolean {
    return this.secret !== null;
  }

  /** Uses a printer that the member had in this browser before, unless there is another by now. */
  async recoverPrinter(secret: string, isFromLink: boolean): Promise<void> {
    if (this.secret !== null) return;
    this.setPrinter(secret, null, isFromLink);
    await this.refresh();
  }

  /** Fetches the printer's state and keeps polling while the page is visible. */
  async refresh(): Promise<void> {
    await this.importPrinterFromLink();
    const { secret } = this;
    if (secret === null || document.hidden) return this.show();
    const result = await request<PersonalPrinter>(`${printersRoute}/${secret}`, { isPoll: true });
    if (secret !== this.secret) return;
    if (result.kind === 'ok') this.applyPrinterState(result.value);
    else if (result.kind === 'refused' && result.code === 'printer_unknown')
      this.setPrinter(null, createProblem('printer-gone'));
    this.show();
    window.clearTimeout(this.pollTimer);
    this.pollTimer = window.setTimeout(() => void this.refresh(), pollIntervalMs);
  }

  show(): void {
    const { printer } = this;
    // Only a member can create a personal printer.
    byId('printer').hidden = this.page.isGuest() && this.secret === null && this.problem === null;
    setText(byId('printer-problem'), describeProblem(this.problem));
    byId('printer-new').hidden = this.secret !== null;
    byId('printer-known').hidden = printer === null;
    setText(byId('printer-refused'), this.describeRefusedFiles(printer?.jobs ?? []));
    if (!printer) return;
    const { address, mail } = printer;
    const command = `lpadmin -p counter -E -v ${address} -m everywhere`;
    const lines = { address, linux: command, macos: command, windows: address.replace(/^ipp/, 'http') };
    for (const [name, line] of Object.entries(lines)) setText(byId(`printer-${name}`), line);
    setText(
      byId('printer-owner'),
      L('Printer address for {surname}. Keep it private: anyone who has it can print in your name.', {
        surname: printer.surname,
      }),
    );
    const code = byId<HTMLImageElement>('printer-code');
    code.alt = L('QR code for your personal printer');
    if (!code.src.includes(this.secret ?? '')) code.src = `${printersRoute}/${this.secret}/qr.svg`;
    byId<HTMLAnchorElement>('printer-ios').href = `${printersRoute}/${this.secret}/printer.mobileconfig`;
    byId('printer-mail').hidden = mail === null;
    if (!mail) return;
    const { to, from, pending } = mail;
    setText(byId('printer-mail-help'), this.describeMail(mail));
    setText(byId('mail-address-label'), from ? L('Change email address') : L('Your email address'));
    setText(byId('mail-code-label'), L('Enter the code sent to {address}', { address: pending ?? '' }));
    setText(byId('mail-problem'), describeProblem(this.mailProblem));
    // Hide the email forms if the printer was opened from a link. The link may lead to a stranger's printer,
    // and the stranger would then receive the documents that the member sends by email.
    byId('mail-request').hidden = this.isFromLink;
    byId('mail-confirm').hidden = this.isFromLink || pending === null;
    const mailLink = byId<HTMLAnchorElement>('printer-write');
    mailLink.hidden = from === null;
    mailLink.href = `mailto:${to}`;
  }

  /** Explains the refused files among the latest ones, so that a later file does not hide them. */
  private describeRefusedFiles(jobs: readonly PrinterJob[]): string {
    const since = Date.parse(jobs[0]?.at ?? '') - batchMs;
    const lines: string[] = [];
    for (const { name, at, problem } of jobs) {
      if (!problem || Date.parse(at) < since) continue;
      lines.push(`${name} — ${describeProblem(createProblemFromCode(problem, this.page.configuration))}`);
    }
    return lines.join(' ');
  }

  private describeMail({ from, to }: PrinterMail): string {
    if (from) return L('To print by email, send your files from {from} to {to}.', { from, to });
    if (this.isFromLink) return L('Set up printing by email on the device where you created this printer.');
    return L('To print by email, confirm the address you will send files from.');
  }

  /**
   * Sets up a form with one field, so that submitting it sends the field to the API.
   * @param path The route below the printer's URL, such as `mail/codes`.
   */
  private setUpMailForm(id: string, method: string, path: string, field: 'address' | 'code'): void {
    const input = byId<HTMLInputElement>(`mail-${field}`);
    let isSending = false;
    const send = async () => {
      isSending = true;
      const result = await request(`${printersRoute}/${this.secret}/${path}`, {
        method,
        body: { [field]: input.value },
      });
      isSending = false;
      this.mailProblem = this.toProblem(result);
      if (result.kind === 'ok') input.value = '';
      await this.refresh();
      if (result.kind === 'ok' && field === 'address') byId('mail-code').focus();
    };
    byId(id).addEventListener('submit', (event) => {
      event.preventDefault();
      if (input.value.trim() === '') input.focus();
      else if (!isSending) void send();
    });
  }

  private applyPrinterState(printer: PersonalPrinter): void {
    this.printer = printer;
    for (const { id, pin, name } of printer.jobs.slice(0, maxFiles).reverse()) {
      if (pin !== null && !this.addedJobIds.has(id)) this.page.addFile(pin, name);
      this.addedJobIds.add(id);
    }
  }

  /**
   * If the URL ends in `#printer=…`, saves that personal printer on this device. It first shows the owner's
   * surname and asks the user to confirm. The printer's owner can read everything sent to it.
   */
  private async importPrinterFromLink(): Promise<void> {
    const linked = /^#printer=(\w+)$/.exec(location.hash)?.[1];
    if (linked === undefined) return;
    history.replaceState(null, '', location.pathname);
    byId<HTMLDetailsElement>('printer').open = true;
    if (linked === this.secret) return;
    // Never let a link replace the printer saved on this device. A stranger can create a printer in the
    // member's name, send the link, and then read the member's documents.
    if (await this.hasWorkingPrinter()) {
      this.problem = createProblem('printer-kept');
      return;
    }
    const result = await request<PersonalPrinter>(`${printersRoute}/${linked}`);
    if (result.kind !== 'ok') this.problem = toProblem('claim', result, this.page.configuration);
    else if (
      window.confirm(
        L(
          'Use the printer for {surname} on this device? Only continue if you created it yourself. The person who created it can see everything you print.',
          { surname: result.value.surname },
        ),
      )
    )
      this.setPrinter(linked, null, true);
  }

  private async hasWorkingPrinter(): Promise<boolean> {
    if (this.secret === null) return false;
    const result = await request(`${printersRoute}/${this.secret}`);
    return result.kind !== 'refused' || result.code !== 'printer_unknown';
  }

  private async createPrinter(): Promise<void> {
    const owner = this.page.getOwner();
    if (!owner) return this.page.promptForOwner('printer-who');
    const button = byId<HTMLButtonElement>('printer-create');
    button.disabled = true;
    const result = await request<{ secret: string }>(printersRoute, {
      body: { ...owner, language: getLanguage() },
    });
    button.disabled = false;
    if (result.kind === 'refused' && result.status === 403 && result.code !== 'membership_ended')
      return this.page.promptForOwner('not-a-member');
    if (result.kind === 'ok') this.page.onOwnerAccepted(owner);
    this.setPrinter(result.kind === 'ok' ? result.value.secret : null, this.toProblem(result));
    await this.refresh();
  }

  /** Requests a token for this printer's push notifications and opens the notifications page with it. */
  private async openNotificationSettings(): Promise<void> {
    if (this.secret === null) return;
    const result = await requestNotificationToken(this.secret);
    if (result.kind === 'ok') location.assign(`/notifications#token=${result.value.token}`);
    this.problem = this.toProblem(result);
    this.show();
  }

  /** Deletes the personal printer after the user confirms. */
  private async deletePrinter(): Promise<void> {
    if (
      !window.confirm(
        L(
          'Delete your printer? It will stop working on all your devices. Write down any PINs you need first.',
        ),
      )
    )
      return;
    const result = await request(`${printersRoute}/${this.secret}`, { method: 'DELETE' });
    if (result.kind === 'ok') this.setPrinter(null);
    else this.problem = this.toProblem(result);
    this.show();
  }

  private setPrinter(secret: string | null, reason: Problem | null = null, isFromLink = false): void {
    if (secret !== null) this.offerToKeepPrinter();
    this.isFromLink = isFromLink;
    this.secret = secret;
    this.printer = null;
    this.mailProblem = null;
    const isStored = savePrinterSecret(secret, isFromLink);
    this.problem = isStored || secret === null ? reason : createProblem('printer-no-storage');
  }

  /** A member cannot sign in to a printer again, so one that the page forgets shows its PINs nowhere. */
  private offerToKeepPrinter(): void {
    const question = L(
      'Is this your own device? Select OK to keep your printer on it. Otherwise, this page will forget the printer, and no longer show its PINs.',
    );
    if (!isOwnDevice() && window.confirm(question)) this.page.keepOnDevice();
  }

  private toProblem(result: ApiResult<unknown>): Problem | null {
    return toProblem('printer', result, this.page.configuration);
  }
}
