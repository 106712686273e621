import { expect, test } from 'vitest';
import { listDetails } from '../../src/tallying/scanner/roll/roll-details';

test('a sign-up answer for several people puts them in the group of that answer', () => {
  const details = { Bus: 'Bus 1 (north)\u00a0(one answer for a group of 2)', Group: 'Owls (6 to 8)' };

  expect(listDetails({ data: {}, details })).toEqual([
    ['Bus', 'Bus 1 (north)'],
    ['Group', 'Owls (6 to 8)'],
  ]);
});
