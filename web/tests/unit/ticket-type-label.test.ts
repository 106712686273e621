import { expect, it } from 'vitest';
import { getTypeColour } from '../../src/tallying/scanner/ui/ticket-type-label';
import { parseRules } from '../../src/tallying/admission/parsing';

it.each([
  ['vip', '#aa00ff'],
  ['a', '#0a7580'],
])('gives the type %s the colour of its badge, from the stored rules alone', (type, colour) => {
  const rules = parseRules({ timeZone: 'UTC', zones: {}, types: { vip: { colour: '#aa00ff' } } });

  expect(getTypeColour(rules, type)).toBe(colour);
});
