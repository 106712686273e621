import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { CameraView } from '../../src/tallying/scanner/input/camera-view';
import { FakePage } from '../kit/fake-page';

vi.mock('../../src/tallying/scanner/device/storage', () => ({ askForPersistence() {} }));
vi.mock('../../src/shared/camera/decoder', () => ({
  createDecoder: (codeSet: string) =>
    Promise.resolve({
      codeSet,
      decode: () =>
        Promise.resolve(codesInView.filter((text) => codeSet === 'all' || text.startsWith('AC1:'))),
    }),
}));

class FakeTrack extends EventTarget {
  muted = false;
  readyState = 'live';
  stop = () => void (this.readyState = 'ended');
}

const pointAtCode = 'Point at the ticket’s QR code';
let page: FakePage;
let view: CameraView;
let tracks: FakeTrack[];
let locks: { released: boolean }[];
let codesInView: string[];
let scans: string[];

const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const getText = (id: string) => page.getElementById(id).textContent;
const getCameraState = () => page.getElementById('panel-scan').dataset.camera;
const countHeldLocks = () => locks.filter(({ released }) => !released).length;

function getUserMedia() {
  const track = new FakeTrack();
  tracks.push(track);
  return Promise.resolve({ getTracks: () => [track], getVideoTracks: () => [track] });
}

function requestWakeLock() {
  if (!page.isInsideTap) return Promise.reject(new Error('NotAllowedError'));
  const lock = { released: false, release: () => Promise.resolve(void (lock.released = true)) };
  locks.push(lock);
  return Promise.resolve(lock);
}

async function startCamera(): Promise<void> {
  page.tap('start');
  await wait(1_200);
}

beforeEach(() => {
  vi.useFakeTimers();
  page = FakePage.install();
  tracks = [];
  locks = [];
  codesInView = [];
  scans = [];
  vi.stubGlobal('navigator', {
    mediaDevices: { getUserMedia, enumerateDevices: () => Promise.resolve([]) },
    wakeLock: { request: requestWakeLock },
  });
  view = new CameraView((text) => scans.push(text));
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('the camera', () => {
  it.each(['from the start', 'later'])('scans if frame callbacks stop firing %s', async (when) => {
    page.video.firesFrameCallbacks = when === 'later';
    await startCamera();
    page.video.firesFrameCallbacks = false;
    await wait(10_000);
    codesInView = ['AC1:A'];
    await wait(300);
    expect([scans, tracks.length, getText('stage-hint')]).toEqual([['AC1:A'], 1, pointAtCode]);
  });

  it.each(['answered', 'slow'])('does not decode during a scan until that is %s', async (end) => {
    codesInView = ['AC1:A'];
    await startCamera();
    view.setBusy(true);
    codesInView = ['AC1:A', 'AC1:B'];
    await wait(200);
    expect(scans).toEqual(['AC1:A']);
    if (end === 'answered') view.setBusy(false);
    else await wait(200);
    await wait(150);
    expect(scans).toEqual(['AC1:A', 'AC1:B']);
  });

  it('plays a paused video again without a restart', async () => {
    await startCamera();
    page.video.paused = true;
    await wait(5_000);
    expect([page.video.paused, tracks.length, getText('stage-hint')]).toEqual([false, 1, pointAtCode]);
  });

  it('restarts a muted track, and does not scan the ticket in view again', async () => {
    codesInView = ['AC1:A'];
    await startCamera();
    tracks[0]!.muted = true;
    await wait(500);
    expect(getText('stage-hint')).toBe('Waiting for the camera…');
    await wait(4_000);
    expect([scans, tracks.length, getText('stage-hint')]).toEqual([['AC1:A'], 2, pointAtCode]);
  });

  it('restarts an ended track at once', async () => {
    await startCamera();
    tracks[0]!.dispatchEvent(new Event('ended'));
    await wait(100);
    expect([tracks.length, getCameraState()]).toEqual([2, 'on']);
  });

  it('neither scans nor asks for a code if the picture is frozen after the lock screen', async () => {
    codesInView = ['AC1:A'];
    await startCamera();
    view.pause();
    page.video.deliversFrames = false;
    view.resume();
    for (let step = 0; step < 50; step++) {
      expect(getText('stage-hint')).not.toBe(pointAtCode);
      await wait(100);
    }
    expect(scans).toEqual(['AC1:A']);
  });

  it('falls back to the start button if a restart does not help', async () => {
    await startCamera();
    page.video.deliversFrames = false;
    await wait(60_000);
    expect([tracks.length, getCameraState(), countHeldLocks()]).toEqual([2, 'off', 0]);
    expect(getText('camera-message')).toBe('The camera stopped. Start it again.');
    page.video.deliversFrames = true;
    await startCamera();
    expect([getText('camera-message'), getText('stage-hint')]).toEqual(['', pointAtCode]);
  });

  it('is not restarted while the page is hidden', async () => {
    await startCamera();
    page.setHidden(true);
    tracks[0]!.muted = true;
    await wait(60_000);
    expect(tracks).toHaveLength(1);
  });

  it('stays off if it is stopped while it starts', async () => {
    page.tap('start');
    view.stop();
    await wait(1_000);
    expect([getCameraState(), tracks[0]?.readyState, countHeldLocks()]).toEqual(['off', 'ended', 0]);
  });

  it('starts to read barcodes without a restart', async () => {
    codesInView = ['12345670'];
    await startCamera();
    expect(scans).toEqual([]);
    view.setReadsBarcodes(true);
    await wait(500);
    expect([scans, tracks.length]).toEqual([['12345670'], 1]);
  });
});

describe('the wake lock', () => {
  it('is requested inside the tap on the start button, and only once', async () => {
    await startCamera();
    page.tap();
    await wait(0);
    expect(countHeldLocks()).toBe(1);
  });

  it('is requested at the next tap after a refusal and after a release', async () => {
    await view.start();
    await wait(0);
    expect(countHeldLocks()).toBe(0);
    page.tap();
    await wait(0);
    locks[0]!.released = true;
    page.tap();
    await wait(0);
    expect(locks.map(({ released }) => released)).toEqual([true, false]);
  });
});
