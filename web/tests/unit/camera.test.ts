import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Camera, CameraError } from '../../src/shared/camera/camera';

interface FakeDevice {
  readonly deviceId: string;
  readonly torch?: boolean;
  readonly label?: string;
  readonly isBusy?: boolean;
}

class FakeTrack extends EventTarget {
  readonly applied: MediaTrackConstraints[] = [];
  stopped = false;

  constructor(readonly device: FakeDevice) {
    super();
  }

  getCapabilities = () => ({ ...(this.device.torch === undefined ? {} : { torch: this.device.torch }) });
  getSettings = () => ({ deviceId: this.device.deviceId });
  stop = () => void (this.stopped = true);
  applyConstraints = (constraints: MediaTrackConstraints) => {
    this.applied.push(constraints);
    return Promise.resolve();
  };
}

const failure = (name: string) => Object.assign(new Error(name), { name });

let devices: FakeDevice[];
let tracks: FakeTrack[];
let trouble: string | null;
let ended: number;
let camera: Camera;

beforeEach(() => {
  devices = [{ deviceId: 'back', torch: true }];
  tracks = [];
  trouble = null;
  ended = 0;
  const getUserMedia = ({ video }: { video: MediaTrackConstraints }) => {
    if (trouble) return Promise.reject(failure(trouble));
    const wanted = (video.deviceId as { exact: string } | undefined)?.exact;
    const device = devices.find(({ deviceId }) => wanted === undefined || deviceId === wanted);
    if (!device) return Promise.reject(failure(wanted ? 'OverconstrainedError' : 'NotFoundError'));
    if (device.isBusy) return Promise.reject(failure('NotReadableError'));
    const track = new FakeTrack(device);
    tracks.push(track);
    return Promise.resolve({ getTracks: () => [track], getVideoTracks: () => [track] });
  };
  const enumerateDevices = () =>
    Promise.resolve([
      { deviceId: 'microphone', kind: 'audioinput' },
      ...devices.map(({ deviceId, label = '' }) => ({ deviceId, label, kind: 'videoinput' })),
    ]);
  vi.stubGlobal('navigator', { mediaDevices: { getUserMedia, enumerateDevices } });
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
  });
  loadPage();
});

function loadPage(): void {
  const video = { srcObject: null, play: () => Promise.resolve() } as unknown as HTMLVideoElement;
  camera = new Camera(video, () => ended++);
}

afterEach(() => vi.unstubAllGlobals());

const current = () => tracks.at(-1)!;

describe('the torch', () => {
  it('is available if the camera has one, and is switched by a constraint', async () => {
    await camera.start();
    expect(camera.hasTorch).toBe(true);
    await camera.setTorch(true);
    await camera.setTorch(false);
    expect(current().applied).toEqual([{ advanced: [{ torch: true }] }, { advanced: [{ torch: false }] }]);
  });

  it('is unavailable if the camera has none or the browser reports no capabilities', async () => {
    for (const device of [{ deviceId: 'front', torch: false }, { deviceId: 'laptop' }]) {
      devices = [device];
      await camera.start();
      expect(camera.hasTorch).toBe(false);
    }
    current().getCapabilities = undefined as never;
    expect(camera.hasTorch).toBe(false);
    camera.stop();
    expect(camera.hasTorch).toBe(false);
  });
});

describe('switching cameras', () => {
  it('requires two cameras and ignores microphones', async () => {
    await camera.start();
    expect(await camera.canSwitch()).toBe(false);
    devices.push({ deviceId: 'front' });
    expect(await camera.canSwitch()).toBe(true);
  });

  it('cycles through the cameras, releasing the previous one and its torch', async () => {
    devices.push({ deviceId: 'front' });
    await camera.start();
    await camera.switchToNext();
    expect(current().device.deviceId).toBe('front');
    expect(tracks[0]?.stopped).toBe(true);
    expect(camera.hasTorch).toBe(false);
    await camera.switchToNext();
    expect(current().device.deviceId).toBe('back');
    expect(camera.hasTorch).toBe(true);
  });

  it('keeps the selected camera across restarts until it is unplugged', async () => {
    devices.push({ deviceId: 'front' });
    await camera.start();
    await camera.switchToNext();
    camera.stop();
    await camera.start();
    expect(current().device.deviceId).toBe('front');
    devices.pop();
    await camera.start();
    expect(current().device.deviceId).toBe('back');
  });
});

describe('after a reload', () => {
  const front = { deviceId: 'front', label: 'Front camera' };

  beforeEach(async () => {
    devices.push(front);
    await camera.start();
    await camera.switchToNext();
    loadPage();
  });

  it('opens the chosen camera', async () => {
    await camera.start();
    expect(current().device.deviceId).toBe('front');
  });

  it('finds it by its label if the browser has given it a new ID', async () => {
    devices[1] = { ...front, deviceId: 'renamed' };
    await camera.start();
    expect(current().device.deviceId).toBe('renamed');
  });

  it('uses another camera only for as long as the chosen one is gone', async () => {
    devices.pop();
    await camera.start();
    expect(current().device.deviceId).toBe('back');
    devices.push(front);
    await camera.start();
    expect(current().device.deviceId).toBe('front');
  });

  it('uses another camera if the chosen one is busy, and can switch past it', async () => {
    devices.splice(1, 1, { ...front, isBusy: true }, { deviceId: 'wide' });
    await camera.start();
    expect(current().device.deviceId).toBe('back');
    await camera.switchToNext();
    expect(current().device.deviceId).toBe('wide');
  });

  it('does not ask again if access is refused', async () => {
    const request = vi.spyOn(navigator.mediaDevices, 'getUserMedia');
    trouble = 'NotAllowedError';
    await expect(camera.start()).rejects.toMatchObject({ kind: 'denied' });
    expect(request).toHaveBeenCalledOnce();
  });
});

describe('camera errors', () => {
  it.each([
    ['NotAllowedError', 'denied'],
    ['NotFoundError', 'missing'],
    ['NotReadableError', 'busy'],
    ['TypeError', 'failed'],
  ])('reports %s as %s', async (name, expected) => {
    trouble = name;
    const error = await camera.start().catch((caught: unknown) => caught);
    expect(error).toBeInstanceOf(CameraError);
    expect((error as CameraError).kind).toBe(expected);
    expect(camera.isOn).toBe(false);
  });

  it('reports a stream that ends unexpectedly, but not one that is stopped', async () => {
    await camera.start();
    current().dispatchEvent(new Event('ended'));
    expect(ended).toBe(1);
    camera.stop();
    current().dispatchEvent(new Event('ended'));
    expect(ended).toBe(1);
  });
});
