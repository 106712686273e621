import { expect, it } from 'vitest';
import type { ScanResult } from '../../src/tallying/scanner/evaluation/scan-result';
import { getTitle } from '../../src/tallying/scanner/result/scan-result-view';
import { parseRules } from '../../src/tallying/admission/parsing';
import { defaultRules } from '../../src/tallying/admission/rules';

it.each([
  [{ tone: 'unchecked', reason: 'offline-code' }, 'Cannot be checked offline'],
  [{ tone: 'unchecked', reason: 'unsynced-barcode' }, 'Cannot be checked offline'],
  [{ tone: 'refused', reason: 'unknown-barcode' }, 'Refused'],
])('gives %j the title "%s"', (result, title) => {
  expect(getTitle(result as ScanResult, { rules: defaultRules, zone: 'main', now: 0 }, false)).toBe(title);
});

it.each([
  [{ policy: 'limited', max: 10 }, 'Checked in'],
  [{ policy: 'afterExit' }, 'Checked back in'],
])('gives a second entry under %j the title "%s"', (main, title) => {
  const context = { rules: parseRules({ zones: { main } }), zone: 'main', now: 0 };
  expect(getTitle({ tone: 'admitted', returning: true } as ScanResult, context, false)).toBe(title);
});
