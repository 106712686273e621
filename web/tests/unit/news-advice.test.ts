import { afterEach, expect, test, vi } from 'vitest';
import { getAdvice } from '../../src/notifications/news/advice';

afterEach(() => {
  vi.unstubAllGlobals();
});

test.each([
  ['iPhone', 5, null, 'Add to Home Screen'],
  ['Macintosh', 5, null, 'Add to Home Screen'],
  ['Macintosh', 0, null, 'another browser'],
  ['iPhone', 5, 'denied', 'Open Settings'],
  ['Android', 5, 'denied', 'site settings'],
])('advises %s with %i touch points and permission %s', (userAgent, maxTouchPoints, permission, advice) => {
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal('navigator', { userAgent, maxTouchPoints, serviceWorker: {} });
  if (permission) {
    vi.stubGlobal('Notification', { permission });
    vi.stubGlobal('PushManager', {});
  }

  expect(getAdvice()).toContain(advice);
});

test('blames the address, not the browser, on a page without HTTPS', () => {
  vi.stubGlobal('isSecureContext', false);

  expect(getAdvice()).toContain('https://');
});
