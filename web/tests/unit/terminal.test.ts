import { afterEach, describe, expect, it, vi } from 'vitest';
import type { KioskJob, ProgressReport } from '../../src/printing/terminal/terminal-hub';
import { parseIdentity, pairTerminal } from '../../src/printing/terminal/terminal-identity';
import { PinEntry } from '../../src/printing/terminal/views/pin-entry';
import { toBatches, layOutSheets, listPagesBySide } from '../../src/printing/terminal/printers/batch-printer';
import { PrintFailure } from '../../src/printing/terminal/jobs/print-job';
import { findStopReason } from '../../src/printing/terminal/printers/stop-reasons';
import type { JobJournal, JournalEntry } from '../../src/printing/terminal/jobs/job-journal';
import { JobQueue, type QueueHandlers } from '../../src/printing/terminal/jobs/job-queue';
import { PrintedJobs } from '../../src/printing/terminal/jobs/printed-jobs';
import { describeProgress } from '../../src/printing/terminal/views/status-messages';
import { groupCharactersInThrees } from '../../src/printing/terminal/views/qr-view';
import { buildQrPath } from '../../src/shared/ui/qr-svg';
import { useLanguage } from '../kit/language';

const job = (id: string): KioskJob => ({
  id,
  files: [
    { filename: 'f.pdf', name: 'essay.pdf', sheets: 2, options: { pages: '', copies: 1, twoSided: false } },
  ],
});

function memoryStorage(): Pick<Storage, 'getItem' | 'setItem'> {
  const memory = new Map<string, string>();
  return {
    getItem: (key) => memory.get(key) ?? null,
    setItem: (key, value) => void memory.set(key, value),
  };
}

function memoryJournal(): Pick<JobJournal, 'list' | 'save' | 'remove'> {
  const entries = new Map<string, JournalEntry>();
  return {
    list: () => Promise.resolve([...entries.values()]),
    save: (entry) => Promise.resolve(void entries.set(entry.report.id, entry)),
    remove: (id) => Promise.resolve(void entries.delete(id)),
  };
}

interface Kiosk {
  readonly queue: JobQueue;
  readonly printed: string[];
  readonly reports: ProgressReport[];
  readonly commands: string[];
}

function kiosk(
  storage = memoryStorage(),
  door: Partial<QueueHandlers> = {},
  journal = memoryJournal(),
): Kiosk {
  const printed: string[] = [];
  const reports: ProgressReport[] = [];
  const commands: string[] = [];
  const queue = new JobQueue(
    {
      canPrint: () => Promise.resolve(true),
      acknowledge: () => Promise.resolve(true),
      report: (report) => reports.push(report),
      execute: ({ command }) => commands.push(command),
      waitUntilReportsSent: () => Promise.resolve(),
      show: () => {},
      followInterrupted: () => Promise.resolve(),
      print: async ({ id }, { onSheets }) => {
        printed.push(id);
        await onSheets(0, 1);
        await onSheets(0, 2);
      },
      restart: () => Promise.resolve(),
      ...door,
    },
    new PrintedJobs(storage),
    journal,
  );
  return { queue, printed, reports, commands };
}

const settle = () => new Promise((resolve) => setTimeout(resolve, 0));

afterEach(() => vi.unstubAllGlobals());

it('leaves jobs with the API while it cannot print, and still runs commands', async () => {
  const acknowledge = vi.fn(() => Promise.resolve(true));
  const canPrint = () => Promise.resolve(false);
  const { queue, printed, commands } = kiosk(memoryStorage(), { canPrint, acknowledge });

  queue.add({ id: 'job', files: [] });
  queue.add({ id: 'command', command: 'reboot' });
  await settle();

  expect(acknowledge.mock.calls).toEqual([['command']]);
  expect([printed, commands]).toEqual([[], ['reboot']]);
});

describe('sheets', () => {
  const fronts = (pages: string, copies: number, twoSided: boolean) =>
    layOutSheets({ pages, copies, twoSided }, 9)?.map(({ front, back }) => [front, back]);

  it('follow the requested page order, including repeats', () => {
    expect(fronts('1-3,3,2', 1, false)?.map(([front]) => front)).toEqual([1, 2, 3, 3, 2]);
  });

  it('start each copy on a new sheet', () => {
    expect(fronts('1-3', 2, true)).toEqual([
      [1, 2],
      [3, null],
      [1, 2],
      [3, null],
    ]);
  });

  it('are null for pages outside the file', () => {
    expect(fronts('8-10', 1, false)).toBeUndefined();
  });

  it('are split into batches', () => {
    const batches = toBatches(layOutSheets({ pages: '1-9', copies: 3, twoSided: false }, 9)!, 10);
    expect(batches.map(({ length }) => length)).toEqual([10, 10, 7]);
  });

  it('get blank backs on a duplex printer', () => {
    const sheets = layOutSheets({ pages: '1-2', copies: 1, twoSided: false }, 9)!;
    expect(listPagesBySide(sheets, true)).toEqual([1, null, 2]);
    expect(listPagesBySide(sheets, false)).toEqual([1, 2]);
  });
});

