import { afterEach, describe, expect, it, vi } from 'vitest';
import { CodeDeduplicator } from '../../src/shared/camera/code-deduplicator';
import {
  KeyboardScanDetector,
  listenToKeyboardScanner,
} from '../../src/tallying/scanner/input/keyboard-scanner';
import { FakeElement } from '../kit/fake-page';
import { Issuer } from '../kit/issuer';

const symbols = ' $%*+-./:';
const symbolKeys = 'Space Digit4 Digit5 Digit8 Equal Minus Period Slash Semicolon'.split(' ');
const issuer = await Issuer.create();
let certificate = '';
while (![...symbols].every((symbol) => certificate.includes(symbol))) certificate = await issuer.sign({});

const key = (key: string, code = key, shiftKey = false, altKey = false) => ({ key, code, shiftKey, altKey });

/** Returns US keystrokes as seen by a system whose layout differs in the given characters. */
const keysOf = (text: string, layout: Record<string, string> = {}) =>
  [...text].map((us) => {
    const code = symbolKeys[symbols.indexOf(us)] ?? (/\d/.test(us) ? `Digit${us}` : `Key${us}`);
    return key(layout[us] ?? us, code, /[A-Z$%*+:]/.test(us));
  });

function scan(keys: ReturnType<typeof keysOf>, gapMs: (place: number) => number = () => 8) {
  const detector = new KeyboardScanDetector();
  let timeStamp = 0;
  return [...keys, key('Enter')].flatMap(
    (stroke, place) => detector.handleKey({ ...stroke, timeStamp: (timeStamp += gapMs(place)) })?.text ?? [],
  );
}

describe('WedgeDetector', () => {
  it.each<[string, Record<string, string>]>([
    ['US', {}],
    ['German', { '+': 'Dead', ':': 'Ö', '-': 'ß', '/': '-', '*': '(', Y: 'Z', Z: 'Y' }],
    ['Swiss', { '+': 'Dead', ':': 'é', '-': "'", '/': '-', $: 'ç', Y: 'Z', Z: 'Y' }],
    ['Swedish', { '+': 'Dead', ':': 'Ö', '-': '+', '/': '-', $: '¤' }],
    ['French', { A: 'Q', Q: 'A', 1: '&', 0: 'à', ':': 'M', '/': '!', '.': ':' }],
    ['Canadian', { '/': 'é' }],
    ['Russian', { A: 'Ф', C: 'С', ':': 'Ж', '/': '.' }],
    ['input method', { A: 'Process', C: 'Process' }],
  ])('reads a US scanner on the layout: %s', (_, layout) => {
    expect(scan(keysOf(certificate, layout))).toEqual([certificate]);
  });

  it('reads a scanner that is set to the layout of the system, with Caps Lock on', () => {
    expect(scan([...certificate.toLowerCase()].map((typed) => key(typed, 'KeyX')))).toEqual([certificate]);
  });

  it('reads characters typed with Alt and the number pad', () => {
    const keys = [...certificate].flatMap((character) => [
      key('Alt'),
      ...[...`0${character.charCodeAt(0)}`].map((digit) => key(digit, `Numpad${digit}`, false, true)),
    ]);
    expect(scan(keys)).toEqual([certificate]);
  });

  it.each([70, 400, 3000])('tolerates pauses of %d ms', (pauseMs) => {
    expect(scan(keysOf(certificate), (place) => (place === 40 ? pauseMs : 8))).toEqual([certificate]);
    expect(scan(keysOf(certificate), () => pauseMs)).toEqual([certificate]);
  });

  it('drops a prefix and an incomplete scan', () => {
    expect(scan(keysOf(`Q1${certificate.slice(0, 50)}${certificate}`))).toEqual([certificate]);
  });

  it('detects consecutive other codes by speed, excluding earlier manual input', () => {
    const keys = [...keysOf('XYABCDEFGH'), key('Tab'), ...keysOf('HGFEDCBA')];
    expect(scan(keys, (place) => (place < 3 ? 200 : 8))).toEqual(['ABCDEFGH', 'HGFEDCBA']);
  });

  it('ignores manual typing, a short burst and a late Enter', () => {
    expect(scan(keysOf('7K2M9QXD'), () => 140)).toEqual([]);
    expect(scan(keysOf('ABC'))).toEqual([]);
    expect(scan(keysOf('ABCDEFGH'), (place) => (place === 8 ? 1000 : 8))).toEqual([]);
  });
});

