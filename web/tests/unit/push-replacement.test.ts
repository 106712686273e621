import { expect, test } from 'vitest';
import { getReplacementOptions, parsePushPayload } from '../../src/notifications/push/push';

test.each([
  ['{"id":"m1","tag":"m1"}', 'm1', false],
  ['{"id":"m1.0123456789abcdef","tag":"m1.0123456789abcdef"}', 'm1', false],
  ['{"id":"m1.0123456789abcdef","tag":"m1"}', 'm1', false],
  ['{"id":"m1","tag":"topic:a.b"}', 'topic:a.b', true],
  ['invalid', 'actors', false],
])('the push %s replaces the notification %s', (text, tag, renotify) => {
  expect(getReplacementOptions(parsePushPayload(text))).toEqual({ tag, renotify });
});
