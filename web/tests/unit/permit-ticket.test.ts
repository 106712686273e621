import { expect, it } from 'vitest';
import { listLabelledFields } from '../../src/tallying/scanner/result/permit-ticket';
import { explainRefusal } from '../../src/tallying/scanner/result/refusal-texts';
import type { ScanResult } from '../../src/tallying/scanner/evaluation/scan-result';
import { getTitle } from '../../src/tallying/scanner/result/scan-result-view';
import { defaultRules } from '../../src/tallying/admission/rules';

const data = { Autorisation: '500002', Prénom: '*d*', Nom: '*o******', Naissance: '10/12/1990' };

it("labels a permit's fields in the scanner's language", () =>
  expect(listLabelledFields(data)).toEqual([
    ['Permit number', '500002'],
    ['Date of birth', '10/12/1990'],
  ]));

it.each([
  { Nom: 'Roy', Autorisation: 'oui' },
  { name: 'Ada Roy', Autorisation: '12' },
])("keeps the labels of an organiser's own list: %j", (own) =>
  expect(listLabelledFields(own)).toEqual([['Autorisation', own.Autorisation]]),
);

it("names the first day of a permit that starts later, also west of its office's time zone", () => {
  const validityStart = Date.parse('2027-03-08T00:00:00+01:00') / 1000;
  const ticket = { data, revoked: false, validityStart, validityEnd: null };
  const rules = { ...defaultRules, timeZone: 'Europe/London' };
  const context = { rules, zone: 'main', ticket, now: validityStart - 86_400 };
  const result = { tone: 'refused', reason: 'early', certificate: ticket } as unknown as ScanResult;

  expect(getTitle(result, context, false)).toBe('Not valid today');
  expect(explainRefusal('early', context)).toMatch(/^Valid from \D*8\D+2027/);
});
