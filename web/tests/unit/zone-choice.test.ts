import { describe, expect, it } from 'vitest';
import { chooseZone, restoreZone } from '../../src/tallying/scanner/session/zone-choice';
import { south, storedReader } from '../kit/readers';

const reader = { ...storedReader(south, 'Bus'), zones: ['main', 'museum', 'park'] };

describe('the chosen zone', () => {
  it('is remembered for that reader only', () => {
    chooseZone(reader, 'museum');
    expect(restoreZone(reader).zone).toBe('museum');
    expect(restoreZone({ ...reader, id: 'another' }).zone).toBe('main');
  });

  it('gives way to the default when the reader loses it, and does not return by itself', () => {
    chooseZone(reader, 'museum');
    expect(restoreZone({ ...reader, zones: ['main', 'park'] }).zone).toBe('main');
    expect(restoreZone(reader).zone).toBe('main');
  });
});
