import { describe, expect, it } from 'vitest';
import { canReport, FilePrints } from '../../src/printing/print-page/files/file-prints';
import type { PrintContext } from '../../src/printing/print-page/print-context';
import { describePrint } from '../../src/printing/print-page/files/job-status';
import type { FilePrint } from '../../src/printing/print-page/api/print-api';
import type { PrintJob } from '../../src/printing/common/jobs';

const print: FilePrint = {
  id: 'a',
  at: '2026-11-23T03:00:00Z',
  terminalName: 'Hall',
  state: 'stopped',
  reason: null,
  fault: null,
  ordered: 8,
  printed: 3,
  canCancel: true,
  refund: null,
};
const unavailable = { kind: 'refused', status: 503, code: 'unavailable', message: '' };

const list = (part: Partial<FilePrint> = {}) => ({ prints: [{ ...print, ...part }], uncountedPrints: [] });

function createPrints(answer: object): FilePrints {
  const respond = () => Promise.resolve(answer);
  const context = {
    api: { reportMissingPrint: respond, cancelPrint: respond },
    configuration: { maxSize: 1, maxSheets: 1, formats: ['pdf'] },
  };
  const prints = new FilePrints(context as unknown as PrintContext);
  prints.update(list());
  return prints;
}

describe('FilePrints', () => {
  it('lists all prints newest first, and offers a refund only for those that count', () => {
    const prints = createPrints({});
    prints.update({
      prints: [{ ...print, id: 'c', at: '2026-11-23T05:00:00Z', refund: 'declined' }, print],
      uncountedPrints: [{ ...print, id: 'b', at: '2026-11-23T04:00:00Z' }],
    });
    expect(prints.all.map(({ id }) => id)).toEqual(['c', 'b', 'a']);
    expect(prints.all.map(canReport)).toEqual([false, false, true]);
  });

  it('finds the print of a job among similar ones', () => {
    const prints = createPrints({});
    const later = { ...print, id: 'b', at: '2026-11-23T04:00:00Z' };
    prints.update({ prints: [later, print], uncountedPrints: [] });
    const find = (queuedAt: string) =>
      prints.findByJob({ state: 'stopped', terminalName: 'Hall', queuedAt } as PrintJob)?.id;
    expect([find('2026-11-23T02:59:00Z'), find('2026-11-23T03:59:00Z')]).toEqual(['a', 'b']);
  });

  it('leaves a report unconfirmed until a poll shows that it arrived', async () => {
    const prints = createPrints(unavailable);
    await prints.report('AB12CD', print.id, null);
    prints.update(list());
    expect(prints.problem?.key).toBe('change-unconfirmed');

    prints.update(list({ refund: 'requested' }));
    expect(prints.problem).toBeNull();
  });

  it('leaves a cancellation unconfirmed until a poll shows that it arrived', async () => {
    const prints = createPrints(unavailable);
    await prints.cancel('AB12CD', print.id);
    prints.update(list());
    expect(prints.problem?.key).toBe('change-unconfirmed');

    prints.update(list({ state: 'cancelled', canCancel: false }));
    expect(prints.problem).toBeNull();
  });

  it('reports a refused cancellation only while the print is under way', async () => {
    const prints = createPrints({ ...unavailable, status: 409 });
    await prints.cancel('AB12CD', print.id);
    prints.update(list({ state: 'printing', canCancel: false }));
    expect(prints.problem?.key).toBe('job-taken');

    prints.update(list({ state: 'done', canCancel: false }));
    expect(prints.problem).toBeNull();
  });

  it('tells someone who only knows the PIN that the owner has to ask, until the next print', async () => {
    const prints = createPrints({ kind: 'refused', status: 403, code: 'print_foreign', message: '' });
    await prints.report('AB12CD', print.id, null);
    prints.update(list());
    expect(prints.problem?.key).toBe('not-your-print');

    prints.update({ prints: [print, { ...print, id: 'b' }], uncountedPrints: [] });
    expect(prints.problem).toBeNull();
  });
});

describe('the text of an earlier print', () => {
  it.each<[Partial<FilePrint>, string]>([
    [{ state: 'done', printed: 8 }, '8 sheets came out.'],
    [
      { state: 'cancelled', reason: 'replaced', fault: 'paper-jam' },
      'Cancelled, because this file, or one sent with it, was sent again. 3 sheets came out. 5 sheets were not counted. Reported at the time: “The printer has a paper jam.”',
    ],
    [
      { state: 'failed', reason: 'toner-out', printed: 0 },
      'Printing failed. No sheets were counted. Reported at the time: “The printer is out of toner.”',
    ],
    [
      { state: 'stopped', reason: 'paper-out', fault: 'paper-out' },
      'Printing is paused. The printer is out of paper. Sheets counted so far: 3.',
    ],
    [
      { state: 'failed', reason: 'membership-ended', printed: 0 },
      'The terminal refused your PIN, because your membership had ended. No sheets were counted.',
    ],
  ])('%j', (part, text) => expect(describePrint({ ...print, ...part })).toBe(text));
});
