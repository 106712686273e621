import { describe, expect, it, vi } from 'vitest';
import { CupsPrinter } from '../../src/printing/terminal/printers/cups-printer';
import {
  Launcher,
  type LauncherRequest,
  type LauncherStatus,
} from '../../src/printing/terminal/printers/launcher';

// Every file has three pages, of which the second has a form. A PDF of pictures is the list of its pages.
vi.mock('../../src/printing/common/pdf', () => {
  const page = { getViewport: () => ({ width: 595, height: 842 }) };
  return { openPdf: () => ({ numPages: 3, getPage: () => page, loadingTask: { destroy: () => {} } }) };
});
vi.mock('../../src/printing/common/annotations', () => ({
  findAnnotatedPages: (_pdf: unknown, pages: number[]) => (pages.includes(2) ? [2] : []),
}));
vi.mock('../../src/printing/terminal/printers/picture-pdf', () => ({
  renderAsPdf: (_pdf: unknown, pages: number[]) => new TextEncoder().encode(`pictures of ${pages.join()}`),
}));

const request: LauncherRequest = {
  pdf: '',
  pages: null,
  copies: 1,
  twoSided: false,
  colour: null,
  pageSize: null,
};
const file = { jobId: 'a', index: 0, onSheets: () => Promise.resolve() };
const status = (job: LauncherStatus['job']): LauncherStatus => ({
  printer: { abilities: null, reasons: [] },
  job,
});

describe('Launcher', () => {
  function startJob() {
    const launcher = new Launcher();
    const cancellation = new AbortController();
    const printing = launcher.print(request, { ...file, cancellation: cancellation.signal });
    return { launcher, cancellation, printing };
  }

  it.each([
    [{ canReplacePages: true }, true],
    [{}, false],
  ])('waits for the first report, and judges a launcher that says %j', async (abilities, expected) => {
    const launcher = new Launcher();
    const isSupported = launcher.isSupported();

    launcher.exchange({ printer: null, job: null, ...abilities });

    expect(await isSupported).toBe(expected);
  });

  it('sends a request when the launcher is free, and until it has taken it', async () => {
    const { launcher, printing } = startJob();
    expect(launcher.exchange(status({ id: 'old', sheets: 0, outcome: null })).request).toBeNull();
    const answer = launcher.exchange(status({ id: 'old', sheets: 0, outcome: 'aborted' }));
    expect(answer.request).toBe(request);
    const id = answer.jobId!;
    expect(launcher.exchange(status({ id, sheets: 0, outcome: null }))).toEqual({ jobId: id, request: null });
    launcher.exchange(status({ id, sheets: 0, outcome: 'done' }));
    await expect(printing).resolves.toBeUndefined();
  });

  it('leaves the outcome of a cancelled job to the launcher', async () => {
    const { launcher, cancellation, printing } = startJob();
    const id = launcher.exchange(status(null)).jobId!;
    cancellation.abort();
    expect(launcher.exchange(status({ id, sheets: 0, outcome: null })).jobId).toBeNull();
    launcher.exchange(status({ id, sheets: 2, outcome: 'done' }));
    await expect(printing).resolves.toBeUndefined();
  });

  it('never sends a job that is already cancelled', async () => {
    const { launcher, cancellation, printing } = startJob();
    cancellation.abort();
    expect(launcher.exchange(status(null))).toEqual({ jobId: null, request: null });
    await expect(printing).rejects.toMatchObject({ reason: 'cancelled' });
  });
});

describe('CupsPrinter', () => {
  it.each([
    ['3,1', [btoa('original'), [3, 1], undefined]],
    ['', [btoa('original'), [1, 2, 3], { pdf: btoa('pictures of 2'), pages: [2] }]],
  ])('replaces only the form among pages "%s"', async (pages, expected) => {
    const launcher = new Launcher();
    const print = vi.spyOn(launcher, 'print').mockResolvedValue();

    await new CupsPrinter(launcher).print({
      ...file,
      data: new TextEncoder().encode('original'),
      options: { pages, copies: 1, twoSided: false },
      isBadge: false,
      cancellation: new AbortController().signal,
    });

    const [sent] = print.mock.calls[0]!;
    expect([sent.pdf, sent.pages, sent.replacements]).toEqual(expected);
  });
});
