/**
 * Matches any letter or digit, even one that is not in the PIN_SYMBOLS setting. PINs issued before that
 * setting changed must still work.
 */
export const pinSymbolPattern = /^[a-z0-9]$/i;

/** The state of a PIN being entered by touch or keyboard. */
export class PinEntry {
  pin = '';

  constructor(
    readonly length: number,
    private readonly onChange: () => void,
    private readonly onComplete: (pin: string) => void,
  ) {}

  /** Processes a key and returns whether it was handled. */
  handleKey(key: string): boolean {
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
