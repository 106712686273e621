import { afterEach, describe, expect, it, vi } from 'vitest';
import { describeSubscriptionError } from '../../src/notifications/common/texts';
import { ApiError, requestOrThrow } from '../../src/shared/network/http';
import { useLanguage } from '../kit/language';

afterEach(() => useLanguage('en'));
afterEach(() => vi.unstubAllGlobals());

describe('describeSubscriptionError', () => {
  it.each([
    ['offline', /^Der Dienst ist nicht erreichbar\./],
    ['denied', /^Die Benachrichtigungen sind noch deaktiviert\./],
    ['unsupported', /^Ihr Browser blockiert Websitedaten\./],
    ['too_many_devices', /\(Zu viele Geräte\)/],
  ])('describes the code %s in the page’s language', (code, expected) => {
    useLanguage('de');
    expect(describeSubscriptionError(new ApiError(code, 'Zu viele Geräte'))).toMatch(expected);
  });

  it.each([
    ['QuotaExceededError', 'storage is full'],
    ['AbortError', 'push service is not responding'],
  ])('names the cause of the browser’s %s', (name, words) => {
    expect(describeSubscriptionError(new DOMException('', name))).toContain(words);
  });

  it.each([
    [400, 'Notification settings could not be changed (No).'],
    // The reason for this status already says how long to wait.
    [429, 'Notification settings could not be changed (No).'],
    [503, 'The service is unavailable. The fault is on our side. Try again in a minute.'],
  ])('suggests another try after the status %i only if it can help', async (status, expected) => {
    vi.stubGlobal('fetch', () => Promise.resolve(new Response('{"detail":"No."}', { status })));
    expect(await requestOrThrow<string>('/subscribe').catch(describeSubscriptionError)).toBe(expected);
  });
});
