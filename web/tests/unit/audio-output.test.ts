import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { AudioOutput } from '../../src/tallying/scanner/device/audio-output';
import { FakePage } from '../kit/fake-page';

let page: FakePage;
let contexts: FakeContext[];
let audioSession: { type: string };
let isInCall: boolean;
let isEnabled: boolean;
let output: AudioOutput;

class FakeContext extends EventTarget {
  state = 'suspended';
  isClockFrozen = false;
  ignoresResume = false;

  constructor() {
    super();
    contexts.push(this);
  }

  get currentTime(): number {
    return this.state === 'running' && !this.isClockFrozen ? performance.now() : 0;
  }

  resume(): Promise<void> {
    if (isInCall) return Promise.reject(new Error('InvalidStateError'));
    if (this.ignoresResume) return new Promise(() => {});
    this.setState('running');
    return Promise.resolve();
  }

  close(): Promise<void> {
    this.setState('closed');
    return Promise.resolve();
  }

  setState(state: string): void {
    this.state = state;
    this.dispatchEvent(new Event('statechange'));
  }
}

const getStates = () => contexts.map(({ state }) => state);

beforeEach(async () => {
  vi.useFakeTimers();
  page = FakePage.install();
  contexts = [];
  audioSession = { type: 'auto' };
  isInCall = false;
  isEnabled = true;
  vi.stubGlobal('navigator', { audioSession });
  vi.stubGlobal('AudioContext', FakeContext);
  output = new AudioOutput(() => isEnabled);
  output.keepAlive();
  page.tap();
  await vi.advanceTimersByTimeAsync(2_000);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('AudioOutput', () => {
  it('starts at the first tap, in a session that ignores the ring switch', () => {
    expect([getStates(), audioSession.type]).toEqual([['running'], 'playback']);
  });

  it.each(['interrupted', 'suspended'])('resumes a context that was %s while hidden', (state) => {
    page.setHidden(true);
    contexts[0]!.setState(state);
    expect(getStates()).toEqual([state]);
    page.setHidden(false);
    expect(getStates()).toEqual(['running']);
  });

  it('replaces a closed context', () => {
    contexts[0]!.setState('closed');
    expect(getStates()).toEqual(['closed', 'running']);
  });

  it.each<Partial<FakeContext>>([{ isClockFrozen: true }, { state: 'interrupted', ignoresResume: true }])(
    'replaces a stuck context: %j',
    async (fault) => {
      Object.assign(contexts[0]!, fault);
      page.tap();
      await vi.advanceTimersByTimeAsync(5_000);
      expect(getStates()).toEqual(['closed', 'running']);
    },
  );

  it('does not keep creating contexts during a call, and plays again after it', async () => {
    const schedule = vi.fn();
    isInCall = true;
    contexts[0]!.setState('interrupted');
    await vi.advanceTimersByTimeAsync(60_000);
    expect(contexts).toHaveLength(2);
    await output.play(schedule);
    expect(schedule).not.toHaveBeenCalled();
    isInCall = false;
    await output.play(schedule);
    expect(schedule).toHaveBeenCalledOnce();
  });

  it('stays closed while sound is turned off', async () => {
    const schedule = vi.fn();
    isEnabled = false;
    output.close();
    page.tap();
    await output.play(schedule);
    expect([getStates(), schedule.mock.calls]).toEqual([['closed'], []]);
  });
});
