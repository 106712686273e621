import { L, N } from '../../../shared/i18n';
import type { PrintConfiguration } from '../../common/jobs';
import {
  describeBlock,
  describeDailyQuota,
  describeGuestQuota,
  describeQuota,
} from '../../common/quota-messages';
import { normaliseTypedCode } from '../../../shared/text/typed-code';
import { button, byId, create, setText } from '../../../shared/ui/dom';
import { IdleTimer } from './idle-timer';
import { PinEntry, pinSymbolPattern } from './pin-entry';

const idleResetMs = 30_000;
const allSymbols = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** The messages shown below the PIN. For a hub error, the key is its error code, such as `pin_unknown`. */
const messages = {
  asking: () => L('Please wait…'),
  accepted: () => L('Preparing your file…'),
  single_sided: () => L('This terminal prints single-sided only, which uses more sheets.'),
  file_too_long: () => L('This terminal prints single-sided only. Choose fewer pages or copies.'),
  pin_unknown: () => L('PIN not found. Check it or upload your file again.'),
  file_absent: () => L('This file has not been uploaded yet.'),
  sample_mismatch: () =>
    L('Nothing was printed. Sample files need the sample terminal, and other files need a real one.'),
  terminal_full: () => L('The print queue is full. Try again in a few minutes.'),
  file_queued: () => L('This file is already in the queue. You do not need to enter its PIN again.'),
  quota_exceeded: describeQuota,
  daily_quota: describeDailyQuota,
  blocked: describeBlock,
  guest_quota_exceeded: describeGuestQuota,
  guest_printing_off: () => L('Guest printing is switched off. Ask a member of staff.'),
  membership_ended: () => L('Your membership has ended. Ask a member of staff to renew it.'),
  too_many_misses: () => L('Too many wrong PINs. Try again in a few minutes.'),
  offline: () => L('No connection. Nothing was printed. Try again.'),
  unconfirmed: () => L('No answer. Your file may still print, so wait a moment before you try again.'),
  refused: () => L('This file cannot be printed right now.'),
};

const errorsOfValidPins = [
  'file_queued',
  'file_too_long',
  'quota_exceeded',
  'daily_quota',
  'blocked',
  'guest_quota_exceeded',
  'guest_printing_off',
  'membership_ended',
];

type PinMessage = keyof typeof messages;

const isPinMessage = (code: string): code is PinMessage => Object.hasOwn(messages, code);

/**
 * Lets users type a PIN on any keyboard layout. A Latin letter or digit is returned as it is. Other keys are
 * read as on a US keyboard: Russian "ф" gives "A", and AZERTY "é" gives "2".
 */
const getLatinKey = ({ key, code }: KeyboardEvent): string =>
  pinSymbolPattern.test(key) ? key : (/^(?:Key|Digit|Numpad)(.)$/.exec(code)?.[1] ?? key);

/** Handles the on-screen keypad, keyboard input and the PIN status message. Resets after inactivity. */
export class PinView {
  private readonly entry: PinEntry;
  private readonly idleTimer = new IdleTimer(idleResetMs, () => this.reset());
  private message: PinMessage | null = null;
  private sheetsLeft: number | null = null;
  private isSingleSided = false;
  private lockMinutes = 0;
  /** Counts the changes to the PIN. An answer is shown only for the PIN that is still on the screen. */
  pinRevision = 0;

