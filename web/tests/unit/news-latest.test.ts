import { expect, test } from 'vitest';
import { selectLatest } from '../../src/notifications/news/latest';
import type { NewsMessage } from '../../src/notifications/news/subscription';

const hour = 3_600_000;

function createMessage(summary: string, hours: number, topicId: string, urgent = false): NewsMessage {
  const sentAt = new Date(hours * hour).toISOString();
  return { sentAt, topicId, topicName: topicId, origin: '', summary, body: '', url: null, urgent };
}

const messages = [
  createMessage('Parking', 4, 'flood'),
  createMessage('Menu', 3, 'canteen'),
  createMessage('Bridge closed', 2, 'flood', true),
  createMessage('Water rising', 1, 'flood', true),
];

test.each([
  [5, ['Bridge closed', 'Parking', 'Menu']],
  [26, ['Parking', 'Menu']],
])('at hour %i, the top of the page has %j', (hours, expected) => {
  expect(selectLatest(messages, hours * hour).map(({ summary }) => summary)).toEqual(expected);
});
