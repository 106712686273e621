import { expect, it } from 'vitest';
import { mergeTopicIds } from '../../src/notifications/news/subscription';

it('keeps a topic that another tab has added', () => {
  expect(mergeTopicIds(['roads'], ['roads', 'pool'], ['roads', 'school'])).toEqual([
    'roads',
    'school',
    'pool',
  ]);
});

it('removes the topics that either tab has unticked', () => {
  expect(mergeTopicIds(['roads', 'pool', 'school'], ['pool', 'school'], ['roads', 'school'])).toEqual([
    'school',
  ]);
});