  constructor(
    private readonly configuration: PrintConfiguration,
    submit: (pin: string) => void,
  ) {
    const { pinLength, pinSymbols } = configuration;
    const submitOnce = (pin: string) => {
      if (this.message !== 'asking') submit(pin);
    };
    this.entry = new PinEntry(pinLength, () => this.showPin(), submitOnce);
    this.showKeys(pinSymbols);
    const extraSymbols = [...allSymbols].filter((key) => !pinSymbols.includes(key));
    const more = byId('more-keys');
    more.hidden = extraSymbols.length === 0;
    more.addEventListener('click', () => {
      this.showKeys(allSymbols);
      this.idleTimer.restart();
    });
    byId('erase').addEventListener('click', () => this.handleKey('Backspace'));
    byId('clear').addEventListener('click', () => this.handleKey('Escape'));
    byId('print').addEventListener('click', () => this.entry.submit());
    document.addEventListener('keydown', (event) => {
      if (this.isLocked || event.ctrlKey || event.altKey || event.metaKey) return;
      // Let Enter activate a focused button.
      if (event.key === 'Enter' && event.target instanceof HTMLButtonElement) return;
      if (!this.handleKey(normaliseTypedCode(getLatinKey(event)))) return;
      event.preventDefault();
      // Remove the focus, so that the next Enter submits the PIN instead of pressing this button.
      if (event.target instanceof HTMLButtonElement) event.target.blur();
    });
    this.showPin();
  }

  get isLocked(): boolean {
    return this.lockMinutes > 0;
  }

  /** While the terminal refuses PINs, a notice that points to the QR code replaces the keypad. */
  setLockSeconds(seconds: number): void {
    const wasLocked = this.isLocked;
    this.lockMinutes = Math.ceil(seconds / 60);
    // The last PIN may be a right one that was refused. The next person must not find it.
    if (this.isLocked !== wasLocked) this.reset();
    this.render();
  }

  showMessage(message: PinMessage | null): void {
    this.message = message;
    this.render();
    this.idleTimer.restart();
  }

  /** Shows the message for an error code. An unknown code gets a general message. */
  showError(code: string, sheetsLeft: number | null): void {
    // These errors mean that the PIN is right. The next person must not be able to read or print it.
    if (errorsOfValidPins.includes(code)) this.reset();
    this.sheetsLeft = sheetsLeft;
    this.showMessage(isPinMessage(code) ? code : 'refused');
  }

  /** Clears the PIN and shows that it was accepted. */
  showAccepted(): void {
    this.reset();
    this.showMessage('accepted');
  }

  /**
   * Clears the message only if it awaits a job. Any other message may belong to the next user, who is already
   * entering a PIN.
   */
  clearMessageAboutJob(): void {
    if (this.message === 'unconfirmed') this.reset();
    if (this.message === 'accepted') this.showMessage(null);
  }

  /** A terminal that cannot print double-sided says so before a PIN is entered. */
  setSingleSided(isSingleSided: boolean): void {
    this.isSingleSided = isSingleSided;
    this.render();
  }

  render(): void {
    const messageElement = byId('pin-answer');
    messageElement.dataset['bad'] = String(!['asking', 'accepted', null].includes(this.message));
    const message = this.message ?? (this.isSingleSided ? 'single_sided' : null);
    setText(messageElement, message ? messages[message](this.sheetsLeft) : '');
    byId('pin-lock').hidden = !this.isLocked;
    setText(
      byId('pin-lock-time'),
      N(
        'Too many wrong PINs. The keypad is locked for {count} more minute.',
        'Too many wrong PINs. The keypad is locked for {count} more minutes.',
        this.lockMinutes,
      ),
    );
  }

  private reset(): void {
    this.showKeys(this.configuration.pinSymbols);
    this.entry.handleKey('Escape');
    this.message = null;
    this.render();
  }

  private handleKey(key: string): boolean {
    const isHandled = this.entry.handleKey(key);
    if (isHandled && key !== 'Enter') {
      this.pinRevision++;
      this.showMessage(null);
    }
    return isHandled;
  }

  private showKeys(symbols: string): void {
    const keys = [...symbols].sort().map((key) => button('key', key, () => this.handleKey(key)));
    byId('keys').replaceChildren(...keys);
  }

  private showPin(): void {
    const { pin, length } = this.entry;
    byId('pin').replaceChildren(
      ...Array.from({ length }, (_, i) => create('span', 'pin-cell', pin[i] ?? '')),
    );
    byId<HTMLButtonElement>('print').disabled = pin.length < length;
  }
}
