import { describe, expect, it } from 'vitest';
import type { PrintContext } from '../../src/print/file-upload';
import { MissingPrints } from '../../src/print/missing-prints';
import type { FilePrint } from '../../src/print/print-api';

const print: FilePrint = {
  id: 'a',
  at: '2026-11-23T03:00:00Z',
  terminalName: 'Hall',
  sheets: 2,
  refund: null,
};

async function report(answer: object): Promise<MissingPrints> {
  const context = {
    api: { reportMissingPrint: () => Promise.resolve(answer) },
    configuration: { maxSize: 1, maxSheets: 1, formats: ['pdf'] },
  };
  const prints = new MissingPrints(context as unknown as PrintContext);
  prints.update([print]);
  await prints.report('AB12CD', print.id, null);
  return prints;
}

describe('MissingPrints', () => {
  it('says that a job was cancelled only until the next print', async () => {
    const prints = await report({ kind: 'ok', value: { isCancelled: true, refund: null } });
    prints.update([]);
    expect(prints.isCancelled).toBe(true);

    prints.update([{ ...print, id: 'b' }]);
    expect(prints.isCancelled).toBe(false);
  });

  it('leaves a report unconfirmed until a poll shows that it arrived', async () => {
    const prints = await report({ kind: 'refused', status: 503, code: 'unavailable', message: '' });
    prints.update([print]);
    expect(prints.problem?.key).toBe('change-unconfirmed');

    prints.update([{ ...print, refund: 'requested' }]);
    expect(prints.problem).toBeNull();
  });

  it('tells someone who only knows the PIN that the owner has to ask', async () => {
    const prints = await report({ kind: 'refused', status: 403, code: 'print_foreign', message: '' });
    expect(prints.problem?.key).toBe('not-your-print');
  });
});
