import { isUnderWay, type Job, type PrintConfiguration } from '../printing/jobs';
import { pageNumbers, sheetCount, type PrintOptions } from '../printing/pages';
import type { Answer } from '../ui/ask';
import {
  isUploadedAlready,
  limitValues,
  problem,
  problemOf,
  type Deed,
  type Owner,
  type PrintApi,
  type PrintFile,
  type Problem,
} from './api';
import { formatOf } from './formats';
import { forgetFile, rememberFile, type MyFile } from './my-files';

/** What all files of the page share. */
export interface PrintService {
  readonly api: PrintApi;
  readonly limits: PrintConfiguration;
  owner(): Owner | null;
  /** The server knows this person. */
  welcome(owner: Owner): void;
  isHidden(): boolean;
}

export type Phase = 'waiting' | 'sending' | 'checking' | 'refused' | 'ready' | 'removed';

const worthAnotherTry: readonly string[] = [
  'offline',
  'wait',
  'busy',
  'failed',
  'not-a-member',
  'owner-missing',
  'too-much-kept',
  'too-many-sheets',
  'beyond',
  'pages-form',
  'copies-form',
];

/** When to ask for a file again, in milliseconds; null for never: nobody looks. */
export function askAgainIn(job: Job | null, isHidden: boolean): number | null {
  if (isHidden) return null;
  // terminals that report nothing never get beyond 'taken'
  if (isUnderWay(job) && job?.state !== 'taken') return 1_000;
  // its pin may be typed at a terminal at any time
  return job?.state === 'done' ? 15_000 : 3_000;
}

/** One file, from the choice on the device until the server has forgotten it. */
export class SentFile {
  phase: Phase;
  /** How much of it is sent, from 0 to 1. */
  progress = 0;
  problem: Problem | null = null;
  /** As the person wants it; the server may not know yet. */
  options: PrintOptions = { pages: '', copies: 1, twoSided: false };
  job: Job | null = null;
  expiresAt: number | null = null;
  isSelected = false;
  /** What the server made of it is shown, and its pin when the person has approved that. */
  isProof = false;
  /** Whether a photo fills the page. */
  fill = false;
  /** The name of its content on the server. */
  storedName: string | null = null;
  onChange: () => void = () => undefined;
  private pages = 0;
  private saved: PrintOptions = this.options;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private transfer = new AbortController();
  private isRemembered = false;

  constructor(
    private readonly service: PrintService,
    readonly name: string,
    /** Null for what was sent before. */
    readonly file: File | null,
    public pin: string | null = null,
  ) {
    this.phase = file ? 'waiting' : 'ready';
  }

  static remembered(
    service: PrintService,
    { pin, name, expiresAt }: Omit<MyFile, 'expiresAt'> & { expiresAt: number | null },
  ): SentFile {
    const file = new SentFile(service, name, null, pin);
    file.expiresAt = expiresAt;
    file.isRemembered = true;
    return file;
  }

  /** Null for what was sent before, or cannot be printed. */
  get format(): string | null {
    return this.file && formatOf(this.file, this.service.limits.formats);
  }

  get canTryAgain(): boolean {
    return this.phase === 'refused' && (this.problem === null || worthAnotherTry.includes(this.problem.key));
  }

  /** What is wrong with the wishes; null when nothing is. */
  get fault(): Problem | null {
    const { maxSheets } = this.service.limits;
    const { copies, pages } = this.options;
    if (!Number.isInteger(copies) || copies < 1 || copies > maxSheets)
      return problem('copies-form', { sheets: maxSheets });
    const numbers = pageNumbers(pages, this.pages);
    if (numbers === 'form') return problem('pages-form');
    // before the upload nobody knows how many there are
    if (numbers === 'beyond' && this.pages > 0) return problem('beyond', { pages: this.pages });
    return (this.sheets ?? 0) > maxSheets ? problem('too-many-sheets', { sheets: maxSheets }) : null;
  }

  /** Null while nobody knows how many pages there are. */
  get sheets(): number | null {
    const numbers = pageNumbers(this.options.pages, this.pages);
    return this.pages === 0 || typeof numbers === 'string' ? null : sheetCount(numbers.length, this.options);
  }

  /** Registers and uploads it; after a refusal again. */
  async send(): Promise<void> {
    if (!this.file || this.phase === 'removed' || this.phase === 'ready') return;
    const unfit = this.unfit(this.file);
    if (unfit) return this.become('refused', unfit);
    this.transfer = new AbortController();
    const { signal } = this.transfer;
    this.become('sending');
    if (this.pin === null) await this.register(signal);
    if (this.pin === null || signal.aborted) return;
    if (this.options !== this.saved && !(await this.save())) return this.become('refused', this.problem);
    const answer = await this.service.api.upload(
      this.pin,
      this.file,
      (part) => this.progressed(part),
      signal,
      this.format === 'pdf' ? null : { fill: this.fill },
    );
    if (signal.aborted) return;
    if (answer.kind !== 'ok' && !isUploadedAlready(answer))
      return this.become('refused', this.problemOf('upload', answer));
    this.isProof = this.format !== 'pdf';
    this.isSelected = !this.isProof;
    this.become('ready');
    await this.refresh();
  }

  approve(): void {
    [this.isProof, this.isSelected] = [false, true];
    this.onChange();
  }

