import { getApiTime, type ApiResult } from '../../../shared/network/http';
import { findOutage } from '../../../shared/network/outage';
import { isJobInProgress, type OfferedOptions, type PrintJob } from '../../common/jobs';
import { expandPageRange, countSheets, type PrintOptions } from '../../common/pages';
import { isFileAlreadyUploaded, type FileOwner, type PrintFile } from '../api/print-api';
import type { Problem, ProblemKey } from '../api/problem-messages';
import { createProblem, toProblem, type PrintOperation } from '../api/problems';
import type { PrintContext } from '../print-context';
import { removeSavedFile, addSavedFile, type SavedFile } from '../storage/device-storage';
import { FileAllowance } from './file-allowance';
import { FileOptions, type OptionsChange } from './file-options';
import { FilePrints, type ListedPrint } from './file-prints';
import { validateFile, validateOptions, hasValidCopies } from './file-validation';
import { detectFormat, sniffPhotoFormat } from './formats';
import { isRefused } from './job-status';

export type UploadPhase = 'waiting' | 'sending' | 'checking' | 'refused' | 'ready' | 'removed';

const retryableProblemKeys: readonly ProblemKey[] = [
  'outage',
  'options-unconfirmed',
  'wait',
  'failed',
  'not-a-member',
  'owner-missing',
  'membership-ended',
  'too-much-kept',
  'too-many-sheets',
  'beyond',
  'pages-form',
  'copies-form',
];

/** Returns a file's polling interval in milliseconds, or null while the page is hidden. */
export function getPollIntervalMs(job: PrintJob | null, isHidden: boolean): number | null {
  if (isHidden) return null;
  // Poll every second while the job is in progress. The exception is `taken` (sent to the terminal). Some
  // terminals never report progress, so their jobs stay `taken` forever.
  if (isJobInProgress(job) && job?.state !== 'taken') return 1_000;
  // Keep polling at a slower rate. The user may still start a job by typing the PIN at a terminal.
  return job?.state === 'done' ? 15_000 : 3_000;
}

/** One file on the print page, from the moment the user picks it until it is deleted. */
export class FileUpload {
  phase: UploadPhase;
  /** The upload progress, from 0 to 1. */
  progress = 0;
  problem: Problem | null = null;
  /** Why the API refuses to report the file's state for now. The outage notice covers other failures. */
  pollProblem: Problem | null = null;
  job: PrintJob | null = null;
  expiresAt: number | null = null;
  isSelected = false;
  /**
   * True if the file was converted to PDF and the user has not approved it yet. The PIN is hidden meanwhile.
   */
  needsApproval = false;
  /** If true, a photo is cropped to fill the page. If false, the whole photo is fitted on the page. */
  fill = false;
  /** The name under which the API stores the content. */
  storedName: string | null = null;
  /** Whether the device could not store the PIN, so that it is lost when the page is closed. */
  isPinUnsaved = false;
  /** The job that the file had when it was sent again. Its result says nothing about the new print. */
  supersededJobId: string | null = null;
  readonly prints: FilePrints;
  readonly allowance = new FileAllowance();
  onChange: () => void = () => undefined;
  private pageCount = 0;
  /** Whether the upload has ended, and the API has yet to say whether its sender may print it. */
  private isAwaitingAllowance = false;
  private sniffedFormat: string | null = null;
  private readonly fileOptions = new FileOptions({
    canSave: () => this.pin !== null && !this.isRemoved() && this.optionsError === null,
    send: (change) => this.context.api.updateOptions(this.pin!, change),
    onChange: () => this.onChange(),
  });
  private pollTimer: ReturnType<typeof setTimeout> | undefined;
  private uploadAbortController = new AbortController();
  private isSavedOnDevice = false;
  private isGuestFile = false;

  constructor(
    private readonly context: PrintContext,
    readonly name: string,
    /**
     * The file that the user picked. It is null for a file from an earlier visit or from the personal
     * printer.
     */
    readonly file: File | null,
    public pin: string | null = null,
  ) {
    this.phase = file ? 'waiting' : 'ready';
    this.prints = new FilePrints(context);
  }

