import { afterEach, describe, expect, it } from 'vitest';
import type { PrintJob } from '../../src/printing/common/jobs';
import { describeJob } from '../../src/printing/print-page/files/job-status';
import { isFileAlreadyUploaded } from '../../src/printing/print-page/api/print-api';
import { describeProblem } from '../../src/printing/print-page/api/problem-messages';
import { toProblem, type PrintOperation } from '../../src/printing/print-page/api/problems';
import { formatPageRanges, togglePage } from '../../src/printing/print-page/files/preview';
import {
  parseQrTokenFromHash,
  normaliseTerminalCode,
} from '../../src/printing/print-page/claim/print-dialog';
import { getPollIntervalMs } from '../../src/printing/print-page/files/file-upload';
import { useLanguage } from '../kit/language';

afterEach(() => useLanguage('en'));

const job = (part: Partial<PrintJob>): PrintJob => ({
  id: 'j',
  terminalName: 'Hall',
  state: 'queued',
  sheet: null,
  of: null,
  reason: null,
  queuedAt: '2026-11-23T03:00:00Z',
  ...part,
});

describe('page selection', () => {
  it.each([
    [[1, 2, 3, 7], '1-3,7'],
    [[5, 3, 4], '5,3-4'],
    [[2, 2], '2,2'],
    [[], ''],
  ])('%j is written %s', (numbers, text) => expect(formatPageRanges(numbers)).toBe(text));

  it('removes a page and restores it in the same position', () => {
    expect(togglePage([1, 2, 3, 4], 2, 4)).toBe('1,3-4');
    expect(togglePage([1, 3, 4], 2, 4)).toBe('');
    expect(togglePage([4, 1], 5, 5)).toBe('4,1,5');
  });

  it('removes all repeats of a page, but never the only page', () => {
    expect(togglePage([1, 2, 1], 1, 2)).toBe('2');
    expect(togglePage([2, 2], 2, 2)).toBeNull();
  });

  it('does not treat reordered pages as "all pages"', () => {
    expect(togglePage([2], 1, 2)).toBe('');
    expect(togglePage([3, 1], 2, 3)).toBe('2-3,1');
  });
});

describe('the code of a terminal', () => {
  it('is normalised when typed', () => {
    expect(normaliseTerminalCode(' ab1-2cd ', '')).toBe('AB12CD');
    expect(normaliseTerminalCode('ав2 3сх', '')).toBe('AB23CX');
    expect(normaliseTerminalCode('Https://p/qr/aB12cd', 'Https://p/qr/')).toBe('Https://p/qr/aB12cd');
  });

  it('is read from a link', () => {
    expect(parseQrTokenFromHash('#qr=AB12CD')).toBe('AB12CD');
    expect(parseQrTokenFromHash('#qr=')).toBe('');
    expect(parseQrTokenFromHash('')).toBe('');
  });
});

describe('an error response', () => {
  const limits = { maxSize: 26_214_400, maxSheets: 50, formats: ['pdf'] };
  const refused = (status: number, message = '', retryAfterSeconds: number | null = null) =>
    ({ kind: 'refused', status, code: '', message, retryAfterSeconds }) as const;

  it.each<[PrintOperation, number, string, string]>([
    ['register', 403, '', 'not-a-member'],
    ['register', 422, '', 'bad-name'],
    ['upload', 413, 'Content too large, 26214400 bytes allowed', 'too-large'],
    ['upload', 413, 'Content too large, count of page: 50 is allowed', 'too-many-sheets'],
    ['upload', 415, 'File is corrupted', 'corrupted'],
    ['upload', 415, 'The file is password-protected.', 'password-protected'],
    ['upload', 415, 'This XFA form opens only in Adobe Acrobat Reader.', 'dynamic-form'],
    ['upload', 415, 'This PDF is a portfolio of other files.', 'portfolio'],
    ['upload', 415, 'This PDF is locked by rights management.', 'rights-managed'],
    ['upload', 415, 'Only application/pdf files allowed, but text/plain was recieved', 'wrong-format'],
    ['upload', 416, '', 'beyond'],
    ['upload', 404, '', 'pin-gone'],
    ['change', 413, '', 'too-many-sheets'],
    ['print', 403, 'Guest printing is switched off. Ask a member of staff.', 'guest-printing-off'],
    ['print', 403, 'Your membership has ended. Ask a member of staff to renew it.', 'membership-ended'],
    ['register', 403, 'Your membership has ended. Ask a member of staff to renew it.', 'membership-ended'],
    ['change', 422, '', 'pages-form'],
    ['print', 400, '', 'qr-unknown'],
    ['print', 403, '', 'quota'],
    ['print', 404, '', 'file-gone'],
    ['print', 415, '', 'not-uploaded'],
    ['print', 503, "The terminal's queue is full. Try again later.", 'terminal-full'],
    ['print', 503, 'The service is unavailable. Retry later.', 'print-unconfirmed'],
    ['print', 502, '', 'print-unconfirmed'],
    ['cancel', 504, '', 'change-unconfirmed'],
    ['cancel', 409, '', 'job-taken'],
    ['remove', 403, '', 'not-yours'],
    ['upload', 500, '', 'outage'],
    ['upload', 400, '', 'failed'],
  ])('to %s with %i %s is shown as %4$s', (deed, status, message, key) => {
    expect(toProblem(deed, refused(status, message), limits)?.key).toBe(key);
  });

  it('includes the wait time, size limit and sheet count', () => {
    const told = (deed: PrintOperation, answer: ReturnType<typeof refused>, pages = 0) =>
      describeProblem(toProblem(deed, answer, limits, pages));
    expect(told('print', refused(429, '', 90))).toContain('in 90 seconds');
    expect(told('print', refused(429, '', 541))).toContain('in 10 minutes');
    expect(told('print', refused(403, '5 sheets a month are allowed, 1 are left'))).toContain(
      'only 1 more sheet',
    );
    expect(told('print', refused(403, '5 sheets a month are allowed, 0 are left'))).toContain(
      'no sheets left',
    );
    expect(told('print', refused(403, '0 sheets a month are allowed, 0 are left'))).toContain('is blocked');
    expect(told('print', refused(403, '0 sheets a day are allowed'))).toContain('is blocked');
    expect(told('print', refused(403, '0 sheets a month are allowed, 2 are left'))).toContain('only 2 more');
    expect(told('print', refused(403, '10 sheets a day are allowed, 0 are left'))).toContain('left today');
    expect(told('print', refused(403))).toContain('not have enough sheets');
    expect(told('upload', refused(413, 'Content too large'))).toContain('larger than 25 MB');
    expect(told('upload', refused(413))).toContain('the proxy’s upload limit');
    expect(told('change', refused(413))).toContain('more than 50 sheets');
    expect(told('upload', refused(416))).toContain('not in this file');
    expect(told('upload', refused(416), 12)).toContain('only 12 pages');
    expect(toProblem('upload', { kind: 'offline' }, limits)?.key).toBe('outage');
    expect(toProblem('upload', { kind: 'ok', value: null }, limits)).toBeNull();
  });

  it('is shown in the language that is current when it is displayed', () => {
    const problem = toProblem('upload', refused(413, 'Content too large'), limits);
    useLanguage('de');
    expect(describeProblem(problem)).toContain('größer als 25 MB');
  });

  it('for a repeated upload counts as success', () => {
    expect(isFileAlreadyUploaded(refused(415, 'File has been already uploaded'))).toBe(true);
    expect(isFileAlreadyUploaded(refused(415, 'File is corrupted'))).toBe(false);
  });
});

