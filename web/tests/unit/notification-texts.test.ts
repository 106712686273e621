import { afterEach, describe, expect, it } from 'vitest';
import { describeSubscriptionError } from '../../src/notifications/texts';
import { ApiError } from '../../src/ui/http';
import { useLanguage } from '../kit/language';

afterEach(() => useLanguage('en'));

describe('describeSubscriptionError', () => {
  it.each([
    ['offline', /^Keine Verbindung\./],
    ['denied', /^Die Benachrichtigungen sind noch deaktiviert\./],
    ['unsupported', /^Ihr Browser blockiert Websitedaten\./],
    ['too_many_devices', /\(Zu viele Geräte\)/],
  ])('describes the code %s in the page’s language', (code, expected) => {
    useLanguage('de');
    expect(describeSubscriptionError(new ApiError(code, 'Zu viele Geräte'))).toMatch(expected);
  });
});
