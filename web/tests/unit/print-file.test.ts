import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { PrintConfiguration, PrintJob } from '../../src/printing/common/jobs';
import type { OptionsChange } from '../../src/printing/print-page/files/file-options';
import type { Allowance, FileOwner, PrintApi, PrintFile } from '../../src/printing/print-page/api/print-api';
import {
  removeSavedFile,
  loadSavedFiles,
  addSavedFile,
  saveOwner,
  loadOwner,
} from '../../src/printing/print-page/storage/device-storage';
import { FileUpload } from '../../src/printing/print-page/files/file-upload';
import type { PrintContext } from '../../src/printing/print-page/print-context';
import type { ApiResult } from '../../src/shared/network/http';
import { clearTabValues, saveVisitorValue } from '../../src/shared/visit/visitor-storage';
import { FakeStorage } from '../kit/fake-storage';

const now = Date.parse('2026-11-23T03:00:00Z');
const ok = { kind: 'ok', value: null } as const;
const refused = (status: number, message = '') =>
  ({ kind: 'refused', status, code: '', message, retryAfterSeconds: null }) as const;

/** A minimal fake of the printing API. */
class FakeServer {
  pages = 12;
  uploads: ApiResult<null>[] = [];
  found: ApiResult<PrintFile> | null = null;
  readonly asked: string[] = [];
  options = { pages: '', copies: 1, twoSided: false };
  private stored: string | null = null;

  acceptsGuests = false;
  allowance: Allowance | null = null;

  createFile = (owner: FileOwner | null, name: string) => {
    this.asked.push(`register ${name}`);
    return Promise.resolve<ApiResult<{ readonly pin: string }>>(
      (owner ? owner.surname === 'Ivanov' : this.acceptsGuests)
        ? { kind: 'ok', value: { pin: 'AB12CD' } }
        : refused(403),
    );
  };

  upload = (pin: string, _: File, onProgress: (part: number) => void) => {
    this.asked.push(`upload ${pin}`);
    onProgress(0.5);
    onProgress(1);
    const answer = this.uploads.shift() ?? ok;
    if (answer.kind === 'ok') this.stored = 'stored.pdf';
    return Promise.resolve(answer);
  };

  /** How long each of the next option changes takes to arrive, in milliseconds. */
  changeDelays: number[] = [];

  /** The failures with which the next option changes end. */
  changeFailures: ApiResult<never>[] = [];
  readonly changes: OptionsChange[] = [];

  updateOptions = async (pin: string, change: OptionsChange) => {
    this.asked.push(`change ${pin} ${change.pages}`);
    this.changes.push(change);
    const delay = this.changeDelays.shift();
    if (delay) await new Promise((resolve) => setTimeout(resolve, delay));
    const failure = this.changeFailures.shift();
    if (failure) return failure;
    this.options = { ...this.options, ...change };
    return { kind: 'ok', value: this.options };
  };

  job: PrintJob | null = null;

  deleteFile = (pin: string) => {
    this.asked.push(`remove ${pin}`);
    return Promise.resolve(ok);
  };

  getFile = (pin: string): Promise<ApiResult<PrintFile>> =>
    Promise.resolve(
      this.found ?? {
        kind: 'ok',
        value: {
          pin,
          name: 'a.pdf',
          storedName: this.stored,
          options: this.options,
          pages: this.pages,
          sheets: this.pages,
          expiresAt: '2026-11-30T03:00:00Z',
          job: this.job,
          prints: [],
          uncountedPrints: [],
          isGuest: this.acceptsGuests,
          allowance: this.allowance,
        },
      },
    );
}

let server: FakeServer;
let owner: FileOwner | null;
let service: PrintContext;