describe('other shops’ barcodes', () => {
  type Key = ReturnType<typeof key>;
  const letters = (text: string) => [...text].map((letter) => key(letter, `Key${letter.toUpperCase()}`));

  function read(keys: Key[], { gapsMs = [8], readsBarcodes = true, isCapsLockOn = false } = {}) {
    const detector = new KeyboardScanDetector(() => readsBarcodes);
    let timeStamp = 0;
    return [...keys, key('Enter')].flatMap((stroke, place) => {
      timeStamp += gapsMs[place % gapsMs.length]!;
      const found = detector.handleKey({ ...stroke, timeStamp, getModifierState: () => isCapsLockOn });
      return found ? [found.text, ...found.alternatives] : [];
    });
  }

  afterEach(() => vi.unstubAllGlobals());

  it('keep their case and punctuation', () => {
    const punctuation = [key('_', 'Minus', true), key('|', 'Backslash', true), key("'", 'Quote')];
    expect(read([...letters('ab'), key('C', 'KeyC', true), ...punctuation])).toEqual(["abC_|'"]);
  });

  it.each([
    ['French', 'q&éz', ['a12w', 'q&éz']],
    ['Russian', 'ф12ц', ['a12w', 'ф12ц']],
    ['Dvorak', 'a12,', ['a12,', 'a12w']],
  ])('are also read as a US scanner meant them on the layout: %s', (_, typed, expected) => {
    const codes = ['KeyA', 'Digit1', 'Digit2', 'KeyW'];
    expect(read([...typed].map((character, place) => key(character, codes[place])))).toEqual(expected);
  });

  it('are also read without Caps Lock', () => {
    const german = [key('Z', 'KeyY'), key('Y', 'KeyZ'), key('a', 'KeyA', true), key('B', 'KeyB')];
    expect(read(german, { isCapsLockOn: true })).toEqual(['ZYaB', 'yzAb', 'zyAb']);
  });

  it('can have four characters only if the event has barcodes', () => {
    expect(read(letters('abcd'))).toEqual(['abcd']);
    expect(read(letters('abc'))).toEqual([]);
    expect(read(letters('abcd'), { readsBarcodes: false })).toEqual([]);
  });

  it('are not cut at a short stall', () => {
    expect(read(letters('abcdefghij'), { gapsMs: [8, 8, 8, 120, 8, 8, 8] })).toEqual(['abcdefghij']);
  });

  /** Returns the gap before each key of a code and its Enter. */
  const withStalls = (code: string, stalls: Record<number, number>, gapMs = 8) =>
    Array.from({ length: code.length + 1 }, (_, place) => stalls[place] ?? gapMs);

  it.each(['abcd', 'abcdefghijklm'])('are not cut at a longer stall anywhere in %s', (code) => {
    for (let place = 1; place <= code.length; place++) {
      expect(read(letters(code), { gapsMs: withStalls(code, { [place]: 400 }) })).toEqual([code]);
    }
  });

  it('are not cut at two stalls of a slow scanner', () => {
    const code = 'abcdefghijklm';
    expect(read(letters(code), { gapsMs: withStalls(code, { 4: 900, 11: 200 }, 30) })).toEqual([code]);
  });

  it.each([
    ['a quickly typed word', 'anna', [0, 60, 50, 70, 300]],
    ['a word that ends with two quick keys', 'anna', [0, 200, 200, 10, 300]],
    ['a single letter', 'a', [0, 600]],
    ['an abandoned scan', 'wxyz', [0, 8, 8, 8, 1_500]],
  ])('do not include %s before them', (_, before, gapsMs) => {
    const keys = letters(`${before}abcdefgh`);
    expect(read(keys, { gapsMs: [...gapsMs, ...Array<number>(8).fill(8)] })).toEqual(['abcdefgh']);
  });

  it('still count as being scanned at the first key after a stall', () => {
    const detector = new KeyboardScanDetector(() => true);
    letters('abcdef').forEach((stroke, place) => detector.handleKey({ ...stroke, timeStamp: place * 8 }));
    detector.handleKey({ ...key(' ', 'Space'), timeStamp: 400 });
    expect(detector.isScanning).toBe(true);
  });

  it('are not confused with a typist who pauses between quick keys', () => {
    expect(read(letters('were'), { gapsMs: [0, 25, 25, 25, 300] })).toEqual([]);
    expect(read(letters('martinez'), { gapsMs: [200, 10] })).toEqual([]);
    expect(read(letters('martinez'), { gapsMs: withStalls('martinez', { 4: 200, 8: 300 }, 45) })).toEqual([]);
  });

  it('are not confused with a fast typist', () => {
    expect(read(letters('anna'), { gapsMs: [45] })).toEqual([]);
    expect(read(letters('martinez'), { gapsMs: [20, 110, 60] })).toEqual([]);
  });

  it('do not stay in the focused field after a stall, and a second Enter does not reach it', () => {
    const field = Object.assign(new FakeElement(), { value: 'Mar' });
    const onInput = vi.fn();
    const onScan = vi.fn();
    field.addEventListener('input', onInput);
    vi.stubGlobal('document', field);
    vi.stubGlobal('HTMLInputElement', FakeElement);
    vi.stubGlobal('HTMLSelectElement', class {});
    listenToKeyboardScanner(onScan, () => true);
    for (const [place, stroke] of [...letters('abcd'), key('Enter'), key('Enter')].entries()) {
      const event = Object.assign(new Event('keydown', { cancelable: true }), stroke);
      Object.defineProperty(event, 'timeStamp', { value: place < 2 ? 0 : 300 });
      if (field.dispatchEvent(event)) field.value += stroke.key;
    }
    expect([field.value, onInput.mock.calls.length, onScan.mock.calls]).toEqual(['Mar', 1, [['abcd', []]]]);
  });
});

describe('Presence', () => {
  const frames = (presence: CodeDeduplicator, texts: readonly string[], from: number, count: number) =>
    Array.from({ length: count }, (_, index) => presence.recordFrame(texts, from + index * 100)).flat();

  it('reports a code once while it stays in view', () => {
    expect(frames(new CodeDeduplicator(), ['A'], 0, 50)).toEqual(['A']);
  });

  it('reports it again when it comes back after having left', () => {
    const presence = new CodeDeduplicator();
    frames(presence, ['A'], 0, 5);
    frames(presence, [], 500, 15);
    expect(frames(presence, ['A'], 2000, 5)).toEqual(['A']);
  });

  it('does not treat a blurred frame or a slow decoder as an absence', () => {
    const presence = new CodeDeduplicator();
    frames(presence, ['A'], 0, 5);
    frames(presence, [], 500, 2);
    expect(frames(presence, ['A'], 700, 3)).toEqual([]);
    presence.recordFrame([], 9000);
    expect(presence.recordFrame(['A'], 9100)).toEqual([]);
  });

  it('reports a second code immediately', () => {
    const presence = new CodeDeduplicator();
    frames(presence, ['A'], 0, 3);
    expect(presence.recordFrame(['A', 'B'], 300)).toEqual(['B']);
  });
});
