import { looksLikeCertificate, parseCertificateText } from '../shared/certificate';

type Keystroke = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'altKey' | 'timeStamp'>;

interface TypedCharacter {
  /** The character that the key produces in the device's keyboard layout. */
  readonly typed: string;
  /** The character that the key produces on a US keyboard, which is the layout that most scanners assume. */
  readonly usLayout: string;
  readonly time: number;
  /** The value of the focused field before this character was typed. */
  readonly previousFieldValue: string;
}

/** A code typed by a barcode scanner that acts as a keyboard. */
export interface KeyboardScan {
  readonly text: string;
  /** The value of the focused field before the scanner typed into it. */
  readonly previousFieldValue: string;
}

/**
 * The longest pause allowed between two characters of one code. It is generous, because wireless scanners and
 * busy phones can stall.
 */
const maxPauseMs = 5_000;
/** Keystrokes that are at most this far apart are assumed to come from a scanner, not a person. */
const maxFastTypingGapMs = 50;
const minFastTypedLength = 6;
const minCertificateLength = 20;
const maxScanLength = 8_192;
const carriageReturn = 13;

/**
 * Detects input from a barcode scanner that acts as a keyboard. Certificates are recognised by their `AC1:`
 * prefix, and other codes by the typing speed.
 */
export class KeyboardScanDetector {
  private characters: TypedCharacter[] = [];
  private altCode = 0;

  /** Processes a keystroke. Returns the scan when Enter or Tab completes one, otherwise null. */
  handleKey(
    { key, code, shiftKey, altKey, timeStamp: time }: Keystroke,
    previousFieldValue = '',
  ): KeyboardScan | null {
    const pauseMs = time - (this.characters.at(-1)?.time ?? time);
    if (pauseMs > maxPauseMs || this.characters.length >= maxScanLength) this.characters = [];
    let usLayout = getUsLayoutCharacter(code, shiftKey);
    if (altKey && /^Numpad\d$/.test(code)) {
      // Some scanners hold Alt and type a character's decimal code: 6 then 5 gives "A" (65). No code is below
      // 13 (Enter), so a smaller value means that another digit will follow.
      this.altCode = this.altCode * 10 + Number(usLayout);
      if (this.altCode < carriageReturn) return null;
      key = usLayout = String.fromCharCode(this.altCode);
    }
    this.altCode = 0;
    if (['Enter', 'Tab', '\r'].includes(key) || code === 'Enter') return this.finishScan(time);
    // Certificates are upper case, so convert the letter in case Caps Lock changed it. If `key` is a name
    // such as "Dead" (an accent key), use the character from the US layout.
    const typed = key.length === 1 ? key.toUpperCase().charAt(0) : usLayout;
    if (typed) this.characters.push({ typed, usLayout: usLayout ?? typed, time, previousFieldValue });
    return null;
  }

  /** Whether the characters typed so far include a certificate's `AC1:` prefix. */
  get isScanning(): boolean {
    return this.findCertificateCandidates().length > 0;
  }

  private finishScan(time: number): KeyboardScan | null {
    const candidates = this.findCertificateCandidates().filter(
      ({ text }) => text.length >= minCertificateLength,
    );
    const parsed = candidates.find(({ text }) => parseCertificateText(text));
    const scan = parsed ?? candidates[0] ?? this.findFastTypedText(time);
    this.characters = [];
    return scan;
  }

  /**
   * Returns the possible certificates in the typed text. Each runs from an `AC1:` prefix to the end, which
   * skips leftovers from an interrupted scan. Tries both the device's keyboard layout and the US layout.
   */
  private findCertificateCandidates(): KeyboardScan[] {
    return (['typed', 'usLayout'] as const).flatMap((layout) => {
      const all = this.characters.map((character) => character[layout]).join('');
      return this.characters
        .map(({ previousFieldValue }, start) => ({ text: all.slice(start), previousFieldValue }))
        .filter(({ text }) => looksLikeCertificate(text));
    });
  }

  /** Returns the trailing characters that arrived faster than a person can type. */
  private findFastTypedText(end: number): KeyboardScan | null {
    const all = this.characters;
    const pause = all.findLastIndex(({ time }, i) => (all[i + 1]?.time ?? end) - time > maxFastTypingGapMs);
    const burst = all.slice(pause + 1);
    if (burst.length < minFastTypedLength) return null;
    return {
      text: burst.map(({ typed }) => typed).join(''),
      previousFieldValue: burst[0]!.previousFieldValue,
    };
  }
}

/**
 * Listens for a barcode scanner that acts as a keyboard. Removes what the scanner typed from the focused
 * field.
 */
export function listenToKeyboardScanner(onScan: (text: string) => void): void {
  const detector = new KeyboardScanDetector();
  document.addEventListener(
    'keydown',
    (event) => {
      // Ignore shortcuts and held-down keys. Allow Ctrl+Alt, because Windows reports the AltGr key that way.
      if (event.metaKey || (event.ctrlKey && !event.altKey) || event.repeat) return;
      const field = event.target instanceof HTMLInputElement ? event.target : null;
      const scan = detector.handleKey(event, field?.value);
      if (!scan) {
        // While a scanner is typing, block the keys that trigger browser actions. For example, Space presses
        // the focused button, a slash opens Firefox's quick find, and letters change a drop-down list.
        const triggersBrowserAction =
          event.target instanceof HTMLSelectElement ||
          event.code === 'Space' ||
          [' ', '/', "'"].includes(event.key);
        if (triggersBrowserAction && !field && detector.isScanning) event.preventDefault();
        return;
      }
      event.preventDefault();
      event.stopPropagation();
      if (field) field.value = scan.previousFieldValue;
      onScan(scan.text);
    },
    { capture: true },
  );
}

const shiftedDigits = ')!@#$%^&*(';

const usSymbolKeys: Readonly<Record<string, readonly [string, string]>> = {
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
function getUsLayoutCharacter(code: string, shift: boolean): string | null {
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  if (letter) return letter;
  const digit = /^(?:Digit|Numpad)([0-9])$/.exec(code)?.[1];
  if (digit) return shift && code.startsWith('Digit') ? shiftedDigits.charAt(Number(digit)) : digit;
  return usSymbolKeys[code]?.[shift ? 1 : 0] ?? null;
}