describe('the queue', () => {
  it('reports each sheet and the end', async () => {
    const { queue, reports } = kiosk();
    queue.add(job('a'));
    await settle();
    expect(reports.map(({ state, sheet, of }) => [state, sheet, of])).toEqual([
      ['printing', 0, 2],
      ['printing', 1, 2],
      ['printing', 2, 2],
      ['done', 2, 2],
    ]);
  });

  it('prints a redelivered job only once, even after a reload', async () => {
    const storage = memoryStorage();
    const first = kiosk(storage);
    first.queue.add(job('a'));
    first.queue.add(job('a'));
    await settle();
    const second = kiosk(storage);
    second.queue.add(job('a'));
    second.queue.add(job('b'));
    await settle();
    expect([first.printed, second.printed]).toEqual([['a'], ['b']]);
  });

  it("starts no job while the printer's state is unknown", async () => {
    const startAgain = vi.fn(() => new Promise<void>(() => {}));
    const { queue, reports } = kiosk(memoryStorage(), {
      restart: startAgain,
      print: () => Promise.reject(new PrintFailure('no-answer')),
    });
    queue.add(job('a'));
    queue.add(job('b'));
    await settle();
    expect(reports.filter(({ state }) => state === 'failed').map(({ id }) => id)).toEqual(['a']);
    expect(startAgain).toHaveBeenCalledOnce();
  });

  it('reports why the printer has stopped, even before the job, and when it resumes', async () => {
    let finish = () => {};
    const { queue, reports } = kiosk(memoryStorage(), {
      print: () => new Promise((resolve) => (finish = resolve)),
    });
    queue.setPrinterFault('paper-out');
    queue.add({ id: 'a', files: [] });
    await settle();
    queue.setPrinterFault(null);
    queue.setPrinterFault('paper-jam');
    queue.setPrinterFault(null);
    finish();
    await settle();
    queue.setPrinterFault('paper-out');
    expect(reports.map(({ state, reason }) => reason ?? state)).toEqual([
      'paper-out',
      'printing',
      'paper-jam',
      'printing',
      'done',
    ]);
  });

  it('remembers a job before it prints it', async () => {
    const storage = memoryStorage();
    const { queue } = kiosk(storage, { print: () => new Promise(() => {}) });
    queue.add(job('a'));
    await settle();
    expect(new PrintedJobs(storage).has('a')).toBe(true);
  });

  it('prints a badge that a reload interrupted, but not one that has ended', async () => {
    const storage = memoryStorage();
    const badge = { ...job('a'), isBadge: true };
    kiosk(storage, { print: () => new Promise(() => {}) }).queue.add(badge);
    await settle();
    const second = kiosk(storage);
    second.queue.add(badge);
    await settle();
    const third = kiosk(storage);
    third.queue.add(badge);
    await settle();
    expect([second.printed, third.printed]).toEqual([['a'], []]);
  });

  it.each([
    ['before it reached the printer', 0, 0, ['a']],
    ['after the browser had printed it', 2, 0, []],
    ['while the launcher printed it', 0, Infinity, []],
  ])('prints a badge once if the page reloads %s', async (_, sheetsBefore, sheetsAfter, printedAgain) => {
    const journal = memoryJournal();
    const badge = { ...job('a'), isBadge: true };
    const print: QueueHandlers['print'] = async (_job, { onSheets }) => {
      await onSheets(0, sheetsBefore);
      await new Promise(() => {});
    };
    kiosk(memoryStorage(), { print }, journal).queue.add(badge);
    await settle();

    const followInterrupted: QueueHandlers['followInterrupted'] = (_id, onSheets) =>
      Promise.resolve(onSheets(0, sheetsAfter));
    const reloaded = kiosk(memoryStorage(), { followInterrupted }, journal);
    reloaded.queue.add(badge);
    await settle();

    expect(reloaded.printed).toEqual(printedAgain);
    expect(reloaded.reports.map(({ state }) => state).filter((state) => state !== 'printing')).toEqual([
      'done',
    ]);
    expect(await journal.list()).toEqual([]);
  });

  it('skips jobs that were cancelled or could not be acknowledged', async () => {
    const refused = kiosk(memoryStorage(), { acknowledge: () => Promise.resolve(false) });
    refused.queue.add(job('a'));
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    const broken = kiosk(memoryStorage(), { acknowledge: () => Promise.reject(new Error('gone')) });
    broken.queue.add(job('a'));
    await settle();
    expect([refused.printed, broken.printed]).toEqual([[], []]);
  });

  it('reports a failure and continues', async () => {
    vi.spyOn(console, 'error').mockImplementation(() => {});
    const { queue, reports, commands } = kiosk(memoryStorage(), {
      print: () => Promise.reject(new PrintFailure('no-answer')),
    });
    queue.add(job('a'));
    queue.add({ id: 'c', command: 'reboot' });
    await settle();
    expect(reports.at(-1)).toMatchObject({ state: 'failed', reason: 'no-answer' });
    expect(commands).toEqual(['reboot']);
  });

  it('drops a waiting job that is cancelled', async () => {
    let finish = () => {};
    const begun: string[] = [];
    const { queue } = kiosk(memoryStorage(), {
      print: ({ id }) => {
        begun.push(id);
        return new Promise((resolve) => (finish = resolve));
      },
    });
    queue.add(job('a'));
    queue.add(job('b'));
    queue.cancel('b');
    await settle();
    finish();
    await settle();
    expect(begun).toEqual(['a']);
  });
});

