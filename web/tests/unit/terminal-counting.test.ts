import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { BatchPrinter, type PrintTarget } from '../../src/printing/terminal/printers/batch-printer';
import { CupsPrinter } from '../../src/printing/terminal/printers/cups-printer';
import { downloadFile } from '../../src/printing/terminal/jobs/download';
import { JobJournal } from '../../src/printing/terminal/jobs/job-journal';
import { JobQueue, type QueueHandlers } from '../../src/printing/terminal/jobs/job-queue';
import { Launcher, type LauncherStatus } from '../../src/printing/terminal/printers/launcher';
import { PrintFailure, printJob, type FilePrinter } from '../../src/printing/terminal/jobs/print-job';
import { PrintedJobs } from '../../src/printing/terminal/jobs/printed-jobs';
import { describeStatus } from '../../src/printing/terminal/views/status-messages';
import type { KioskJob, ProgressReport } from '../../src/printing/terminal/terminal-hub';
import { localData } from '../../src/shared/browser/site-data';

const { onRender } = vi.hoisted(() => ({ onRender: vi.fn<(page: number) => void>() }));

// A file's content is its number of pages.
vi.mock('../../src/printing/common/pdf', () => ({
  openPdf: (data: Uint8Array) => {
    const numPages = Number(new TextDecoder().decode(data));
    if (Number.isNaN(numPages)) throw new Error('Not a PDF.');
    const page = { getViewport: () => ({ width: 595, height: 842 }) };
    return { numPages, getPage: () => page, loadingTask: { destroy: () => {} } };
  },
  renderPage: (_pdf: unknown, page: number) => {
    onRender(page);
    return { canvas: { toBlob: (use: (blob: Blob) => void) => use(new Blob()) }, width: 595, height: 842 };
  },
}));
vi.mock('../../src/printing/common/annotations', () => ({ findAnnotatedPages: () => [] }));

const never = () => new Promise<never>(() => {});

/** Returns the job `job`, with a file named `<sheets>.pdf` for each number. */
const jobOf = (...sheetsByFile: number[]): KioskJob => ({
  id: 'job',
  files: sheetsByFile.map((sheets) => ({
    filename: String(sheets),
    name: `${sheets}.pdf`,
    sheets,
    options: { pages: '', copies: 1, twoSided: false },
  })),
});

/** Serves every file, and gives the one with five sheets this answer. */
function serveFiles(answer: () => Response | Promise<Response> = () => new Response('5')) {
  const fetch = vi.fn((url: string) => Promise.resolve(url === '5' ? answer() : new Response(url)));
  vi.stubGlobal('fetch', fetch);
  return fetch;
}

/** Loads the terminal's page. Pages of one test share their journal. */
function openPage(printer: FilePrinter, handlers: Partial<QueueHandlers> = {}) {
  const reports: ProgressReport[] = [];
  const screens: string[] = [];
  const queue = new JobQueue(
    {
      canPrint: () => Promise.resolve(true),
      acknowledge: () => Promise.resolve(true),
      execute: () => {},
      print: (job, observer) =>
        printJob(
          job,
          ({ filename }) => downloadFile(filename, 'token', false, observer.cancellation),
          printer,
          observer,
        ),
      followInterrupted: () => Promise.resolve(),
      report: (report) => reports.push(report),
      waitUntilReportsSent: () => Promise.resolve(),
      show: (status) => screens.push([describeStatus(status), ...status.names].join(' | ')),
      restart: () => Promise.resolve(),
      ...handlers,
    },
    new PrintedJobs({ getItem: () => null, setItem: () => {} }),
    new JobJournal(),
  );
  const expectReport = (report: Partial<ProgressReport>) =>
    vi.waitFor(() => expect(reports.at(-1)).toMatchObject(report), { timeout: 4_000, interval: 5 });
  return { queue, reports, screens, expectReport };
}

/** Opens a page that prints ten sheets at a time. `afterHandOver` stands for the browser's print call. */
function openBrowserPage(afterHandOver: () => unknown = () => {}, handlers: Partial<QueueHandlers> = {}) {
  const batches: number[] = [];
  const target: PrintTarget = {
    sheetsPerBatch: 10,
    dotsPerInch: 1,
    isDuplex: false,
    print: async (sides, commit) => {
      await commit();
      batches.push(sides.length);
      await afterHandOver();
    },
  };
  return { ...openPage(new BatchPrinter(target), handlers), batches };
}

