import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { PrintConfiguration } from '../../src/printing/jobs';
import type { Owner, PrintApi, PrintFile } from '../../src/print/print-api';
import {
  clearDeviceStorage,
  forgetFile,
  loadMyFiles,
  rememberFile,
  rememberOwner,
  loadOwner,
} from '../../src/print/device-storage';
import { SentFile, type PrintService } from '../../src/print/sent-file';
import type { ApiResult } from '../../src/ui/ask';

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

  register = (owner: Owner, name: string) => {
    this.asked.push(`register ${name}`);
    return Promise.resolve<ApiResult<{ readonly pin: string }>>(
      owner.surname === 'Ivanov' ? { kind: 'ok', value: { pin: 'AB12CD' } } : refused(403),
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

  change = (pin: string, options: PrintFile['options']) => {
    this.asked.push(`change ${pin} ${options.pages}`);
    this.options = options;
    return Promise.resolve(ok);
  };

  remove = (pin: string) => {
    this.asked.push(`remove ${pin}`);
    return Promise.resolve(ok);
  };

  find = (pin: string): Promise<ApiResult<PrintFile>> =>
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
          job: null,
        },
      },
    );
}

let server: FakeServer;
let owner: Owner | null;
let service: PrintService;

beforeEach(() => {
  const kept = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
    removeItem: (key: string) => void kept.delete(key),
  });
  vi.useFakeTimers({ now });
  server = new FakeServer();
  owner = { surname: 'Ivanov', number: '1' };
  service = {
    api: server as unknown as PrintApi,
    limits: {
      maxSize: 1000,
      maxSheets: 20,
      formats: ['pdf', 'jpeg'] as readonly string[],
    } as PrintConfiguration,
    owner: () => owner,
    onOwnerAccepted: rememberOwner,
    isHidden: () => false,
  };
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const pdf = (size = 10, name = 'a.pdf') =>
  new File([new Uint8Array(size)], name, { type: 'application/pdf' });
const chosen = (file = pdf()) => new SentFile(service, file.name, file);

describe('uploading a file', () => {
  it('assigns a PIN, selects the file and saves it with its owner', async () => {
    const file = chosen();
    const phases: string[] = [];
    file.onChange = () => phases.push(file.phase);
    await file.send();
    expect([...new Set(phases)]).toEqual(['sending', 'checking', 'ready']);
    expect(file.pin).toBe('AB12CD');
    expect(file.isSelected).toBe(true);
    expect(file.sheets).toBe(12);
    expect(loadMyFiles(now).map(({ pin }) => pin)).toEqual(['AB12CD']);
    expect(loadOwner()).toEqual(owner);
  });

  it('is skipped if the file cannot be printed', async () => {
    for (const [file, key] of [
      [pdf(1001), 'too-large'],
      [pdf(0), 'corrupted'],
      [new File(['x'], 'a.docx'), 'wrong-format'],
    ] as const) {
      const sent = chosen(file);
      await sent.send();
      expect(sent.problem?.key).toBe(key);
      expect(sent.canRetry).toBe(false);
    }
    expect(server.asked).toEqual([]);
  });

  it("is retried after the owner's name is corrected", async () => {
    owner = { surname: 'Petrov', number: '1' };
    const file = chosen();
    await file.send();
    expect(file.problem?.key).toBe('not-a-member');
    expect(file.canRetry).toBe(true);
    expect(loadOwner()).toBeNull();
    owner = { surname: 'Ivanov', number: '1' };
    await file.send();
    expect(file.phase).toBe('ready');
  });

  it('keeps the PIN after a network error and succeeds if the upload had arrived', async () => {
    server.uploads = [{ kind: 'offline' }, refused(415, 'File has been already uploaded')];
    const file = chosen();
    await file.send();
    expect(file.problem?.key).toBe('offline');
    await file.send();
    expect(file.phase).toBe('ready');
    expect(server.asked).toEqual(['register a.pdf', 'upload AB12CD', 'upload AB12CD']);
  });

  it('is retried with fewer pages if the file is too long', async () => {
    server.uploads = [refused(413, 'Content too large, count of page: 20 is allowed')];
    const file = chosen();
    await file.send();
    expect(file.problem?.key).toBe('too-many-sheets');
    file.setOptions({ ...file.options, pages: '1-3' });
    expect(file.canRetry).toBe(true);
    await file.send();
    expect(server.asked).toEqual(['register a.pdf', 'upload AB12CD', 'change AB12CD 1-3', 'upload AB12CD']);
    expect(file.sheets).toBe(3);
  });

  it('releases the PIN when cancelled', async () => {
    const file = chosen();
    server.upload = () => new Promise(() => undefined);
    void file.send();
    await vi.advanceTimersByTimeAsync(0);
    file.stop();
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
    await file.send();
    file.setOptions({ ...file.options, ...wish });
    expect(await file.save()).toBe(false);
    expect(file.problem?.key).toBe(key);
    expect(server.asked.filter((asked) => asked.startsWith('change'))).toEqual([]);
  });

  it('are not overwritten by a poll before they are saved', async () => {
    const file = chosen();
    await file.send();
    file.setOptions({ pages: '2', copies: 1, twoSided: true });
    await file.refresh();
    expect(file.options.pages).toBe('2');
    expect(await file.save()).toBe(true);
    expect(server.options).toEqual({ pages: '2', copies: 1, twoSided: true });
  });
});

