import { looksLikeCertificate, parseCertificateText } from '../../certificates/certificate';

type Keystroke = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'altKey' | 'timeStamp'> &
  Partial<Pick<KeyboardEvent, 'getModifierState'>>;

interface TypedCharacter {
  /** The character that the key produces in the device's keyboard layout. */
  readonly typed: string;
  /** The character that the key produces on a US keyboard, which is the layout that most scanners assume. */
  readonly usLayout: string;
  readonly isCapsLockOn: boolean;
  /** When the key was pressed. A busy page can handle it much later. */
  readonly time: number;
  /** The value of the focused field before this character was typed. */
  readonly previousFieldValue: string;
}

/** A code typed by a barcode scanner that acts as a keyboard. */
export interface KeyboardScan {
  readonly text: string;
  /** Other readings of the same keystrokes, in case the keyboard layout or Caps Lock changed the text. */
  readonly alternatives: readonly string[];
  /** The value of the focused field before the scanner typed into it. */
  readonly previousFieldValue: string;
}

/**
 * The longest pause allowed between two characters of one code. It is generous, because wireless scanners and
 * busy phones can stall.
 */
const maxPauseMs = 5_000;
/** A longer gap is a pause. It either separates a code from what was typed before it, or is a scanner's stall. */
const maxBurstGapMs = 150;
/** A pause of this length is never taken for a stall in a code that is recognised by its speed. */
const stallLimitMs = 1_000;
/** The same limit for a stall after the first few characters, which a person could have typed. */
const earlyStallLimitMs = 500;
const minFastGapsPerStall = 3;
/** Keystrokes that are on average at most this far apart come from a scanner, not a person. */
const maxFastTypingGapMs = 50;
const minFastTypedLength = 6;
/** A person can hit a few keys almost at once, so a shorter code must be typed faster. */
const maxShortCodeGapMs = 35;
/** People also pause between a few quick keys, so a short code with a stall must be typed faster still. */
const maxStalledShortCodeGapMs = 15;
export const minBarcodeLength = 4;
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

  /** @param readsBarcodes Whether the event has other shops' barcodes, which can be short. */
  constructor(private readonly readsBarcodes: () => boolean = () => false) {}

  /** Processes a keystroke. Returns the scan when Enter or Tab completes one, otherwise null. */
  handleKey(keystroke: Keystroke, previousFieldValue = ''): KeyboardScan | null {
    const { code, shiftKey, altKey, timeStamp: time } = keystroke;
    let { key } = keystroke;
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
    // If `key` is a name such as "Dead" (an accent key), use the character from the US layout.
    const typed = key.length === 1 ? key : usLayout;
    if (!typed) return null;
    const isCapsLockOn = keystroke.getModifierState?.('CapsLock') ?? false;
    this.characters.push({ typed, usLayout: usLayout ?? typed, isCapsLockOn, time, previousFieldValue });
    return null;
  }

  /** Whether the last character continues a scanner's typing, or a certificate's `AC1:` prefix was typed. */
  get isScanning(): boolean {
    const [previous, last] = this.characters.slice(-2);
    if (previous && last && last.time - previous.time <= maxFastTypingGapMs) return true;
    if (last && findBurst(this.characters.slice(0, -1), last.time).length >= minBarcodeLength) return true;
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
      // Certificates are upper case, so convert each letter in case Caps Lock changed it.
      const all = this.characters.map((character) => character[layout].toUpperCase().charAt(0)).join('');
      return this.characters
        .map(({ previousFieldValue }, start) => ({
          text: all.slice(start),
          alternatives: [],
          previousFieldValue,
        }))
        .filter(({ text }) => looksLikeCertificate(text));
    });
  }

  /** Returns the trailing characters that arrived faster than a person can type. */
  private findFastTypedText(end: number): KeyboardScan | null {
    const burst = findBurst(this.characters, end);
    const [first] = burst;
    const minLength = this.readsBarcodes() ? minBarcodeLength : minFastTypedLength;
    if (!first || burst.length < minLength) return null;
    const [text = '', ...alternatives] = listReadings(burst);
    return { text, alternatives, previousFieldValue: first.previousFieldValue };
  }
}

/** Returns the longest run of characters up to the time `end` that only a scanner can have typed. */
function findBurst(characters: readonly TypedCharacter[], end: number): readonly TypedCharacter[] {
  const gapsAfter = characters.map(({ time }, i) => (characters[i + 1]?.time ?? end) - time);
  const start = characters.findIndex((_, i) => {
    const gapBefore = gapsAfter[i - 1] ?? Infinity;
    return isPause(gapBefore) && hasScannerRhythm(gapBefore, gapsAfter.slice(i));
  });
  return start < 0 ? [] : characters.slice(start);
}