function openKioskPage() {
  const launcher = new Launcher();
  const page = openPage(new CupsPrinter(launcher), {
    followInterrupted: (id, onSheets) => launcher.followInterrupted(id, onSheets),
  });
  const tell = (job: LauncherStatus['job']) =>
    launcher.exchange({ printer: { abilities: null, reasons: [] }, job });
  const takeFile = () => vi.waitUntil(() => tell(null).jobId);
  return { ...page, tell, takeFile };
}

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.spyOn(console, 'error').mockImplementation(() => {});
  onRender.mockReset();
  serveFiles();
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

describe('a cancelled job', () => {
  it('stops before its next batch, and the screen says what to collect', async () => {
    const page = openBrowserPage(() => page.queue.cancel('job'));

    page.queue.add(jobOf(12));

    await page.expectReport({ state: 'failed', reason: 'cancelled', printed: 10 });
    expect(page.batches).toEqual([10]);
    expect(page.screens.at(-1)).toBe('The job was cancelled. Collect your 10 sheets.');
  });

  it.each([2, 10])('prints nothing if it is cancelled while page %i is rendered', async (last) => {
    const page = openBrowserPage();
    onRender.mockImplementation((number) => number === last && page.queue.cancel('job'));

    page.queue.add(jobOf(12));

    await page.expectReport({ state: 'failed', reason: 'cancelled', printed: 0 });
    expect(page.batches).toEqual([]);
    expect(onRender).toHaveBeenCalledTimes(last);
    expect(page.screens.at(-1)).toBe('The job was cancelled. Nothing was printed.');
  });

  it('does not wait for a download', async () => {
    const page = openBrowserPage();
    const fetch = serveFiles(never);
    page.queue.add(jobOf(3, 5));
    await vi.waitUntil(() => fetch.mock.calls.length === 2);

    page.queue.cancel('job');

    await page.expectReport({ state: 'failed', reason: 'cancelled', printed: 3 });
  });

  it('is not downloaded if it is cancelled while it is acknowledged', async () => {
    const fetch = serveFiles();
    const acknowledge = () => {
      page.queue.cancel('job');
      return Promise.resolve(true);
    };
    const page = openBrowserPage(undefined, { acknowledge });

    page.queue.add(jobOf(3));

    await page.expectReport({ state: 'failed', reason: 'cancelled', printed: 0 });
    expect(fetch).not.toHaveBeenCalled();
  });

  it('is done if its last batch was already handed over', async () => {
    const page = openBrowserPage(() => page.queue.cancel('job'));

    page.queue.add(jobOf(3));

    await page.expectReport({ state: 'done', sheet: 3 });
    expect(page.screens.at(-1)).toBe('Done. Collect your 3 sheets.');
  });

  it('loses its name at once in a jam, and ends with the count that the printer confirms', async () => {
    const page = openKioskPage();
    page.queue.add(jobOf(8));
    const id = await page.takeFile();
    page.tell({ id, sheets: 3, outcome: null });
    page.queue.setPrinterFault('paper-jam');
    expect(page.screens.at(-1)).toContain('8.pdf');
    const reportCount = page.reports.length;

    page.queue.cancel('job');
    page.queue.cancel('job');

    expect(page.screens.at(-1)).toBe('The job was cancelled. Collect your 3 sheets.');
    expect(page.reports).toHaveLength(reportCount);
    expect(page.tell({ id, sheets: 3, outcome: null }).jobId).toBeNull();
    page.tell({ id, sheets: 4, outcome: 'cancelled' });
    await page.expectReport({ state: 'failed', reason: 'cancelled', printed: 4 });
  });
});

