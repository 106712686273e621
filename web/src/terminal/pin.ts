import type { PrintConfiguration } from '../printing/jobs';
import { button, byId, create, setText } from '../ui/dom';
import type { TerminalTexts, TextKey } from './texts';

const idleResetMs = 30_000;
/**
 * Matches any letter or digit. It is not limited to the PIN_SYMBOLS setting, because a PIN may have been
 * issued before that setting was changed.
 */
const pinSymbolPattern = /^[a-z0-9]$/i;
const allSymbols = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Runs a callback after a period without user input. */
export class IdleTimer {
  private timer = 0;

  constructor(
    private readonly afterMs: number,
    private readonly run: () => void,
  ) {}

  restart(): void {
    window.clearTimeout(this.timer);
    this.timer = window.setTimeout(this.run, this.afterMs);
  }
}

/** The state of a PIN being entered by touch or keyboard. */
export class PinEntry {
  pin = '';

  constructor(
    readonly length: number,
    private readonly onChange: () => void,
    private readonly onComplete: (pin: string) => void,
  ) {}

  /** Processes a key and returns whether it was handled. */
  press(key: string): boolean {
    if (key === 'Enter') this.submit();
    else if (key === 'Backspace') this.setPin(this.pin.slice(0, -1));
    else if (key === 'Escape') this.setPin('');
    else if (!pinSymbolPattern.test(key)) return false;
    else if (this.pin.length < this.length) this.setPin(this.pin + key.toUpperCase());
    return true;
  }

  submit(): void {
    if (this.pin.length === this.length) this.onComplete(this.pin);
  }

  private setPin(pin: string): void {
    this.pin = pin;
    this.onChange();
  }
}

/**
 * Returns the Latin letter or digit for a key press. If the layout produces another character, as Russian layouts
 * and AZERTY's top row do, uses the physical key instead.
 */
const getKey = ({ key, code }: KeyboardEvent): string =>
  pinSymbolPattern.test(key) ? key : (/^(?:Key|Digit|Numpad)(.)$/.exec(code)?.[1] ?? key);

/** Handles the on-screen keypad, keyboard input and the PIN status message. Resets after inactivity. */
export class PinView {
  private readonly entry: PinEntry;
  private readonly idle = new IdleTimer(idleResetMs, () => this.reset());
  private message: TextKey | null = null;

  constructor(
    private readonly configuration: PrintConfiguration,
    private readonly texts: TerminalTexts,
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
    setText(more, extraSymbols.slice(0, 4).join(' '));
    more.addEventListener('click', () => {
      this.showKeys(allSymbols);
      this.idle.restart();
    });
    byId('erase').addEventListener('click', () => this.press('Backspace'));
    byId('clear').addEventListener('click', () => this.press('Escape'));
    byId('print').addEventListener('click', () => this.entry.submit());
    document.addEventListener('keydown', (event) => {
      if (event.ctrlKey || event.altKey || event.metaKey) return;
      // Let Enter activate a focused button.
      if (event.key === 'Enter' && event.target instanceof HTMLButtonElement) return;
      if (!this.press(getKey(event))) return;
      event.preventDefault();
      // Remove the focus, so that the next Enter submits the PIN instead of pressing this button.
      if (event.target instanceof HTMLButtonElement) event.target.blur();
    });
    this.showPin();
  }

  showMessage(message: TextKey | null): void {
    this.message = message;
    this.render();
    this.idle.restart();
  }

  /** Clears the PIN and shows that it was accepted. */
  accept(): void {
    this.reset();
    this.showMessage('accepted');
  }

  /**
   * Clears the status message if it says "accepted". Any other message may be for the next user, so it stays.
   */
  clearAccepted(): void {
    if (this.message === 'accepted') this.showMessage(null);
  }

  render(): void {
    const messageElement = byId('pin-answer');
    messageElement.dataset['bad'] = String(!['asking', 'accepted', null].includes(this.message));
    setText(messageElement, this.message ? this.texts.text(this.message) : '');
  }

  private reset(): void {
    this.showKeys(this.configuration.pinSymbols);
    this.entry.press('Escape');
    this.message = null;
    this.render();
  }

  private press(key: string): boolean {
    const isHandled = this.entry.press(key);
    if (isHandled && key !== 'Enter') this.showMessage(null);
    return isHandled;
  }

  private showKeys(symbols: string): void {
    const keys = [...symbols].sort().map((key) => button('key', key, () => this.press(key)));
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
