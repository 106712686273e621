import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { FakeStorage } from '../kit/fake-storage';

const minuteMs = 60_000;
const ivanov = { surname: 'Ivanov', number: '1015000' };
const essay = { pin: 'AB12CD', name: 'essay.pdf', expiresAt: Number.MAX_SAFE_INTEGER };

let device: FakeStorage;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date', 'setInterval'] });
  device = new FakeStorage();
  vi.stubGlobal('localStorage', device);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Loads a page in a tab. The pages that were loaded before are frozen until their `resume` is called. */
async function load(tab = new FakeStorage()) {
  const events = new EventTarget();
  const reload = vi.fn();
  const body = { hidden: false };
  const resume = () => vi.stubGlobal('sessionStorage', tab);
  const now = Date.now();
  vi.clearAllTimers();
  vi.setSystemTime(now);
  vi.resetModules();
  resume();
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  vi.spyOn(performance, 'now').mockReturnValue(0);
  const { Visit } = await import('../../src/shared/visit/visit');
  const page = {
    ...(await import('../../src/shared/visit/visitor-storage')),
    ...(await import('../../src/printing/print-page/storage/device-storage')),
    ...(await import('../../src/migrations/saved-visitor')),
    tab,
    reload,
    body,
    isUploading: false,
    resume,
    fire(type: string) {
      resume();
      vi.stubGlobal('location', { reload });
      vi.stubGlobal('document', { body });
      events.dispatchEvent(new Event(type));
    },
  };
  const visit = new Visit({ hasVisitor: () => true, isBusy: () => page.isUploading, onCheck() {} });
  page.fire('pageshow');
  return Object.assign(page, { visit });
}

async function signIn() {
  const page = await load();
  page.saveOwner(ivanov);
  page.addSavedFile(essay, 0);
  page.savePrinterSecret('secret', false);
  page.saveUserToken('usr_token');
  return page;
}

const sleepFor = (ms: number) => vi.setSystemTime(Date.now() + ms);
const dump = (...storages: FakeStorage[]) => storages.flatMap(({ values }) => [...values.values()]).join();
const personalValues = /Ivanov|1015000|AB12CD|essay|secret|usr_token/;

describe('a visit on a shared device', () => {
  it('survives a reload, but is in no other tab', async () => {
    const page = await signIn();
    page.fire('pagehide');
    expect((await load(page.tab)).loadOwner()).toEqual(ivanov);
    expect((await load()).loadOwner()).toBeNull();
    expect(dump(device)).not.toMatch(personalValues);
  });

  it('ends five minutes after the last input, with a warning', async () => {
    const page = await signIn();
    vi.advanceTimersByTime(4.5 * minuteMs);
    expect(page.visit.isEndingSoon).toBe(true);
    page.fire('keydown');
    expect(page.visit.isEndingSoon).toBe(false);
    vi.advanceTimersByTime(4.9 * minuteMs);
    expect(page.reload).not.toHaveBeenCalled();
    vi.advanceTimersByTime(0.1 * minuteMs);
    expect(page.reload).toHaveBeenCalledOnce();
    expect(page.body.hidden).toBe(true);
    expect(dump(device, page.tab)).not.toMatch(personalValues);
    expect((await load(page.tab)).visit.followsExpiry).toBe(true);
  });

  it.each(['pointermove', 'pageshow', 'visibilitychange'])(
    'ends at the first %s after a sleep',
    async (type) => {
      const page = await signIn();
      page.isUploading = true;
      sleepFor(60 * minuteMs);
      page.fire(type);
      expect(page.reload).toHaveBeenCalledOnce();
    },
  );

  it('ends if the clock is set back', async () => {
    const page = await signIn();
    sleepFor(-60 * minuteMs);
    page.fire('focus');
    expect(page.loadOwner()).toBeNull();
  });

  it('lasts while a file is uploaded', async () => {
    const page = await signIn();
    page.isUploading = true;
    vi.advanceTimersByTime(20 * minuteMs);
    expect(page.loadOwner()).toEqual(ivanov);
  });

  it('is not saved again by a late response', async () => {
    const page = await signIn();
    page.visit.clearEverywhere();
    page.addSavedFile(essay, 0);
    expect(dump(device, page.tab)).not.toMatch(personalValues);
  });

  it('does not return when a closed tab is reopened', async () => {
    const page = await signIn();
    page.fire('pagehide');
    sleepFor(2_000);
    await load(page.tab);
    expect(dump(page.tab)).not.toMatch(personalValues);
  });

  it('continues after a short look at another page', async () => {
    const page = await signIn();
    page.fire('pageswap');
    page.fire('pagehide');
    sleepFor(minuteMs);
    expect((await load(page.tab)).loadOwner()).toEqual(ivanov);
  });

  it('does not return by Back after it has ended on another page', async () => {
    const first = await signIn();
    sleepFor(10 * minuteMs);
    await load(first.tab);
    first.fire('pageshow');
    expect(first.reload).toHaveBeenCalledOnce();
  });

  it('is cleared by another tab, even if its own is frozen or discarded', async () => {
    const frozen = await signIn();
    const discarded = await signIn();
    (await load()).visit.clearEverywhere();
    frozen.fire('storage');
    await load(discarded.tab);
    expect(frozen.reload).toHaveBeenCalledOnce();
    expect(dump(frozen.tab, discarded.tab)).not.toMatch(personalValues);
  });
});