describe('a failure carries the sheets before it', () => {
  it.each([
    [404, 'file-missing', 'A file was deleted or cancelled. Collect your 3 sheets.'],
    [403, 'file-missing', 'Printing stopped after sheet 3 of 10. The terminal could not download the file.'],
    [
      200,
      'file-unreadable',
      'Printing stopped after sheet 3 of 10. The terminal could not read the file. | 5.pdf',
    ],
  ])('if the second file is answered with %i', async (status, reason, screen) => {
    serveFiles(() => new Response('no PDF', { status }));
    const page = openBrowserPage();

    page.queue.add(jobOf(3, 5, 2));

    await page.expectReport({ state: 'failed', reason, printed: 3 });
    expect(page.batches).toEqual([3]);
    expect(page.screens.pop()).toBe(screen);
    expect(page.screens.join().includes('5.pdf')).toBe(status === 200);
  });

  it('and the batch whose print call timed out', async () => {
    const page = openBrowserPage(() => Promise.reject(new PrintFailure('no-answer')));

    page.queue.add(jobOf(12));

    await page.expectReport({ state: 'failed', reason: 'no-answer', printed: 10 });
  });

  it.each([
    [0, 3],
    [2, 5],
    [9, 8],
  ])('if the printer aborts the second file after %i sheets', async (sheets, printed) => {
    const page = openKioskPage();
    page.queue.add(jobOf(3, 5, 2));
    page.tell({ id: await page.takeFile(), sheets: 0, outcome: 'done' });

    page.tell({ id: await page.takeFile(), sheets, outcome: 'aborted' });

    await page.expectReport({ state: 'failed', reason: 'aborted', printed });
  });
});

describe('after connecting, the page reports', () => {
  it('the count of its running job', async () => {
    const page = openBrowserPage(never);
    page.queue.add(jobOf(12));
    await vi.waitUntil(() => page.batches.length === 1);
    page.reports.length = 0;

    page.queue.reportAgain();

    expect(page.reports).toEqual([{ id: 'job', state: 'printing', sheet: 10, of: 12 }]);
  });

  it.each([
    [12, { state: 'failed', printed: 10 }],
    [7, { state: 'done', sheet: 7 }],
  ] as const)('the batch of a job of %i sheets in which it crashed', async (sheets, report) => {
    const crashed = openBrowserPage(never);
    crashed.queue.add(jobOf(sheets));
    await vi.waitUntil(() => crashed.batches.length === 1);
    const page = openBrowserPage();

    page.queue.reportAgain();

    await page.expectReport(report);
  });

  it('the end of a job, until the API has had it', async () => {
    const offline = openBrowserPage(undefined, { waitUntilReportsSent: never });
    offline.queue.add(jobOf(3));
    await offline.expectReport({ state: 'done' });
    const page = openBrowserPage();

    page.queue.reportAgain();

    await page.expectReport({ state: 'done', sheet: 3 });
    await vi.waitFor(async () => expect(await new JobJournal().list()).toEqual([]));
  });

  it.each([
    [{ sheets: 4, outcome: 'cancelled' }, 7],
    [{ sheets: 0, outcome: 'done' }, 8],
    [{ id: 'other_1_0', sheets: 4, outcome: 'done' }, 4],
  ] as const)('what came out while it was away, if the launcher says %j', async (latest, printed) => {
    const crashed = openKioskPage();
    crashed.queue.add(jobOf(3, 5, 2));
    crashed.tell({ id: await crashed.takeFile(), sheets: 3, outcome: 'done' });
    const id = await crashed.takeFile();
    crashed.tell({ id, sheets: 1, outcome: null });
    const page = openKioskPage();

    page.queue.reportAgain();

    await page.expectReport({ state: 'printing', sheet: 4 });
    expect(page.tell({ id, sheets: 1, outcome: null }).jobId).toBeNull();
    await vi.waitFor(() => {
      page.tell({ id, ...latest });
      expect(page.reports.at(-1)).toMatchObject({ state: 'failed', printed });
    });
  });

  it('a job that it had kept in local storage', async () => {
    localData.setItem('actors.terminal.running', '{"id":"old","state":"stopped","sheet":3,"of":8}');
    const page = openBrowserPage();

    page.queue.reportAgain();

    await page.expectReport({ id: 'old', state: 'failed', printed: 3 });
    expect(localData.getItem('actors.terminal.running')).toBeNull();
  });
});

it('prints without storage', async () => {
  vi.stubGlobal('indexedDB', undefined);
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  const page = openBrowserPage();

  page.queue.add(jobOf(12, 3));

  await page.expectReport({ state: 'done', sheet: 15 });
  expect(page.screens.at(-1)).toBe('Done. Collect your 15 sheets. | 12.pdf | 3.pdf');
});