/** Whether keystrokes with these gaps, in milliseconds, are one code from a scanner that may have stalled. */
function hasScannerRhythm(gapBefore: number, gaps: readonly number[]): boolean {
  const stalls = gaps.filter(isPause);
  const fastGaps = gaps.filter((gap) => !isPause(gap));
  const isShort = fastGaps.length < minFastTypedLength;
  const [firstStall] = stalls;
  if (firstStall === undefined) return average(gaps) <= (isShort ? maxShortCodeGapMs : maxFastTypingGapMs);
  if (stalls.some((stall) => stall >= stallLimitMs)) return false;
  if (fastGaps.length < stalls.length * minFastGapsPerStall) return false;
  // Pauses in close succession are a person's rhythm.
  const isNearNextPause = (place: number) =>
    gaps.slice(place + 1, place + 1 + minFastGapsPerStall).some(isPause);
  if (gaps.some((gap, place) => isPause(gap) && isNearNextPause(place))) return false;
  if (average(fastGaps) > (isShort ? maxStalledShortCodeGapMs : maxShortCodeGapMs)) return false;

  // The part before the first stall must not be something that a person typed just before scanning.
  const firstGaps = gaps.slice(0, gaps.indexOf(firstStall));
  if (average(firstGaps) > maxShortCodeGapMs) return false;
  if (firstGaps.length >= minFastGapsPerStall) return true;
  return gapBefore >= stallLimitMs && firstStall < earlyStallLimitMs;
}

const isPause = (gapMs: number): boolean => gapMs > maxBurstGapMs;

const average = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / Math.max(values.length, 1);

/**
 * Returns the distinct texts that the keystrokes can mean, the most likely first. The page cannot know whether
 * the scanner is set to the device's keyboard layout or to the US layout.
 */
function listReadings(characters: readonly TypedCharacter[]): string[] {
  const typed = characters.map((character) => character.typed).join('');
  const usLayout = characters.map((character) => character.usLayout).join('');
  const withoutCapsLock = characters
    .map((character) => (character.isCapsLockOn ? invertCase(character.typed) : character.typed))
    .join('');
  // Barcodes are almost always ASCII. A US scanner types "é" for "2" on a French layout, and "ф" for "a" on a
  // Russian one.
  const isAscii = /^[ -~]*$/.test(typed);
  return [...new Set(isAscii ? [typed, usLayout, withoutCapsLock] : [usLayout, typed, withoutCapsLock])];
}

const invertCase = (letter: string): string =>
  letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase();

/**
 * Listens for a barcode scanner that acts as a keyboard. Removes what the scanner typed from the focused
 * field.
 */
export function listenToKeyboardScanner(
  onScan: (text: string, alternatives: readonly string[]) => void,
  readsBarcodes: () => boolean,
): void {
  const detector = new KeyboardScanDetector(readsBarcodes);
  let scannedAt = Number.NEGATIVE_INFINITY;
  document.addEventListener(
    'keydown',
    (event) => {
      // Ignore shortcuts and held-down keys. Allow Ctrl+Alt, because Windows reports the AltGr key that way.
      if (event.metaKey || (event.ctrlKey && !event.altKey) || event.repeat) return;
      const { target } = event;
      const field =
        target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement ? target : null;
      const scan = detector.handleKey(event, field?.value);
      if (!scan) {
        // Some scanners end a code with two line breaks. The second one must not submit a form.
        const isRepeatedEnter =
          event.key === 'Enter' && Math.abs(event.timeStamp - scannedAt) <= maxBurstGapMs;
        if (isRepeatedEnter) event.preventDefault();
        // While a scanner is typing, block the keys that trigger browser actions. For example, Space presses
        // the focused button, a slash opens Firefox's quick find, and letters change a drop-down list.
        const triggersBrowserAction =
          target instanceof HTMLSelectElement ||
          event.code === 'Space' ||
          [' ', '/', "'"].includes(event.key);
        if (triggersBrowserAction && !field && detector.isScanning) event.preventDefault();
        return;
      }
      scannedAt = event.timeStamp;
      event.preventDefault();
      event.stopPropagation();
      if (field) {
        field.value = scan.previousFieldValue;
        // Let the field's listeners undo what they did with the code, such as searching for it.
        field.dispatchEvent(new Event('input', { bubbles: true }));
      }
      onScan(scan.text, scan.alternatives);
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
  Quote: ["'", '"'],
  Backquote: ['`', '~'],
  BracketLeft: ['[', '{'],
  BracketRight: [']', '}'],
  Backslash: ['\\', '|'],
  Space: [' ', ' '],
  NumpadAdd: ['+', '+'],
  NumpadSubtract: ['-', '-'],
  NumpadMultiply: ['*', '*'],
  NumpadDivide: ['/', '/'],
  NumpadDecimal: ['.', '.'],
};

/** Returns the US-layout character of a physical key, or null if the key types no character. */
function getUsLayoutCharacter(code: string, shift: boolean): string | null {
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  if (letter) return shift ? letter : letter.toLowerCase();
  const digit = /^(?:Digit|Numpad)([0-9])$/.exec(code)?.[1];
  if (digit) return shift && code.startsWith('Digit') ? shiftedDigits.charAt(Number(digit)) : digit;
  return usSymbolKeys[code]?.[shift ? 1 : 0] ?? null;
}
