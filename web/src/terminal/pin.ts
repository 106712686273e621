import type { PrintConfiguration } from '../printing/jobs';
import { button, byId, create, setText } from '../ui/dom';
import type { TerminalTexts, TextKey } from './texts';

const forgetMs = 30_000;
/** Not only PIN_SYMBOLS: a pin may have been issued before that setting changed. */
const symbol = /^[a-z0-9]$/i;
const allSymbols = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Does something when nobody has touched the page for a while. */
export class Idle {
  private timer = 0;

  constructor(
    private readonly afterMs: number,
    private readonly run: () => void,
  ) {}

  touched(): void {
    window.clearTimeout(this.timer);
    this.timer = window.setTimeout(this.run, this.afterMs);
  }
}

/** A pin as it is typed, by touch or by keys. */
export class PinEntry {
  pin = '';

  constructor(
    readonly length: number,
    private readonly onChange: () => void,
    private readonly onComplete: (pin: string) => void,
  ) {}

  /** Whether the key meant something here. */
  press(key: string): boolean {
    if (key === 'Enter') this.submit();
    else if (key === 'Backspace') this.become(this.pin.slice(0, -1));
    else if (key === 'Escape') this.become('');
    else if (!symbol.test(key)) return false;
    else if (this.pin.length < this.length) this.become(this.pin + key.toUpperCase());
    return true;
  }

  submit(): void {
    if (this.pin.length === this.length) this.onComplete(this.pin);
  }

  private become(pin: string): void {
    this.pin = pin;
    this.onChange();
  }
}

/** The physical key where the layout gives no Latin letter or digit: Russian letters, the top row of AZERTY. */
const keyOf = ({ key, code }: KeyboardEvent): string =>
  symbol.test(key) ? key : (/^(?:Key|Digit|Numpad)(.)$/.exec(code)?.[1] ?? key);

/** The keys on the screen, those of a keyboard, and what is said of a pin, which is forgotten when nobody goes on. */
export class PinView {
  private readonly entry: PinEntry;
  private readonly idle = new Idle(forgetMs, () => this.reset());
  private answer: TextKey | null = null;

  constructor(
    private readonly configuration: PrintConfiguration,
    private readonly texts: TerminalTexts,
    submit: (pin: string) => void,
  ) {
    const { pinLength, pinSymbols } = configuration;
    const submitOnce = (pin: string) => {
      if (this.answer !== 'asking') submit(pin);
    };
    this.entry = new PinEntry(pinLength, () => this.showPin(), submitOnce);
    this.showKeys(pinSymbols);
    const others = [...allSymbols].filter((key) => !pinSymbols.includes(key));
    const more = byId('more-keys');
    more.hidden = others.length === 0;
    setText(more, others.slice(0, 4).join(' '));
    more.addEventListener('click', () => {
      this.showKeys(allSymbols);
      this.idle.touched();
    });
    byId('erase').addEventListener('click', () => this.press('Backspace'));
    byId('clear').addEventListener('click', () => this.press('Escape'));
    byId('print').addEventListener('click', () => this.entry.submit());
    document.addEventListener('keydown', (event) => {
      if (event.ctrlKey || event.altKey || event.metaKey) return;
      // a focused button is pressed by its own Enter
      if (event.key === 'Enter' && event.target instanceof HTMLButtonElement) return;
      if (!this.press(keyOf(event))) return;
      event.preventDefault();
      // the Enter that follows is for the pin, not for the button that was touched last
      if (event.target instanceof HTMLButtonElement) event.target.blur();
    });
    this.showPin();
  }

  say(answer: TextKey | null): void {
    this.answer = answer;
    this.render();
    this.idle.touched();
  }

  /** The pin was taken. */
  accept(): void {
    this.reset();
    this.say('accepted');
  }

  /** A job's progress replaces that message, but not the answer to the next person's pin. */
  clearAccepted(): void {
    if (this.answer === 'accepted') this.say(null);
  }

  render(): void {
    const words = byId('pin-answer');
    words.dataset['bad'] = String(!['asking', 'accepted', null].includes(this.answer));
    setText(words, this.answer ? this.texts.text(this.answer) : '');
  }

  private reset(): void {
    this.showKeys(this.configuration.pinSymbols);
    this.entry.press('Escape');
    this.answer = null;
    this.render();
  }

  private press(key: string): boolean {
    const known = this.entry.press(key);
    if (known && key !== 'Enter') this.say(null);
    return known;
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