  static fromExistingPin(
    service: PrintContext,
    { pin, name, expiresAt }: Omit<SavedFile, 'expiresAt'> & { expiresAt: number | null },
  ): FileUpload {
    const file = new FileUpload(service, name, null, pin);
    file.expiresAt = expiresAt;
    file.isSavedOnDevice = true;
    return file;
  }

  /** The format of the local file, or null if there is no local file or its format is unsupported. */
  get format(): string | null {
    return this.file && (this.sniffedFormat ?? detectFormat(this.file, this.context.configuration.formats));
  }

  get offeredOptions(): OfferedOptions {
    return this.context.getOfferedOptions();
  }

  /** The options selected by the user, which may not be saved yet. */
  get options(): PrintOptions {
    return this.fileOptions.chosen;
  }

  /** Whether the PIN prints with the selected options. */
  get optionsState(): 'saved' | 'saving' | 'unsaved' {
    if (this.fileOptions.isSaved) return 'saved';
    return this.optionsProblem ? 'unsaved' : 'saving';
  }

  /** Why the selected options are invalid or could not be saved, or null. */
  get optionsProblem(): Problem | null {
    const { failure } = this.fileOptions;
    if (this.optionsError || !failure) return this.optionsError;
    const outage = findOutage(failure);
    return outage ? createProblem('options-unconfirmed', { outage }) : this.toProblem('change', failure);
  }

  /** The selected options, without double-sided if it is not on offer or the job's terminal lacks it. */
  get effectiveOptions(): PrintOptions {
    return this.limitToTerminal(this.options);
  }

  /** The print that `job` describes, unless the file is being sent again. */
  get currentPrint(): ListedPrint | undefined {
    const { job } = this;
    if (!job || job.id === this.supersededJobId) return undefined;
    return this.prints.findByJob(job);
  }

  /** Whether nothing that the page knows of stands in the way of entering the PIN again. */
  get canPrintAgain(): boolean {
    const { job } = this;
    if (!this.isPrintable || this.refusal || this.optionsProblem) return false;
    if (!job || !isRefused(job)) return true;
    if (this.optionsState !== 'saved') return false;
    const sheets =
      this.countSheets({ ...this.options, twoSided: this.options.twoSided && !job.isSingleSidedInstead }) ??
      0;
    // The page may have loaded before the maximum was lowered.
    if (job.reason === 'too-many-sheets')
      return sheets < (job.refunded ?? 0) && sheets <= this.context.configuration.maxSheets;
    return this.allowance.covers(sheets);
  }

  /** Whether the page offers to print the file, with its PIN or with "Print now". */
  get isPrintable(): boolean {
    if (this.phase !== 'ready' || this.needsApproval || this.isAwaitingAllowance) return false;
    // An expired or blocked file keeps the controls of a job that is under way or done.
    return this.guestLimitWarning === null && !(this.isUnprinted && this.isRefusedWhateverTheOptions);
  }

  /** Why a terminal would refuse the file now, or null. The page then does not call it ready. */
  get refusal(): Problem | null {
    if (this.hasExpired) return this.isUnprinted ? createProblem('expired') : null;
    if (this.allowance.senderRefusal && this.isGuestFile && this.context.getOwner())
      return createProblem('sent-as-guest');
    return this.allowance.senderRefusal ?? this.guestLimitWarning ?? this.quotaWarning;
  }

  /** Whether there are no pages or sides to choose. A page range that is already set stays editable. */
  get isSinglePage(): boolean {
    return this.pageCount === 1 && this.options.pages === '';
  }

  get canRetry(): boolean {
    return (
      this.phase === 'refused' && (this.problem === null || retryableProblemKeys.includes(this.problem.key))
    );
  }

  /** The validation error of the print options, or null if they are valid. */
  get optionsError(): Problem | null {
    const { maxSheets } = this.context.configuration;
    return validateOptions(this.options, this.pageCount, this.sheetCount, maxSheets);
  }