describe('the job status texts', () => {
  it.each<[Partial<PrintJob>, string]>([
    [{ state: 'printing', sheet: 7, of: 12 }, 'Hall · Printing sheet 7 of 12'],
    [{ state: 'printing' }, 'Hall · Printing…'],
    [{ state: 'printing', sheet: 0, of: 12 }, 'Hall · Printing…'],
    [
      { state: 'stopped', reason: 'paper-out' },
      'Hall · Printing is paused. The printer is out of paper. Printing will resume once the problem is fixed. You can also print at another terminal. If you print the file again or delete it, the rest of this print is cancelled.',
    ],
    [
      { state: 'cancelled', printed: 3, refunded: 5 },
      'Hall · Printing was cancelled. 3 sheets came out. 5 sheets were not counted. Your PIN still works.',
    ],
    [
      { state: 'cancelled', reason: 'not-downloaded', printed: 0, refunded: 8 },
      'Hall · Cancelled, because the terminal did not download the file. No sheets were counted. Your PIN still works.',
    ],
    [
      { state: 'failed', reason: 'over-limit' },
      'Hall · The terminal refused your PIN, because you had too few sheets left. No sheets were counted. You can now enter your PIN again.',
    ],
    [{ state: 'done', terminalName: null }, 'Your printout is ready'],
  ])('%j', (part, words) => expect(describeJob(job(part), true)).toBe(words));

  it('say what an unknown print has cost so far', () => {
    expect(describeJob(job({ state: 'unknown', printed: 3, refunded: 9 }), true)).toContain(
      'Sheets counted so far: 3. If it later reports more, they are counted too.',
    );
  });

  it.each<Partial<PrintJob>>([
    { state: 'cancelled', reason: 'guest-printing-off' },
    { state: 'cancelled', reason: 'deleted' },
    { state: 'failed', reason: 'membership-ended' },
    { state: 'failed', reason: 'paper-jam' },
  ])('do not invite another try after %j if it would be refused', (part) => {
    expect(describeJob(job(part), false)).not.toMatch(/again|still works/);
  });

  it('show an untranslated reason unchanged', () => {
    expect(describeJob(job({ state: 'failed', reason: 'E-42' }), true)).toContain('E-42');
  });

  it('exist for every state in every language', () => {
    const states = [
      'queued',
      'taken',
      'printing',
      'stopped',
      'done',
      'failed',
      'unknown',
      'cancelled',
    ] as const;
    const describeStates = () => states.map((state) => describeJob(job({ state, terminalName: null }), true));
    const english = describeStates();
    for (const language of ['ru', 'fr', 'de']) {
      useLanguage(language);
      for (const text of describeStates()) {
        expect(text).toMatch(/\p{L}{4}/u);
        expect(english).not.toContain(text);
      }
    }
  });
});

describe('polling', () => {
  it('runs every second while printing, less often otherwise, and never while the page is hidden', () => {
    expect(getPollIntervalMs(job({ state: 'printing' }), false)).toBe(1_000);
    expect(getPollIntervalMs(job({ state: 'done' }), false)).toBe(15_000);
    expect(getPollIntervalMs(null, false)).toBe(3_000);
    expect(getPollIntervalMs(job({ state: 'printing' }), true)).toBeNull();
  });
});