describe('PrinterWatch', () => {
  it.each([
    ['none', null],
    ['media-low-report toner-low-warning', null],
    ['media-empty-report', null],
    ['media-empty-report media-needed-report', 'paper-out'],
    ['media-empty-error', 'paper-out'],
    ['spool-area-full media-jam-error', 'paper-jam'],
    ['marker-supply-empty-error', 'toner-out'],
    ['cover-open', 'cover-open'],
    ['offline', 'offline'],
    ['media-jam-warning', 'paper-jam'],
    ['media-needed-warning', 'paper-out'],
    ['media-empty-warning', 'paper-out'],
    ['door-open-warning', 'cover-open'],
    ['toner-empty-warning', 'toner-out'],
    ['output-area-full-warning', 'output-full'],
    ['output-area-almost-full-warning', null],
    ['fuser-over-temp-error', 'printer-error'],
    ['cups-waiting-for-job-completed other-warning', null],
  ])('maps the alerts %s to %s', (alerts, reason) => expect(findStopReason(alerts.split(' '))).toBe(reason));
});

describe('the pin pad', () => {
  it('accepts PIN symbols in either case, up to the PIN length', () => {
    const complete: string[] = [];
    const entry = new PinEntry(
      4,
      () => {},
      (pin) => complete.push(pin),
    );
    for (const key of ['a', '-', '1', 'Shift', 'b', 'Enter', '2', '3', 'Backspace', 'c', 'Enter'])
      entry.handleKey(key);
    expect(complete).toEqual(['A1BC']);
    entry.handleKey('Escape');
    expect(entry.pin).toBe('');
  });
});

describe('pairing', () => {
  it('requests a new code after expiry and retries while the API is down', async () => {
    const answers: (Response | Error)[] = [
      new Error('offline'),
      Response.json({ id: 'one', code: 'AAAA-BBBB' }, { status: 201 }),
      Response.json({ state: 'waiting' }),
      new Error('offline'),
      new Response(null, { status: 404 }),
      Response.json({ id: 'two', code: 'CCCC-DDDD' }, { status: 201 }),
      Response.json({ state: 'confirmed', token: 'secret', name: 'Corridor' }),
    ];
    vi.stubGlobal('fetch', () => {
      const answer = answers.shift();
      return answer instanceof Response
        ? Promise.resolve(answer)
        : Promise.reject(answer ?? new Error('asked again'));
    });
    const shown: (string | null)[] = [];
    const confirmed = await pairTerminal(
      (code) => shown.push(code),
      () => Promise.resolve(),
    );
    expect(shown).toEqual([null, 'AAAA-BBBB', 'CCCC-DDDD']);
    expect(confirmed).toEqual({ token: 'secret', name: 'Corridor' });
  });
});

describe('the terminal identity', () => {
  it('is read from the URL and kept until the token changes', () => {
    const first = parseIdentity('#token=one&duplex', null);
    expect(first).toEqual({ token: 'one', name: '', duplex: true });
    expect(parseIdentity('', first)).toEqual(first);
    expect(parseIdentity('#duplex=no', first)).toMatchObject({ duplex: false });
    expect(parseIdentity('#token=two', first)).toMatchObject({ duplex: false });
    expect(parseIdentity('', null)).toBeNull();
  });
});

it('merges runs of dark modules into one rectangle', () => {
  expect(buildQrPath(2, (row) => row === 0)).toBe('M4 4h2v1h-2z');
});

it('groups a code in threes', () => {
  expect([
    groupCharactersInThrees('AB12CD'),
    groupCharactersInThrees('AB12'),
    groupCharactersInThrees(''),
  ]).toEqual(['AB1 2CD', 'AB1 2', '']);
});

describe('the job status', () => {
  afterEach(() => useLanguage('en'));

  it('applies Russian plural rules', () => {
    useLanguage('ru');
    expect([1, 3, 7].map((of) => describeProgress({ id: 'j', state: 'done', sheet: of, of }))).toEqual([
      'Готово: заберите 1 лист',
      'Готово: заберите 3 листа',
      'Готово: заберите 7 листов',
    ]);
  });

  it.each([
    [0, 'file-missing', 'Printing failed. The terminal could not download the file.'],
    [
      2,
      'not-taken',
      'Printing stopped after sheet 2 of 3. The printer rejected the job. Please tell a member of staff.',
    ],
  ])('explains a failure after %i sheets because of %s', (sheet, reason, text) =>
    expect(describeProgress({ id: 'j', state: 'failed', sheet, of: 3, reason })).toBe(text),
  );
});