  /** A warning that a guest's file needs more sheets than a whole day allows, or null. */
  get guestLimitWarning(): Problem | null {
    const sheets = this.context.configuration.guestSheets;
    if (!this.isGuestFile || !sheets || this.countedSheets <= sheets) return null;
    // A released file keeps its PIN and controls after it is sent. `quotaWarning` covers another print.
    if (this.job && !isRefused(this.job)) return null;
    return createProblem(this.context.getOwner() ? 'sent-as-guest' : 'guest-file-too-long', { sheets });
  }

  /** The sheets that the member has left. Null for a guest, a member who may not print, or no limit. */
  get memberSheetsLeft(): number | null {
    const { isBlocked, senderRefusal, sheetsLeft } = this.allowance;
    return this.isGuestFile || isBlocked || senderRefusal ? null : sheetsLeft;
  }

  /** A warning that too few sheets are left for the next print, or null. The PIN may still work later. */
  get quotaWarning(): Problem | null {
    if (!this.isSelected && !this.isUnprinted) return null;
    const hasOwner = this.context.getOwner() !== null;
    return this.allowance.findShortage(this.sheetCount ?? 0, this.isGuestFile, hasOwner);
  }

  /** The number of sheets, or null if the page count is unknown or the pages or copies are invalid. */
  get sheetCount(): number | null {
    const { maxSheets } = this.context.configuration;
    return hasValidCopies(this.options, maxSheets) ? this.countSheets(this.effectiveOptions) : null;
  }

  /** The number of sheets with the options that the API was last known to have. */
  get storedSheetCount(): number | null {
    return this.countSheets(this.limitToTerminal(this.fileOptions.stored));
  }

  /** Whether no terminal has the file: it was never sent, or its job was cancelled or refused. */
  get isUnsent(): boolean {
    return !this.job || this.job.state === 'cancelled' || isRefused(this.job);
  }

  get isUnprinted(): boolean {
    return !this.job || this.job.state === 'cancelled' || this.job.state === 'failed';
  }

  private get hasExpired(): boolean {
    return this.expiresAt !== null && this.expiresAt <= getApiTime();
  }

  private get isRefusedWhateverTheOptions(): boolean {
    return this.hasExpired || this.allowance.isBarred;
  }

  /** The sheets of the next print that count towards the limit. */
  private get countedSheets(): number {
    return (this.sheetCount ?? 0) - this.allowance.releasedSheets;
  }

  /** Gets a PIN for the file, then uploads it. Call it again to retry after a failure. */
  async upload(): Promise<void> {
    if (!this.file || this.phase === 'removed' || this.phase === 'ready') return;
    this.uploadAbortController = new AbortController();
    const { signal } = this.uploadAbortController;
    this.setPhase('sending');
    this.sniffedFormat = await sniffPhotoFormat(this.file);
    if (signal.aborted) return;
    const validationError =
      validateFile(this.file, this.format, this.context.configuration) ?? this.optionsError;
    if (validationError) return this.setPhase('refused', validationError);
    if (this.pin === null) await this.createRemoteFile(signal);
    if (this.pin === null || signal.aborted) return;
    if (!(await this.saveOptions())) return this.setPhase('refused', this.optionsProblem);
    const result = await this.context.api.upload(
      this.pin,
      this.file,
      (fraction) => this.onProgress(fraction),
      signal,
      this.format === 'pdf' ? null : { fill: this.fill },
    );
    if (signal.aborted) return;
    if (result.kind !== 'ok' && !isFileAlreadyUploaded(result))
      return this.setPhase('refused', this.toProblem('upload', result));
    this.needsApproval = this.format !== 'pdf';
    this.isSelected = !this.needsApproval;
    this.isAwaitingAllowance = true;
    this.setPhase('ready');
    await this.refresh();
  }

  approve(): void {
    this.needsApproval = false;
    this.isSelected = true;
    this.onChange();
  }