  /** Gives the pin back, so that the photo can be sent again: a file has one content. */
  refit(fill: boolean): void {
    this.release();
    [this.fill, this.isProof, this.isRemembered] = [fill, false, false];
    [this.pin, this.storedName, this.progress] = [null, null, 0];
    this.become('waiting');
  }

  /** The person does not want it any more; its pin is given back. */
  stop(): void {
    this.transfer.abort();
    this.release();
    this.end();
  }

  /** Its bytes: of the device where a PDF was chosen, else the server's. */
  async content(): Promise<Uint8Array | null> {
    if (this.file && this.format === 'pdf') return new Uint8Array(await this.file.arrayBuffer());
    return this.storedName === null ? null : this.service.api.content(this.storedName);
  }

  choose(options: PrintOptions): void {
    this.options = options;
    this.showProblem(this.fault);
  }

  /** Tells the server what is wished; false when it does not know it. */
  async save(): Promise<boolean> {
    this.showProblem(this.fault);
    if (this.problem) return false;
    if (this.pin === null || this.options === this.saved) return true;
    const wished = this.options;
    const answer = await this.service.api.change(this.pin, wished);
    if (answer.kind === 'ok') this.saved = wished;
    this.showProblem(this.problemOf('change', answer));
    return answer.kind === 'ok';
  }

  /** Asks where it is, and again when that may have changed. */
  async refresh(): Promise<void> {
    clearTimeout(this.timer);
    if (this.pin === null || this.phase !== 'ready') return;
    const { saved, pin } = this;
    const answer = await this.service.api.find(pin);
    if (this.isRemoved() || pin !== this.pin) return;
    if (answer.kind === 'ok') this.accept(answer.value, saved);
    else if (answer.kind === 'refused' && answer.status === 404) return this.gone(this.pin);
    this.onChange();
    const pause = askAgainIn(this.job, this.service.isHidden());
    if (pause === null) return;
    const isLimited = answer.kind === 'refused' && answer.status === 429;
    this.timer = setTimeout(() => void this.refresh(), isLimited ? (answer.wait ?? 60) * 1_000 : pause);
  }

  async takeBack(): Promise<void> {
    if (this.pin === null) return;
    this.problem = this.problemOf('cancel', await this.service.api.cancelJob(this.pin));
    await this.refresh();
    this.onChange();
  }

  async remove(): Promise<void> {
    const owner = this.service.owner();
    if (this.pin === null) return this.end();
    if (!owner) return this.showProblem(problem('owner-missing'));
    const answer = await this.service.api.remove(this.pin, owner);
    if (answer.kind === 'ok' || (answer.kind === 'refused' && answer.status === 404)) this.end();
    else this.showProblem(this.problemOf('remove', answer));
  }

  private async register(signal: AbortSignal): Promise<void> {
    const owner = this.service.owner();
    if (!owner) return this.become('refused', problem('owner-missing'));
    const wished = this.options;
    const answer = await this.service.api.register(owner, this.name, wished);
    if (answer.kind !== 'ok') return this.become('refused', this.problemOf('register', answer));
    this.pin = answer.value.pin;
    this.saved = wished;
    this.service.welcome(owner);
    if (signal.aborted) void this.service.api.remove(this.pin, owner);
  }

  private accept(info: PrintFile, savedBefore: PrintOptions): void {
    this.pages = info.pages;
    this.storedName = info.storedName;
    if (info.job && info.job.id !== this.job?.id) this.isSelected = false;
    this.job = info.job;
    this.expiresAt = Date.parse(info.expiresAt);
    // options that are unsaved, or were changed during the request, are kept
    if (this.options === savedBefore) this.options = this.saved = info.options;
    // only once: who has forgotten his files since, perhaps in another tab, does not want them back
    if (!this.isRemembered)
      rememberFile({ pin: info.pin, name: this.name, expiresAt: this.expiresAt }, Date.now());
    this.isRemembered = true;
  }

  private gone(pin: string): void {
    forgetFile(pin, Date.now());
    // who has just sent it wants to know; what lies in the list goes
    if (this.file) this.become('refused', problem('pin-gone'));
    else this.end();
  }

  private release(): void {
    clearTimeout(this.timer);
    const owner = this.service.owner();
    if (this.pin === null) return;
    if (owner) void this.service.api.remove(this.pin, owner);
    forgetFile(this.pin, Date.now());
  }

  private end(): void {
    clearTimeout(this.timer);
    if (this.pin !== null) forgetFile(this.pin, Date.now());
    this.become('removed');
  }

  private isRemoved(): boolean {
    return this.phase === 'removed';
  }

  private unfit(file: File): Problem | null {
    const { limits } = this.service;
    if (this.format === null) return problem('wrong-format', limitValues(limits));
    if (file.size > limits.maxSize) return problem('too-large', limitValues(limits));
    return file.size === 0 ? problem(this.format === 'pdf' ? 'corrupted' : 'not-converted') : this.fault;
  }

  private progressed(part: number): void {
    this.progress = part;
    this.become(part < 1 ? 'sending' : 'checking');
  }

  private problemOf(deed: Deed, answer: Answer<unknown>): Problem | null {
    return problemOf(deed, answer, this.service.limits, this.pages);
  }

  private become(phase: Phase, why: Problem | null = null): void {
    if (this.isRemoved()) return;
    this.phase = phase;
    this.showProblem(why);
  }

  private showProblem(shown: Problem | null): void {
    this.problem = shown;
    this.onChange();
  }
}
