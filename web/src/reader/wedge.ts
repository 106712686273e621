import { looksLikeCertificate, parseCertificateText } from '../shared/certificate';

type Keystroke = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'altKey' | 'timeStamp'>;

interface Character {
  /** As the system's layout read it. */
  readonly typed: string;
  /** As a US keyboard would: most scanners pretend to be one, and other layouts garble that. */
  readonly asUs: string;
  readonly time: number;
  readonly fieldBefore: string;
}

export interface WedgeScan {
  readonly text: string;
  /** The value of the focused field before the scanner typed into it. */
  readonly fieldBefore: string;
}

/** Wireless scanners and busy phones stall in the middle of a code. */
const maxPauseMs = 5_000;
const maxBurstGapMs = 50;
const minBurstLength = 6;
const minCertificateLength = 20;
const maxLength = 8_192;
const carriageReturn = 13;

/** Recognises a scanner that types: a certificate by its content at any speed, other codes by their speed. */
export class WedgeDetector {
  private characters: Character[] = [];
  private altCode = 0;

  /** A complete scan at its Enter or Tab, else null. */
  press({ key, code, shiftKey, altKey, timeStamp: time }: Keystroke, fieldBefore = ''): WedgeScan | null {
    const pauseMs = time - (this.characters.at(-1)?.time ?? time);
    if (pauseMs > maxPauseMs || this.characters.length >= maxLength) this.characters = [];
    let asUs = usCharacter(code, shiftKey);
    if (altKey && /^Numpad\d$/.test(code)) {
      // "Alt mode" types each character as its decimal code; a number below 13 is not complete yet
      this.altCode = this.altCode * 10 + Number(asUs);
      if (this.altCode < carriageReturn) return null;
      key = asUs = String.fromCharCode(this.altCode);
    }
    this.altCode = 0;
    if (['Enter', 'Tab', '\r'].includes(key) || code === 'Enter') return this.finish(time);
    // dead keys and input methods report a name instead of a character; Caps Lock inverts the case
    const typed = key.length === 1 ? key.toUpperCase().charAt(0) : asUs;
    if (typed) this.characters.push({ typed, asUs: asUs ?? typed, time, fieldBefore });
    return null;
  }

  /** Whether a certificate has begun. */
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

  /** Whatever begins like a certificate, in either reading; a prefix or a scan that broke off may precede it. */
  private candidates(): WedgeScan[] {
    return (['typed', 'asUs'] as const).flatMap((reading) => {
      const all = this.characters.map((character) => character[reading]).join('');
      return this.characters
        .map(({ fieldBefore }, start) => ({ text: all.slice(start), fieldBefore }))
        .filter(({ text }) => looksLikeCertificate(text));
    });
  }

  /** The last characters, if they came faster than a person types. */
  private burst(end: number): WedgeScan | null {
    const all = this.characters;
    const pause = all.findLastIndex(({ time }, i) => (all[i + 1]?.time ?? end) - time > maxBurstGapMs);
    const burst = all.slice(pause + 1);
    if (burst.length < minBurstLength) return null;
    return { text: burst.map(({ typed }) => typed).join(''), fieldBefore: burst[0]!.fieldBefore };
  }
}

/** Takes what a plugged-in scanner types anywhere on the page, and keeps it out of fields and buttons. */
export function listenToWedge(onScan: (text: string) => void): void {
  const detector = new WedgeDetector();
  document.addEventListener(
    'keydown',
    (event) => {
      // Windows reports AltGr as Ctrl+Alt
      if (event.metaKey || (event.ctrlKey && !event.altKey) || event.repeat) return;
      const field = event.target instanceof HTMLInputElement ? event.target : null;
      const scan = detector.press(event, field?.value);
      if (!scan) {
        // a space would press the focused button, the other two open Firefox's quick find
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

/** What a US keyboard types with this physical key; null for keys that certificates do not need. */
function usCharacter(code: string, shift: boolean): string | null {
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  if (letter) return letter;
  const digit = /^(?:Digit|Numpad)([0-9])$/.exec(code)?.[1];
  if (digit) return shift && code.startsWith('Digit') ? shiftedDigits.charAt(Number(digit)) : digit;
  return otherKeys[code]?.[shift ? 1 : 0] ?? null;
}