  /**
   * Sets whether a photo is cropped to fill the page. An uploaded file cannot be changed, so this deletes the
   * file and its PIN. The caller must then call `upload` again.
   */
  setPhotoFill(fill: boolean): void {
    this.deleteUpload();
    this.fill = fill;
    this.needsApproval = false;
    this.isSavedOnDevice = false;
    this.pin = null;
    this.storedName = null;
    this.progress = 0;
    this.setPhase('waiting');
  }

  /** Cancels the upload and deletes the file and its PIN. */
  cancelUpload(): void {
    this.uploadAbortController.abort();
    this.deleteUpload();
    this.markRemoved();
  }

  /** Returns the PDF bytes, from the local file if it is a PDF and otherwise from the API. */
  async loadPdfBytes(): Promise<Uint8Array | null> {
    if (this.file && this.format === 'pdf') return new Uint8Array(await this.file.arrayBuffer());
    return this.storedName === null ? null : this.context.api.downloadContent(this.storedName);
  }

  /** Changes some options, and saves them once the user pauses. */
  setOptions(change: OptionsChange): void {
    this.fileOptions.edit(change);
    this.showProblem(null);
  }

  /** Saves the print options now. Returns false if they are invalid or the request fails. */
  async saveOptions(): Promise<boolean> {
    await this.fileOptions.save();
    return this.optionsProblem === null;
  }

  /** Saves the print options before the page is frozen or closed. */
  flushOptions(): void {
    this.fileOptions.flush();
  }

  /** Fetches the file's state and schedules the next poll. */
  async refresh(): Promise<void> {
    clearTimeout(this.pollTimer);
    if (this.pin === null || this.phase !== 'ready') return;
    const { pin } = this;
    const { revision } = this.fileOptions;
    const result = await this.context.api.getFile(pin);
    if (this.isRemoved() || pin !== this.pin) return;
    this.isAwaitingAllowance = false;
    if (result.kind === 'ok') this.applyFileState(result.value, revision);
    // Check the code, because a proxy's 404 must not make the device forget the PIN.
    else if (result.kind === 'refused' && result.code === 'files_unknown')
      return this.handleDeleted(this.pin);
    const isLimited = result.kind === 'refused' && result.status === 429;
    this.pollProblem = isLimited ? this.toProblem('change', result) : null;
    this.onChange();
    const intervalMs = getPollIntervalMs(this.job, this.context.isPageHidden());
    if (intervalMs === null) return;
    this.pollTimer = setTimeout(
      () => void this.refresh(),
      isLimited ? (result.retryAfterSeconds ?? 60) * 1_000 : intervalMs,
    );
  }

  async cancelPrint(printId: string): Promise<void> {
    if (this.pin !== null) await this.followAction(this.prints.cancel(this.pin, printId));
  }

  async reportMissingPrint(printId: string): Promise<void> {
    if (this.pin !== null) await this.followAction(this.prints.report(this.pin, printId, this.getOwner()));
  }

  async remove(): Promise<void> {
    const owner = this.getOwner();
    if (this.pin === null) return this.markRemoved();
    if (!owner && !this.isGuestFile) return this.showProblem(createProblem('owner-missing'));
    const result = await this.context.api.deleteFile(this.pin, owner);
    if (result.kind === 'ok' || (result.kind === 'refused' && result.status === 404)) this.markRemoved();
    else this.showProblem(this.toProblem('remove', result));
  }

  /** Shows the beginning and the result of an action on a print. */
  private async followAction(action: Promise<void>): Promise<void> {
    this.onChange();
    await action;
    this.onChange();
    await this.refresh();
  }

  private limitToTerminal(options: PrintOptions): PrintOptions {
    // A selected file is about to be printed again, perhaps at another terminal.
    const job = this.isSelected || this.isUnsent ? null : this.job;
    const isSingleSided = this.offeredOptions.twoSided === 'none' || job?.isSingleSidedInstead;
    return isSingleSided || this.isSinglePage ? { ...options, twoSided: false } : options;
  }