describe('an own device', () => {
  it('remembers its visitor, without the user token, until that is cleared', async () => {
    (await signIn()).setOwnDevice(true);
    sleepFor(1_000 * minuteMs);
    const later = await load();
    vi.advanceTimersByTime(10 * minuteMs);
    expect([later.loadOwner(), later.loadUserToken()]).toEqual([ivanov, null]);
    later.visit.clearEverywhere();
    expect((await load()).isOwnDevice()).toBe(false);
    expect(dump(device)).not.toMatch(personalValues);
  });

  it('keeps nothing once the statement is taken back', async () => {
    const page = await signIn();
    page.setOwnDevice(true);
    page.setOwnDevice(false);
    expect(page.loadOwner()).toEqual(ivanov);
    expect(dump(device)).not.toMatch(personalValues);
  });

  it('takes the files of another tab only when that tab says so too', async () => {
    const other = await signIn();
    other.addSavedFile({ ...essay, pin: 'OTHER1' }, 0);
    (await signIn()).setOwnDevice(true);
    other.resume();
    expect(other.isOwnDevice()).toBe(false);
    other.setOwnDevice(true);
    expect(other.loadSavedFiles(0).map(({ pin }) => pin)).toEqual(['OTHER1', 'AB12CD']);
  });
});

describe('what an earlier release has kept', () => {
  beforeEach(() => {
    device.setItem('actors.print.files', JSON.stringify([essay]));
    device.setItem('actors.print.printer', '"secret"');
  });

  it('returns only to the member who enters the same details', async () => {
    device.setItem('actors.print.owner', JSON.stringify(ivanov));
    const page = await load();
    await page.sealSavedPrintVisitor();
    await page.sealSavedPrintVisitor();
    expect(dump(device)).not.toMatch(personalValues);
    const nothing = { files: [], printer: null };
    expect(await page.takeEarlierValues({ ...ivanov, number: '1015001' }, 0)).toEqual(nothing);
    expect(await page.takeEarlierValues({ surname: 'IVANOV', number: '0 101-5000' }, 0)).toEqual({
      files: [essay],
      printer: { secret: 'secret', isFromLink: false },
    });
    expect(device.values.size).toBe(0);
  });

  it('is deleted if it has no member', async () => {
    await (await load()).sealSavedPrintVisitor();
    expect(device.values.size).toBe(0);
  });
});
