import type { ScanResult } from '../evaluation/scan-result';
import { AudioOutput } from '../device/audio-output';
import { localData } from '../../../shared/browser/site-data';

const storageKey = 'actors.sound';

const createNote =
  (wave: OscillatorType, frequency: number, start: number, seconds: number) =>
  (context: AudioContext): void => {
    const oscillator = context.createOscillator();
    const volume = context.createGain();
    const { gain } = volume;
    const from = context.currentTime + start;
    oscillator.type = wave;
    oscillator.frequency.value = frequency;
    gain.setValueAtTime(0.0001, from);
    gain.exponentialRampToValueAtTime(0.5, from + 0.015);
    gain.exponentialRampToValueAtTime(0.0001, from + seconds);
    oscillator.connect(volume).connect(context.destination);
    oscillator.start(from);
    oscillator.stop(from + seconds + 0.02);
  };

const acceptedFeedback = {
  vibration: [60],
  notes: [createNote('sine', 880, 0, 0.12), createNote('sine', 1320, 0.12, 0.2)],
};

const questionFeedback = { vibration: [200, 80, 60], notes: [createNote('triangle', 660, 0, 0.35)] };

const faultFeedback = {
  vibration: [60, 60, 60, 60, 60],
  notes: [
    createNote('triangle', 700, 0, 0.09),
    createNote('triangle', 700, 0.16, 0.09),
    createNote('triangle', 500, 0.32, 0.2),
  ],
};

/** The sound and vibration of each result, distinct enough to recognise without looking at the screen. */
const feedbackByTone = {
  valid: acceptedFeedback,
  admitted: acceptedFeedback,
  left: { vibration: [60], notes: [createNote('sine', 1320, 0, 0.12), createNote('sine', 880, 0.12, 0.2)] },
  duplicate: {
    vibration: [120, 100, 120],
    notes: [createNote('triangle', 520, 0, 0.18), createNote('triangle', 520, 0.28, 0.18)],
  },
  note: questionFeedback,
  repeat: questionFeedback,
  refused: { vibration: [500], notes: [createNote('square', 150, 0, 0.7)] },
  unconfirmed: faultFeedback,
  unchecked: faultFeedback,
} satisfies Record<ScanResult['tone'], unknown>;

export const isSoundOn = (): boolean => localData.getItem(storageKey) !== 'off';

const audioOutput = new AudioOutput(isSoundOn);

export function toggleSound(): void {
  localData.setItem(storageKey, isSoundOn() ? 'off' : 'on');
  if (isSoundOn()) audioOutput.wake();
  else audioOutput.close();
}

/** Enables sound at the first tap or key press, and restores it after a call or the lock screen. */
export const keepSoundAlive = (): void => audioOutput.keepAlive();

export function playFeedback(tone: ScanResult['tone'], output = audioOutput): void {
  const { vibration, notes } = feedbackByTone[tone];
  navigator.vibrate?.(vibration);
  const playNotes = (context: AudioContext) => notes.forEach((play) => play(context));
  output.play(playNotes).catch(console.warn);
}
