import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { setLanguage, setUpLanguage } from '../../src/shared/i18n/page';
import { getPreferredLanguages } from '../../src/shared/i18n/preference';
import { CatalogRecovery } from '../../src/printing/terminal/catalog-recovery';
import { sessionData } from '../../src/shared/browser/site-data';

function createStorage() {
  const values = new Map<string, string>();
  return {
    getItem: (key: string) => values.get(key) ?? null,
    setItem: (key: string, value: string) => values.set(key, value),
    removeItem: (key: string) => values.delete(key),
  };
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('prefers the language in the URL to the saved one, and that to those of the browser', () => {
  vi.stubGlobal('location', { search: '?language=fr' });
  vi.stubGlobal('document', { cookie: 'other=1; actors-language=en' });
  vi.stubGlobal('navigator', { languages: ['de'] });
  expect(getPreferredLanguages()).toEqual(['fr', 'en', 'de']);
});

it.each([
  ['', 'ru'],
  ['actors-language=en', 'en'],
])('moves a language from local storage to the cookie, unless that has one: "%s"', (cookie, expected) => {
  const storage = createStorage();
  storage.setItem('actors.print.language', 'ru');
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('location', { search: '' });
  vi.stubGlobal('document', { cookie });
  vi.stubGlobal('navigator', { languages: ['de'] });
  expect(getPreferredLanguages()).toEqual([expected, 'de']);
  expect(storage.getItem('actors.print.language')).toBeNull();
});

it('keeps the language and says so if another cannot be downloaded, until the next choice', async () => {
  const reported: string[] = [];
  let validity = '';
  const selector = {
    value: '',
    append: vi.fn(),
    addEventListener: vi.fn(),
    setAttribute: vi.fn(),
    setCustomValidity: (message: string) => (validity = message),
    reportValidity: () => reported.push(validity),
  };
  vi.stubGlobal('location', new URL('https://example.org/reader'));
  vi.stubGlobal('navigator', { languages: ['en'] });
  vi.stubGlobal('console', { warn: vi.fn() });
  vi.stubGlobal('document', {
    cookie: '',
    documentElement: { dataset: {} },
    createElement: (tag: string) => (tag === 'select' ? selector : { append: vi.fn() }),
    getElementById: () => null,
    querySelectorAll: () => [],
  });
  await setUpLanguage([
    { code: 'en', name: 'English' },
    { code: 'ar', name: 'العربية', load: () => Promise.reject(new Error('offline')) },
  ]);

  selector.value = 'ar';
  await setLanguage('ar');
  expect(selector.value).toBe('en');
  expect(document.documentElement).toMatchObject({ lang: 'en', dir: 'ltr' });

  await setLanguage('en');
  expect(reported).toEqual([expect.stringContaining('could not be loaded'), '']);
});

describe('CatalogRecovery', () => {
  const reload = vi.fn();

  function loadPage(missingLanguages: string[]): void {
    new CatalogRecovery(() => true).start(missingLanguages);
    vi.runAllTimers();
  }

  beforeEach(() => {
    reload.mockClear();
    vi.useFakeTimers();
    vi.stubGlobal('window', globalThis);
    vi.stubGlobal('location', { reload });
    vi.stubGlobal('sessionStorage', createStorage());
    sessionData.removeItem('actors.terminal.catalog-reloads');
  });

  it('waits until the terminal is connected and unused', () => {
    let canReload = false;
    const recovery = new CatalogRecovery(() => canReload);
    recovery.start(['fr']);
    vi.advanceTimersByTime(170_000);
    canReload = true;
    recovery.postpone();
    vi.advanceTimersByTime(59_000);
    expect(reload).not.toHaveBeenCalled();
    vi.advanceTimersByTime(1_000);
    expect(reload).toHaveBeenCalledOnce();
  });

  it('gives up after three reloads, until all catalogs have loaded again', () => {
    for (let attempt = 0; attempt < 5; attempt++) loadPage(['fr']);
    loadPage([]);
    expect(reload).toHaveBeenCalledTimes(3);
    loadPage(['fr']);
    expect(reload).toHaveBeenCalledTimes(4);
  });

  it('does not reload if it cannot count the reloads', () => {
    vi.stubGlobal('sessionStorage', undefined);
    loadPage(['fr']);
    expect(reload).not.toHaveBeenCalled();
  });
});
