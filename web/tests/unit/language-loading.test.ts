import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { getPreferredLanguages } from '../../src/i18n/preference';
import { CatalogRecovery } from '../../src/terminal/catalog-recovery';
import { sessionData } from '../../src/ui/site-data';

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
