import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { InstallationOffer } from '../../src/tallying/scanner/device/installation';
import type { Notice, NoticeId } from '../../src/tallying/scanner/ui/notices';

let browser: EventTarget;
let memory: Map<string, string>;
let shown: (Notice & { readonly id: NoticeId }) | null;
let installation: InstallationOffer;
let hasUnsentScans: boolean;
let prompts: number;
let answer: 'accepted' | 'dismissed';

beforeEach(() => {
  browser = new EventTarget();
  memory = new Map();
  shown = null;
  prompts = 0;
  answer = 'accepted';
  vi.stubGlobal('self', browser);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => memory.get(key) ?? null,
    setItem: (key: string, value: string) => memory.set(key, value),
  });
  hasUnsentScans = false;
});

async function openPage(device: object = { userAgent: 'Android' }): Promise<void> {
  vi.stubGlobal('navigator', device);
  installation = new InstallationOffer(
    { show: (id, notice) => (shown = { id, ...notice }), hide: () => (shown = null) },
    () => Promise.resolve(hasUnsentScans),
  );
  installation.listen();
  await installation.refresh();
}

afterEach(() => vi.unstubAllGlobals());

/** Fires `beforeinstallprompt` and returns whether the browser's own banner was suppressed. */
async function offer(): Promise<boolean> {
  const event = Object.assign(new Event('beforeinstallprompt', { cancelable: true }), {
    prompt: () => {
      prompts++;
      return Promise.resolve({ outcome: answer });
    },
  });
  browser.dispatchEvent(event);
  await installation.refresh();
  return event.defaultPrevented;
}

const press = async (index: number) => {
  shown!.actions![index]![1]();
  await Promise.resolve();
  await Promise.resolve();
};

describe('installation', () => {
  beforeEach(() => openPage());

  it('is offered in a notice and installs the app', async () => {
    expect(await offer()).toBe(true);
    expect(shown?.id).toBe('install');
    await press(0);
    expect([prompts, shown]).toEqual([1, null]);
    await offer();
    expect(shown).not.toBeNull();
  });

  it('is not offered for a week after "later" or a dismissed prompt', async () => {
    await offer();
    await press(1);
    await offer();
    expect([prompts, shown]).toEqual([0, null]);

    memory.clear();
    answer = 'dismissed';
    await offer();
    await press(0);
    await offer();
    expect([prompts, shown]).toEqual([1, null]);
  });

  it('is not offered any more once installed', async () => {
    await offer();
    browser.dispatchEvent(new Event('appinstalled'));
    expect(shown).toBeNull();
  });

  it('is not offered while scans are unsent, or after the first scan', async () => {
    hasUnsentScans = true;
    await offer();
    expect(shown).toBeNull();
    hasUnsentScans = false;
    await installation.refresh();
    expect(shown).not.toBeNull();
    installation.handleScan();
    await offer();
    expect(shown).toBeNull();
  });
});

describe('installation on iOS', () => {
  it.each([
    [{ userAgent: 'iPhone' }, true],
    [{ userAgent: 'Macintosh', maxTouchPoints: 5 }, true],
    [{ userAgent: 'Macintosh', maxTouchPoints: 0 }, false],
    [{ userAgent: 'iPhone', standalone: true }, false],
  ])('on %j is explained: %s', async (device, isExplained) => {
    await openPage(device);
    expect(shown?.text().includes('Add to Home Screen') ?? false).toBe(isExplained);
  });

  it('stays dismissed', async () => {
    await openPage({ userAgent: 'iPhone' });
    await press(0);
    await openPage({ userAgent: 'iPhone' });
    expect(shown).toBeNull();
  });
});
