import { looksLikeCertificate, parseCertificateText } from '../shared/certificate';

type Keystroke = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'altKey' | 'timeStamp'>;

interface Character {
  /** The character in the system's keyboard layout. */
  readonly typed: string;
  /** The character in the US layout. Most scanners emulate a US keyboard, which other layouts garble. */
  readonly asUs: string;
  readonly time: number;
  /** The value of the focused field before this character was typed. */
  readonly fieldBefore: string;
}

export interface WedgeScan {
  readonly text: string;
  /** The value of the focused field before the scanner typed into it. */
  readonly fieldBefore: string;
}

/** The longest pause within one code. It is generous, because wireless scanners and busy phones can stall. */
const maxPauseMs = 5_000;
const maxBurstGapMs = 50;
const minBurstLength = 6;
const minCertificateLength = 20;
const maxLength = 8_192;
const carriageReturn = 13;

/**
 * Detects input from a keyboard-wedge scanner, which types what it scans. Certificates are recognised by their
 * prefix, and other codes by the typing speed.
 */
export class WedgeDetector {
  private characters: Character[] = [];
  private altCode = 0;

  /** Processes a keystroke. Returns the scan when Enter or Tab completes one, otherwise null. */
  press({ key, code, shiftKey, altKey, timeStamp: time }: Keystroke, fieldBefore = ''): WedgeScan | null {
    const pauseMs = time - (this.characters.at(-1)?.time ?? time);
    if (pauseMs > maxPauseMs || this.characters.length >= maxLength) this.characters = [];
    let asUs = usCharacter(code, shiftKey);
    if (altKey && /^Numpad\d$/.test(code)) {
      // In "Alt mode", a scanner types each character as Alt plus its decimal code. Wait for another digit while
      // the code is below 13 (carriage return).
      this.altCode = this.altCode * 10 + Number(asUs);
      if (this.altCode < carriageReturn) return null;
      key = asUs = String.fromCharCode(this.altCode);
    }
    this.altCode = 0;
    if (['Enter', 'Tab', '\r'].includes(key) || code === 'Enter') return this.finish(time);
    // For dead keys and input methods, `key` is a name, so use the US-layout character. Convert to upper case,
    // because Caps Lock may be on.
    const typed = key.length === 1 ? key.toUpperCase().charAt(0) : asUs;
    if (typed) this.characters.push({ typed, asUs: asUs ?? typed, time, fieldBefore });
    return null;
  }

  /** Whether the buffer contains the start of a certificate. */
  get isScanning(): boolean {
    return this.candidates().length > 0;
  }

  private finish(time: number): WedgeScan | null {
    const candidates = this.candidates().filter(({ text }) => text.length >= minCertificateLength);
    const whole = candidates.find(({ text }) => parseCertificateText(text));
    const scan = whole ?? candidates[0] ?? this.burst(time);
    this.characters = [];
    return scan;
  }

  /**
   * Returns each part of the buffer that runs from a certificate prefix to the end, in both keyboard layouts. This
   * skips any prefix that the scanner adds and the remains of an interrupted scan.
   */
  private candidates(): WedgeScan[] {
    return (['typed', 'asUs'] as const).flatMap((reading) => {
      const all = this.characters.map((character) => character[reading]).join('');
      return this.characters
        .map(({ fieldBefore }, start) => ({ text: all.slice(start), fieldBefore }))
        .filter(({ text }) => looksLikeCertificate(text));
    });
  }

  /** Returns the trailing characters that arrived faster than a person can type. */
  private burst(end: number): WedgeScan | null {
    const all = this.characters;
    const pause = all.findLastIndex(({ time }, i) => (all[i + 1]?.time ?? end) - time > maxBurstGapMs);
    const burst = all.slice(pause + 1);
    if (burst.length < minBurstLength) return null;
    return { text: burst.map(({ typed }) => typed).join(''), fieldBefore: burst[0]!.fieldBefore };
  }
}

/** Captures keyboard-wedge scans anywhere on the page, and removes the typed text from the focused field. */
export function listenToWedge(onScan: (text: string) => void): void {
  const detector = new WedgeDetector();
  document.addEventListener(
    'keydown',
    (event) => {
      // Ignore shortcuts and repeats. Ctrl+Alt is let through, because that is how Windows reports AltGr.
      if (event.metaKey || (event.ctrlKey && !event.altKey) || event.repeat) return;
      const field = event.target instanceof HTMLInputElement ? event.target : null;
      const scan = detector.press(event, field?.value);
      if (!scan) {
        // During a scan, stop Space from pressing the focused button, and / and ' from opening Firefox's quick
        // find.
        const acts = event.code === 'Space' || [' ', '/', "'"].includes(event.key);
        if (acts && !field && detector.isScanning) event.preventDefault();
        return;
      }
      event.preventDefault();
      event.stopPropagation();
      if (field) field.value = scan.fieldBefore;
      onScan(scan.text);
    },
    { capture: true },
  );
}

const shiftedDigits = ')!@#$%^&*(';

const otherKeys: Readonly<Record<string, readonly [string, string]>> = {
  Minus: ['-', '_'],
  Equal: ['=', '+'],
  Period: ['.', '>'],
  Comma: [',', '<'],
  Slash: ['/', '?'],
  Semicolon: [';', ':'],
  Space: [' ', ' '],
  NumpadAdd: ['+', '+'],
  NumpadSubtract: ['-', '-'],
  NumpadMultiply: ['*', '*'],
  NumpadDivide: ['/', '/'],
  NumpadDecimal: ['.', '.'],
};

/** Returns the US-layout character of a physical key, or null for keys that certificates do not use. */
function usCharacter(code: string, shift: boolean): string | null {
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  if (letter) return letter;
  const digit = /^(?:Digit|Numpad)([0-9])$/.exec(code)?.[1];
  if (digit) return shift && code.startsWith('Digit') ? shiftedDigits.charAt(Number(digit)) : digit;
  return otherKeys[code]?.[shift ? 1 : 0] ?? null;
}