beforeEach(() => {
  vi.stubGlobal('sessionStorage', new FakeStorage());
  vi.useFakeTimers({ now });
  server = new FakeServer();
  owner = { surname: 'Ivanov', number: '1' };
  service = {
    api: server as unknown as PrintApi,
    configuration: {
      maxSize: 1000,
      maxSheets: 20,
      formats: ['pdf', 'jpeg'] as readonly string[],
    } as PrintConfiguration,
    getOwner: () => owner,
    isGuest: () => false,
    onOwnerAccepted: saveOwner,
    isPageHidden: () => false,
    getOfferedOptions: () => ({ twoSided: 'all', colour: 'none', annotations: 'all' }),
  };
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const pdf = (size = 10, name = 'a.pdf') =>
  new File([new Uint8Array(size)], name, { type: 'application/pdf' });
const chosen = (file = pdf()) => new FileUpload(service, file.name, file);

async function uploaded(): Promise<FileUpload> {
  const file = chosen();
  await file.upload();
  return file;
}

describe('counting sheets', () => {
  it.each(['scan.pdf', 'scan'])('is converted if %s is really a JPEG', async (name) => {
    const file = chosen(new File([new Uint8Array([255, 216, 255, 224])], name));
    await file.upload();
    expect([file.format, file.needsApproval]).toEqual(['jpeg', true]);
  });

  it.each([
    ['printing', false, 12],
    ['done', false, 12],
    ['done', true, 6],
    ['cancelled', false, 6],
  ])('follows a single-sided job that is %s (selected: %s)', async (state, isSelected, sheets) => {
    const file = chosen();
    await file.upload();
    file.setOptions({ pages: '', copies: 1, twoSided: true });

    file.job = { state, isSingleSidedInstead: true } as PrintJob;
    file.isSelected = isSelected;

    expect(file.sheetCount).toBe(sheets);
  });

  it('knows the sheets that a member has left, although the file fits', async () => {
    server.allowance = { limit: 100, left: 93 };
    const file = chosen();
    await file.upload();
    expect(file.quotaWarning).toBeNull();
    expect(file.memberSheetsLeft).toBe(93);
  });

  it('does not suggest another month to a blocked member', async () => {
    server.allowance = { limit: 0, left: 0 };
    const file = chosen();
    await file.upload();
    expect(file.quotaWarning?.key).toBe('blocked');
    expect(file.memberSheetsLeft).toBeNull();
  });

  it.each([
    ['is blocked', { limit: 0, left: 0 }, 'blocked', false],
    ['is blocked, with too few released sheets', { limit: 0, left: 0, released: 2 }, 'released-quota', true],
    ['is blocked, with a release', { limit: 0, left: 0, released: 12 }, undefined, true],
    ['has too few sheets', { limit: 20, left: 3 }, 'quota', true],
  ])('knows the refusal and the use of the PIN if the member %s', async (_, allowance, key, hasPin) => {
    server.allowance = allowance;
    const file = chosen();
    await file.upload();
    expect([file.refusal?.key, file.isPrintable]).toEqual([key, hasPin]);
  });

  it('never offers the PIN to a blocked member, until staff lift the block', async () => {
    server.allowance = { limit: 0, left: 0 };
    const file = chosen();
    const offers: boolean[] = [];
    file.onChange = () => offers.push(file.isPrintable);
    await file.upload();
    expect(offers).not.toContain(true);

    server.allowance = null;
    await file.refresh();

    expect([file.refusal, file.isPrintable]).toEqual([null, true]);
  });

  it('offers the PIN if the API does not say whether the member may print', async () => {
    server.found = { kind: 'offline' };
    const file = chosen();
    await file.upload();
    expect(file.isPrintable).toBe(true);
  });

  it.each(['guest-printing-off', 'membership-ended'] as const)(
    'withdraws the PIN and names no limit for the refusal %s',
    async (refusal) => {
      server.allowance = { limit: 20, left: 0, refusal };
      const file = await uploaded();
      expect([file.refusal?.key, file.isPrintable, file.memberSheetsLeft]).toEqual([refusal, false, null]);
    },
  );

  it('no longer offers the PIN of an expired file', async () => {
    const file = chosen();
    await file.upload();
    vi.setSystemTime(file.expiresAt!);
    expect([file.refusal?.key, file.isPrintable]).toEqual(['expired', false]);
  });

  it('counts one sheet per page if the terminal cannot print double-sided', async () => {
    const file = chosen();
    await file.upload();
    file.setOptions({ pages: '', copies: 1, twoSided: true });
    expect(file.sheetCount).toBe(6);

    service.getOfferedOptions = () => ({ twoSided: 'none', colour: 'none', annotations: 'all' });

    expect(file.sheetCount).toBe(12);
    expect(file.options.twoSided).toBe(true);
  });
});

describe('uploading a file', () => {
  it('assigns a PIN, selects the file and saves it with its owner', async () => {
    const file = chosen();
    const phases: string[] = [];
    file.onChange = () => phases.push(file.phase);
    await file.upload();
    expect([...new Set(phases)]).toEqual(['sending', 'checking', 'ready']);
    expect(file.pin).toBe('AB12CD');
    expect(file.isSelected).toBe(true);
    expect(file.sheetCount).toBe(12);
    expect(loadSavedFiles(now).map(({ pin }) => pin)).toEqual(['AB12CD']);
    expect(loadOwner()).toEqual(owner);
  });

  it('is skipped if the file cannot be printed', async () => {
    for (const [file, key] of [
      [pdf(1001), 'too-large'],
      [pdf(0), 'corrupted'],
      [new File(['x'], 'a.heic'), 'photo-format'],
      [new File(['x'], 'a.docx'), 'wrong-format'],
    ] as const) {
      const sent = chosen(file);
      await sent.upload();
      expect(sent.problem?.key).toBe(key);
      expect(sent.canRetry).toBe(false);
    }
    expect(server.asked).toEqual([]);
  });

  it("is retried after the owner's name is corrected", async () => {
    owner = { surname: 'Petrov', number: '1' };
    const file = chosen();
    await file.upload();
    expect(file.problem?.key).toBe('not-a-member');
    expect(file.canRetry).toBe(true);
    expect(loadOwner()).toBeNull();
    owner = { surname: 'Ivanov', number: '1' };
    await file.upload();
    expect(file.phase).toBe('ready');
  });

  it('keeps the PIN after a network error and succeeds if the upload had arrived', async () => {
    server.uploads = [{ kind: 'offline' }, refused(415, 'File has been already uploaded')];
    const file = chosen();
    await file.upload();
    expect(file.problem?.key).toBe('outage');
    await file.upload();
    expect(file.phase).toBe('ready');
    expect(server.asked).toEqual(['register a.pdf', 'upload AB12CD', 'upload AB12CD']);
  });

  it('is retried with fewer pages if the file is too long', async () => {
    server.uploads = [refused(413, 'Content too large, count of page: 20 is allowed')];
    const file = chosen();
    await file.upload();
    expect(file.problem?.key).toBe('too-many-sheets');
    file.setOptions({ pages: '1-3' });
    expect(file.canRetry).toBe(true);
    await file.upload();
    expect(server.asked).toEqual(['register a.pdf', 'upload AB12CD', 'change AB12CD 1-3', 'upload AB12CD']);
    expect(file.sheetCount).toBe(3);
  });

  it('releases the PIN when cancelled', async () => {
    const file = chosen();
    server.upload = () => new Promise(() => undefined);
    void file.upload();
    await vi.advanceTimersByTimeAsync(0);
    file.cancelUpload();
    expect(file.phase).toBe('removed');
    expect(server.asked).toEqual(['register a.pdf', 'remove AB12CD']);
  });
});

describe('print options', () => {
  it.each([
    [{ pages: '5-1' }, 'pages-form'],
    [{ pages: '13' }, 'beyond'],
    [{ copies: 0 }, 'copies-form'],
    [{ copies: Number.NaN }, 'copies-form'],
    [{ copies: 2 }, 'too-many-sheets'],
  ])('%j are not sent: %s', async (wish, key) => {
    const file = chosen();
    await file.upload();
    file.setOptions(wish);
    expect(await file.saveOptions()).toBe(false);
    expect([file.optionsState, file.optionsProblem?.key, file.storedSheetCount]).toEqual([
      'unsaved',
      key,
      12,
    ]);
    expect(server.asked.filter((asked) => asked.startsWith('change'))).toEqual([]);
  });

  it.each([Number.NaN, 0, -1, 1.5, 21, Infinity])(
    'give no number of sheets for %d copies',
    async (copies) => {
      const file = chosen();
      await file.upload();
      file.setOptions({ copies });
      expect(file.sheetCount).toBeNull();
      expect(file.optionsProblem?.key).toBe('copies-form');
    },
  );

  it('are not overwritten by a poll before they are saved', async () => {
    const file = chosen();
    await file.upload();
    file.setOptions({ pages: '2', copies: 1, twoSided: true });
    await file.refresh();
    expect(file.options.pages).toBe('2');
    expect(await file.saveOptions()).toBe(true);
    expect(server.options).toEqual({ pages: '2', copies: 1, twoSided: true });
  });

  it('still reports invalid options when an earlier save succeeds', async () => {
    const file = chosen();
    await file.upload();
    server.changeDelays = [100];
    file.setOptions({ pages: '1-2' });
    void file.saveOptions();
    await vi.advanceTimersByTimeAsync(50);

    file.setOptions({ copies: NaN });
    await vi.advanceTimersByTimeAsync(50);

    expect(server.options.pages).toBe('1-2');
    expect(file.optionsProblem?.key).toBe('copies-form');
  });

  it('are saved while the cursor stays in the field, once for a burst of typing', async () => {
    const file = await uploaded();
    for (const pages of ['1', '1-', '1-2']) file.setOptions({ pages });
    expect(file.optionsState).toBe('saving');

    await vi.advanceTimersByTimeAsync(1_000);

    expect(server.changes).toEqual([{ pages: '1-2' }]);
    expect([file.optionsState, file.sheetCount]).toEqual(['saved', 2]);
  });

  it('are sent at once when the page is hidden, even if an earlier save is unanswered', async () => {
    const file = await uploaded();
    server.changeDelays = [5_000];
    file.setOptions({ pages: '1' });
    await vi.advanceTimersByTimeAsync(1_000);
    file.setOptions({ pages: '1-2' });

    file.flushOptions();
    expect(server.options.pages).toBe('1-2');

    await vi.advanceTimersByTimeAsync(5_000);
    expect([server.options.pages, file.optionsState]).toEqual(['1-2', 'saved']);
  });

  it('are not sent when the page is hidden if they are invalid or unchanged', async () => {
    const file = await uploaded();
    file.flushOptions();
    await vi.advanceTimersByTimeAsync(0);
    file.setOptions({ pages: '1-' });
    file.flushOptions();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(server.changes).toEqual([]);
  });

  it('are marked as unsaved during an outage, and saved when it ends', async () => {
    const file = await uploaded();
    server.changeFailures = [{ kind: 'offline' }];
    server.found = { kind: 'offline' };
    file.setOptions({ pages: '1-2' });
    await vi.advanceTimersByTimeAsync(10_000);
    expect([file.optionsState, file.optionsProblem?.key]).toEqual(['unsaved', 'options-unconfirmed']);
    expect(file.storedSheetCount).toBe(12);

    server.found = null;
    await vi.advanceTimersByTimeAsync(3_000);

    expect([server.options.pages, file.optionsState, file.optionsProblem]).toEqual(['1-2', 'saved', null]);
  });

  it('are not sent again by themselves after the API has refused them', async () => {
    const file = await uploaded();
    server.changeFailures = [refused(413)];
    file.setOptions({ pages: '1-2' });
    await vi.advanceTimersByTimeAsync(10_000);
    expect(server.changes).toHaveLength(1);
    expect([file.optionsState, file.optionsProblem?.key]).toEqual(['unsaved', 'too-many-sheets']);
  });

  it('of two tabs are merged, and both show the result', async () => {
    const first = await uploaded();
    const second = FileUpload.fromExistingPin(service, loadSavedFiles(now)[0]!);
    await second.refresh();

    first.setOptions({ pages: '1-2' });
    await first.saveOptions();
    second.setOptions({ copies: 1, twoSided: true });
    await second.saveOptions();

    const merged = { pages: '1-2', copies: 1, twoSided: true };
    expect([server.options, second.options]).toEqual([merged, merged]);
    await first.refresh();
    expect(first.options).toEqual(merged);
  });

  it('follow another tab while one of them is invalid here', async () => {
    const file = await uploaded();
    file.setOptions({ copies: NaN });
    server.options = { ...server.options, pages: '3-5' };
    await file.refresh();
    expect([file.options.pages, file.options.copies, file.storedSheetCount]).toEqual(['3-5', NaN, 3]);
  });

  it('are not undone by a poll that a save has overtaken', async () => {
    const file = await uploaded();
    const stale = await server.getFile('AB12CD');
    const answer = Promise.withResolvers<ApiResult<PrintFile>>();
    vi.spyOn(server, 'getFile').mockReturnValueOnce(answer.promise);
    const poll = file.refresh();
    file.setOptions({ pages: '1-2' });
    await file.saveOptions();

    answer.resolve(stale);
    await poll;

    expect(file.options.pages).toBe('1-2');
  });

  it('leaves the newest options on the server when an earlier save is slow', async () => {
    const file = chosen();
    await file.upload();
    server.changeDelays = [100, 10];
    file.setOptions({ pages: '1-2' });
    void file.saveOptions();
    await vi.advanceTimersByTimeAsync(10);

    file.setOptions({ pages: '3' });
    void file.saveOptions();
    await vi.advanceTimersByTimeAsync(200);

    expect(server.options.pages).toBe('3');
  });
});

describe('a PIN that a terminal has refused', () => {
  async function refuse(reason: string, part: Partial<PrintJob> = {}): Promise<FileUpload> {
    const file = await uploaded();
    server.job = { id: 'j', state: 'failed', reason, printed: 0, refunded: 12, ...part } as PrintJob;
    await file.refresh();
    return file;
  }

  it('can be entered again once staff have released the print', async () => {
    server.allowance = { limit: 10, left: 10 };
    const file = await refuse('over-limit');
    expect([file.canPrintAgain, file.isSelected]).toEqual([false, true]);

    server.allowance = { limit: 10, left: 10, released: 2 };
    await file.refresh();

    expect([file.canPrintAgain, file.isUnsent]).toEqual([true, true]);
  });

  it.each(['over-limit', 'too-many-sheets'])('for %s works once fewer pages are stored', async (reason) => {
    server.allowance = reason === 'over-limit' ? { limit: 10, left: 10 } : null;
    const file = await refuse(reason);
    expect(file.canPrintAgain).toBe(false);
    file.setOptions({ pages: '1-2' });
    expect(file.canPrintAgain).toBe(false);
    await file.saveOptions();
    expect(file.canPrintAgain).toBe(true);
  });

  it('is not said to work if the file fits only double-sided, which that terminal lacks', async () => {
    server.allowance = { limit: 10, left: 10 };
    server.options = { ...server.options, twoSided: true };
    const file = await refuse('over-limit', { isSingleSidedInstead: true });
    expect([file.refusal, file.canPrintAgain]).toEqual([null, false]);
  });
});

describe('a guest’s file', () => {
  beforeEach(() => {
    owner = null;
    service = {
      ...service,
      configuration: { ...service.configuration, guestSheets: 10 },
      isGuest: () => true,
    };
  });

  it('is uploaded and deleted without a surname or number', async () => {
    server.acceptsGuests = true;
    const file = chosen();
    await file.upload();
    await file.remove();
    expect(server.asked).toEqual(['register a.pdf', 'upload AB12CD', 'remove AB12CD']);
    expect(loadOwner()).toBeNull();
  });

  it('has a warning while it needs more sheets than a day allows', async () => {
    server.acceptsGuests = true;
    const file = chosen();
    await file.upload();
    expect(file.guestLimitWarning?.key).toBe('guest-file-too-long');
    file.setOptions({ pages: '1-10' });
    expect(file.guestLimitWarning).toBeNull();
    expect(file.isPrintable).toBe(true);
  });

  it('is not printable with more copies of a single page than a day allows', async () => {
    server.acceptsGuests = true;
    server.pages = 1;
    const file = chosen();
    await file.upload();
    expect(file.isSinglePage).toBe(true);
    file.setOptions({ copies: 11 });
    expect(file.isPrintable).toBe(false);
  });

  it('shows the sheets that are left, and follows a raised limit', async () => {
    server.acceptsGuests = true;
    server.allowance = { limit: 10, left: 3 };
    const file = chosen();
    await file.upload();
    file.setOptions({ pages: '1-4' });
    expect(file.quotaWarning).toEqual({ key: 'guest-quota', values: { sheetsLeft: 3 } });
    file.setOptions({ pages: '1-11' });
    server.allowance = { limit: 10, left: 2, released: 7 };
    await file.refresh();
    expect(file.quotaWarning).toEqual({ key: 'released-quota', values: { sheets: 9 } });
    server.allowance = { limit: 30, left: 23 };
    await file.refresh();
    expect(file.quotaWarning).toBeNull();
    expect(file.isPrintable).toBe(true);
  });

  it('tells a member who sent it as a guest to add it again', async () => {
    server.acceptsGuests = true;
    const file = chosen();
    await file.upload();
    owner = { surname: 'Ivanov', number: '1' };
    expect(file.guestLimitWarning?.key).toBe('sent-as-guest');
  });

  it('asks for a member if guest printing has been switched off', async () => {
    const file = chosen();
    await file.upload();
    expect(file.problem?.key).toBe('owner-missing');
  });
});

describe('my files', () => {
  it('are limited to fifty unexpired files, newest first', () => {
    for (let i = 0; i < 60; i++) addSavedFile({ pin: `P${i}`, name: 'a', expiresAt: now + i }, now - 1);
    expect(loadSavedFiles(now - 1)).toHaveLength(50);
    expect(loadSavedFiles(now - 1)[0]?.pin).toBe('P59');
    expect(loadSavedFiles(now + 58).map(({ pin }) => pin)).toEqual(['P59']);
    removeSavedFile('P59', now + 58);
    expect(loadSavedFiles(now + 58)).toEqual([]);
  });

  it('tolerate corrupt storage', () => {
    for (const value of [{}, [null, { pin: 1 }], 'x']) {
      saveVisitorValue('print.files', value);
      saveVisitorValue('print.owner', value);
      expect(loadSavedFiles(now)).toEqual([]);
      expect(loadOwner()).toBeNull();
    }
    sessionStorage.setItem('actors.visitor', '{');
    expect(loadSavedFiles(now)).toEqual([]);
  });

  it('are neither restored nor reordered by later responses', async () => {
    for (const pin of ['OLD', 'NEW']) addSavedFile({ pin, name: 'a', expiresAt: now + 1e9 }, now);
    const files = loadSavedFiles(now).map((file) => FileUpload.fromExistingPin(service, file));
    for (const file of files) await file.refresh();
    expect(loadSavedFiles(now).map(({ pin }) => pin)).toEqual(['NEW', 'OLD']);
    const sent = chosen();
    await sent.upload();
    clearTabValues();
    for (const file of [...files, sent]) await file.refresh();
    expect(loadSavedFiles(now)).toEqual([]);
  });

  it('drop files that the API has deleted', async () => {
    addSavedFile({ pin: 'AB12CD', name: 'a', expiresAt: now + 1 }, now);
    const file = FileUpload.fromExistingPin(service, loadSavedFiles(now)[0]!);
    server.found = { ...refused(404), code: 'files_unknown' };
    await file.refresh();
    expect(file.phase).toBe('removed');
    expect(loadSavedFiles(now)).toEqual([]);
  });

  it('show no paused print once the file was deleted elsewhere', async () => {
    server.job = { id: 'j', state: 'stopped' } as PrintJob;
    const file = await uploaded();
    server.found = { ...refused(404), code: 'files_unknown' };
    await file.refresh();
    expect([file.problem?.key, file.job]).toEqual(['pin-gone', null]);
  });

  it('are polled every second while printing', async () => {
    addSavedFile({ pin: 'AB12CD', name: 'a', expiresAt: now + 1e9 }, now);
    const file = FileUpload.fromExistingPin(service, loadSavedFiles(now)[0]!);
    const find = vi.spyOn(server, 'getFile');
    const answer = await server.getFile('AB12CD');
    const job = {
      id: 'j',
      terminalName: null,
      state: 'printing',
      sheet: 1,
      of: 2,
      reason: null,
      queuedAt: '',
    } as const;
    if (answer.kind === 'ok') server.found = { kind: 'ok', value: { ...answer.value, job } };
    find.mockClear();
    await file.refresh();
    await vi.advanceTimersByTimeAsync(3_000);
    expect(find).toHaveBeenCalledTimes(4);
    if (answer.kind === 'ok') server.found = answer;
    await vi.advanceTimersByTimeAsync(3_000);
    expect(find).toHaveBeenCalledTimes(5);
  });

  it('are polled again after the Retry-After delay', async () => {
    const file = chosen();
    await file.upload();
    server.found = { ...refused(429), retryAfterSeconds: 300 };
    await file.refresh();
    server.found = null;
    const find = vi.spyOn(server, 'getFile');
    await vi.advanceTimersByTimeAsync(299_000);
    expect(find).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(find).toHaveBeenCalledTimes(1);
  });
});