  private countSheets(options: PrintOptions): number | null {
    const numbers = expandPageRange(options.pages, this.pageCount);
    return this.pageCount === 0 || typeof numbers === 'string' ? null : countSheets(numbers.length, options);
  }

  private async createRemoteFile(signal: AbortSignal): Promise<void> {
    this.isGuestFile = this.context.isGuest();
    const owner = this.getOwner();
    if (!owner && !this.isGuestFile) return this.setPhase('refused', createProblem('owner-missing'));
    const requested = this.options;
    const result = await this.context.api.createFile(owner, this.name, requested);
    // Staff may have switched guest printing off since the page was loaded.
    if (!owner && result.kind === 'refused' && result.status === 403)
      return this.setPhase('refused', createProblem('owner-missing'));
    if (result.kind !== 'ok') return this.setPhase('refused', this.toProblem('register', result));
    this.pin = result.value.pin;
    this.fileOptions.confirm(requested, requested);
    if (owner) this.context.onOwnerAccepted(owner);
    if (signal.aborted) void this.context.api.deleteFile(this.pin, owner);
  }

  private applyFileState(info: PrintFile, optionsRevision: number): void {
    this.prints.update(info);
    this.pageCount = info.pages;
    this.storedName = info.storedName;
    this.isGuestFile = info.isGuest === true;
    this.allowance.update(info);
    // Staff may have changed the limit, or switched guest printing on or off, since the page was loaded.
    const { configuration } = this.context;
    if (this.isGuestFile && info.allowance)
      configuration.guestSheets =
        info.allowance.refusal === 'guest-printing-off' ? null : info.allowance.limit;
    if (info.job && info.job.id !== this.job?.id && !isRefused(info.job)) this.isSelected = false;
    this.job = info.job;
    this.expiresAt = Date.parse(info.expiresAt);
    this.fileOptions.update(info.options, optionsRevision);
    // The API answers again, so a save that got no answer can be repeated.
    if (['options-unconfirmed', 'wait'].includes(this.optionsProblem?.key ?? '')) void this.saveOptions();
    // Add the file to the saved list only once. Adding it at every poll would reorder the list.
    if (!this.isSavedOnDevice)
      this.isPinUnsaved = !addSavedFile(
        { pin: info.pin, name: this.name, expiresAt: this.expiresAt },
        getApiTime(),
      );
    this.isSavedOnDevice = true;
  }

  private handleDeleted(pin: string): void {
    removeSavedFile(pin, getApiTime());
    // Deleting a file cancels its paused prints, so their last known states are no longer true.
    this.job = null;
    this.prints.update({ prints: [], uncountedPrints: [] });
    // The API no longer has the file. If the user uploaded it during this visit, show an error. Otherwise
    // remove it silently.
    if (this.file) this.setPhase('refused', createProblem('pin-gone'));
    else this.markRemoved();
  }

  private deleteUpload(): void {
    clearTimeout(this.pollTimer);
    const owner = this.getOwner();
    if (this.pin === null) return;
    if (owner || this.isGuestFile) void this.context.api.deleteFile(this.pin, owner);
    removeSavedFile(this.pin, getApiTime());
  }

  private markRemoved(): void {
    clearTimeout(this.pollTimer);
    if (this.pin !== null) removeSavedFile(this.pin, getApiTime());
    this.setPhase('removed');
  }

  private getOwner(): FileOwner | null {
    return this.isGuestFile ? null : this.context.getOwner();
  }

  private isRemoved(): boolean {
    return this.phase === 'removed';
  }

  private onProgress(fraction: number): void {
    this.progress = fraction;
    this.setPhase(fraction < 1 ? 'sending' : 'checking');
  }

  private toProblem(operation: PrintOperation, result: ApiResult<unknown>): Problem | null {
    return toProblem(operation, result, this.context.configuration, this.pageCount);
  }

  private setPhase(phase: UploadPhase, reason: Problem | null = null): void {
    if (this.isRemoved()) return;
    this.phase = phase;
    this.showProblem(reason);
  }

  private showProblem(shown: Problem | null): void {
    this.problem = shown;
    this.onChange();
  }
}