describe('my files', () => {
  it('are limited to fifty unexpired files, newest first', () => {
    for (let i = 0; i < 60; i++) rememberFile({ pin: `P${i}`, name: 'a', expiresAt: now + i }, now - 1);
    expect(loadMyFiles(now - 1)).toHaveLength(50);
    expect(loadMyFiles(now - 1)[0]?.pin).toBe('P59');
    expect(loadMyFiles(now + 58).map(({ pin }) => pin)).toEqual(['P59']);
    forgetFile('P59', now + 58);
    expect(loadMyFiles(now + 58)).toEqual([]);
  });

  it('tolerate corrupt storage', () => {
    for (const text of ['{', '{}', '[null,{"pin":1}]', '"x"']) {
      localStorage.setItem('actors.print.files', text);
      localStorage.setItem('actors.print.owner', text);
      expect(loadMyFiles(now)).toEqual([]);
      expect(loadOwner()).toBeNull();
    }
    clearDeviceStorage();
    expect(localStorage.getItem('actors.print.files')).toBeNull();
  });

  it('are neither restored nor reordered by later responses', async () => {
    for (const pin of ['OLD', 'NEW']) rememberFile({ pin, name: 'a', expiresAt: now + 1e9 }, now);
    const files = loadMyFiles(now).map((file) => SentFile.fromExistingPin(service, file));
    for (const file of files) await file.refresh();
    expect(loadMyFiles(now).map(({ pin }) => pin)).toEqual(['NEW', 'OLD']);
    const sent = chosen();
    await sent.send();
    clearDeviceStorage();
    for (const file of [...files, sent]) await file.refresh();
    expect(loadMyFiles(now)).toEqual([]);
  });

  it('drop files that the API has deleted', async () => {
    rememberFile({ pin: 'AB12CD', name: 'a', expiresAt: now + 1 }, now);
    const file = SentFile.fromExistingPin(service, loadMyFiles(now)[0]!);
    server.found = refused(404);
    await file.refresh();
    expect(file.phase).toBe('removed');
    expect(loadMyFiles(now)).toEqual([]);
  });

  it('are polled every second while printing', async () => {
    rememberFile({ pin: 'AB12CD', name: 'a', expiresAt: now + 1e9 }, now);
    const file = SentFile.fromExistingPin(service, loadMyFiles(now)[0]!);
    const find = vi.spyOn(server, 'find');
    const answer = await server.find('AB12CD');
    const job = {
      id: 'j',
      terminal: null,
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
    await file.send();
    server.found = { ...refused(429), retryAfterSeconds: 300 };
    await file.refresh();
    server.found = null;
    const find = vi.spyOn(server, 'find');
    await vi.advanceTimersByTimeAsync(299_000);
    expect(find).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(find).toHaveBeenCalledTimes(1);
  });
});
