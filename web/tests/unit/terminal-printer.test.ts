import { describe, expect, it } from 'vitest';
import { describeJob } from '../../src/printing/print-page/files/job-status';
import {
  describeAnnotationRisk,
  describeOptionLimits,
  getPrinterOptions,
  listPrinterWarnings,
  type TerminalPrinter,
} from '../../src/printing/print-page/claim/terminal-printer';
import { canAppearOnPaper } from '../../src/printing/common/annotations';
import type { OfferedOptions, PrintJob } from '../../src/printing/common/jobs';
import type { PrintOptions } from '../../src/printing/common/pages';
import { turnBacks } from '../../src/printing/terminal/printers/batch-printer';

const mixed: OfferedOptions = { twoSided: 'some', colour: 'some', annotations: 'some' };
const plain: PrintOptions = { pages: '', copies: 1, twoSided: false };
const silent: TerminalPrinter = { abilities: null, problem: null };
const printer = (twoSided: boolean, colour: boolean | null): TerminalPrinter => ({
  abilities: { twoSided, colour, paperSizes: [] },
  problem: null,
});

describe('the options of a claimed terminal', () => {
  it.each([
    [silent, { twoSided: 'all', colour: 'none', annotations: 'none' }],
    [printer(false, null), { twoSided: 'none', colour: 'none', annotations: 'all' }],
    [printer(true, false), { twoSided: 'all', colour: 'none', annotations: 'all' }],
    [printer(true, true), { twoSided: 'all', colour: 'all', annotations: 'all' }],
  ])('%j', (claimed, offered) => expect(getPrinterOptions(claimed)).toEqual(offered));
});

describe('a short-edge job in the browser', () => {
  it('has only its backs upside down', () => {
    const side = { picture: null, width: 595, height: 842 };
    expect(turnBacks([side, side, side]).map((turned) => turned.isUpsideDown)).toEqual([false, true, false]);
  });
});

describe('warnings before printing', () => {
  it.each<[TerminalPrinter, Partial<PrintOptions>, string]>([
    [printer(false, true), { twoSided: true }, 'single-sided only'],
    [printer(true, false), {}, 'black and white only'],
    [silent, { twoSided: true, shortEdge: true }, 'long edge only'],
    [silent, { colour: false }, 'may print in colour'],
    [{ ...silent, problem: 'paper-jam' }, {}, 'paper jam'],
  ])('%j with %j', (claimed, options, words) => {
    const warnings = listPrinterWarnings(claimed, [{ ...plain, ...options }], mixed);
    expect(warnings).toEqual([expect.stringContaining(words)]);
  });

  it('are not given if the printout is what the user chose', () => {
    expect(listPrinterWarnings(silent, [{ ...plain, twoSided: true }], mixed)).toEqual([]);
    expect(listPrinterWarnings(printer(false, false), [{ ...plain, colour: false }], mixed)).toEqual([]);
    expect(listPrinterWarnings(printer(true, false), [plain], { ...mixed, colour: 'none' })).toEqual([]);
  });

  it('say that the number of sheets depends on the terminal', () => {
    expect(describeOptionLimits({ ...plain, twoSided: true }, mixed)).toContain('uses more sheets');
    expect(
      describeOptionLimits({ ...plain, twoSided: true }, { ...mixed, twoSided: 'all', colour: 'all' }),
    ).toBe('');
  });
});

describe('the status of a job at a faulty printer', () => {
  const job: PrintJob = {
    id: 'j',
    terminalName: null,
    state: 'failed',
    sheet: null,
    of: null,
    reason: 'aborted',
    queuedAt: '2026-11-23T03:00:00Z',
  };

  it.each<[Partial<PrintJob>, string]>([
    [{ printed: 1, refunded: 4 }, '1 sheet came out. 4 sheets were not counted.'],
    [{ printed: 0, refunded: 5 }, 'No sheets were counted.'],
    [{ state: 'queued', reason: 'paper-out' }, 'Waiting to print · The printer is out of paper.'],
  ])('%j', (part, words) => expect(describeJob({ ...job, ...part }, true)).toContain(words));
});

describe('form fields and comments', () => {
  it.each([
    ['Widget', 4, false, 0, true],
    ['Highlight', 28, true, 0, true],
    ['Widget', 0, true, 1, false],
    ['Link', 4, false, 0, false],
    ['Link', 0, false, 1, false],
    ['Link', 4, false, 1, true],
    ['Link', 4, true, 0, true],
  ])(
    'of the type %s with flags %i, appearance %s and border %i can appear on paper: %s',
    (subtype, annotationFlags, hasAppearance, width, expected) => {
      expect(canAppearOnPaper({ subtype, annotationFlags, hasAppearance, borderStyle: { width } })).toBe(
        expected,
      );
    },
  );

  it.each([
    ['', 'none', true],
    ['2-3', 'some', true],
    ['', 'all', false],
    ['1,3', 'none', false],
  ] as const)(
    'on page 2 of "%s", with support from %s terminals, get a warning: %s',
    (pages, annotations, expected) => {
      const warning = describeAnnotationRisk(
        { numbers: [2], pageCount: 3 },
        { ...plain, pages },
        { ...mixed, annotations },
      );
      expect(warning !== '').toBe(expected);
    },
  );
});
