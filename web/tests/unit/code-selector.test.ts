import { beforeEach, describe, expect, it } from 'vitest';
import type { CodeSet } from '../../src/shared/camera/zxing-options';
import { CodeSelector } from '../../src/tallying/scanner/input/code-selector';

let selector: CodeSelector;
let nowMs: number;

beforeEach(() => {
  selector = new CodeSelector();
  nowMs = 0;
});

/** Shows the codes for some frames of 100 ms, and returns the readings of each scan. */
const show = (texts: string[], frames: number, codeSet: CodeSet = 'all') =>
  Array.from({ length: frames }, () => selector.recordFrame(texts, (nowMs += 100), codeSet))
    .flat()
    .map(({ text, alternatives }) => [text, ...alternatives]);

describe('CodeSelector', () => {
  it.each<CodeSet>(['qr', 'all'])('prefers our own code when it reads %s', (codeSet) => {
    expect(show(['shop', 'AC1:A'], 5, codeSet)).toEqual([['AC1:A']]);
    expect(show(['shop'], 30, codeSet)).toEqual([]);
  });

  it('reports our own codes at once, even next to each other', () => {
    expect(show(['AC1:A'], 1)).toEqual([['AC1:A']]);
    expect(show(['AC1:A', 'AC1:B'], 1)).toEqual([['AC1:B']]);
  });

  it('ignores a barcode that is read in only one frame', () => {
    expect([...show(['misread'], 1), ...show(['12345670'], 5)]).toEqual([['12345670']]);
  });

  it('does not scan our code after the barcode on the same ticket', () => {
    expect(show(['shop'], 2)).toEqual([['shop']]);
    expect([...show(['shop', 'AC1:A'], 1), ...show(['AC1:A'], 30)]).toEqual([]);
  });

  it('scans the other code if the first one belongs to no ticket', () => {
    show(['advert'], 2);
    show(['advert', 'AC1:A'], 1);
    selector.rejectLastScan();
    expect(show(['advert', 'AC1:A'], 30)).toEqual([['AC1:A']]);
  });

  it('reports two barcodes on a ticket as one scan', () => {
    expect(show(['advert', 'shop', 'shop'], 30)).toEqual([['advert', 'shop']]);
  });

  it('scans once if the two codes of a ticket are read in alternate frames', () => {
    const scans = Array.from({ length: 20 }, () => [...show(['shop'], 2), ...show(['AC1:A'], 1)]);
    expect(scans.flat()).toEqual([['shop']]);
  });

  it('scans the next ticket once the previous one has left', () => {
    expect([...show(['first'], 3), ...show(['second'], 12)]).toEqual([['first'], ['second']]);
  });
});
