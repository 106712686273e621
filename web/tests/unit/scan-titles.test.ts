import { expect, it } from 'vitest';
import type { ScanResult } from '../../src/reader/scan-result';
import { getTitle } from '../../src/reader/scan-result-view';
import { defaultRules } from '../../src/shared/admission/rules';

it.each([
  [{ tone: 'refused', reason: 'unsynced-barcode' }, 'Cannot be checked offline'],
  [{ tone: 'refused', reason: 'unknown-barcode' }, 'Refused'],
])('gives %j the title "%s"', (result, title) => {
  expect(getTitle(result as ScanResult, { rules: defaultRules, zone: 'main', now: 0 }, false)).toBe(title);
});
