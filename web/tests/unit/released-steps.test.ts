import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { computeDatabaseChecksums } from '../../fixtures/step-checksums';

const fixtures = join(import.meta.dirname, '../../../tests/Fixtures');
const steps = join(import.meta.dirname, '../../../migrations/Steps');

describe.each(readdirSync(steps))('the folder migrations/Steps/%s', (release) => {
  it('has only steps of its own release', () => {
    const files = Object.keys(computeDatabaseChecksums(release));
    const sources = files.map((file) => readFileSync(join(steps, release, file), 'utf8')).join('\n');

    const named = Array.from(sources.matchAll(/\[Step\("([^"]+)"/g), (match) => match[1]);

    expect(named.filter((other) => other !== release)).toEqual([]);
  });

  if (existsSync(join(fixtures, release))) {
    it('has not changed since that release', () => {
      const released: unknown = JSON.parse(readFileSync(join(fixtures, release, 'steps.json'), 'utf8'));

      expect(computeDatabaseChecksums(release)).toEqual(released);
    });
  }
});
