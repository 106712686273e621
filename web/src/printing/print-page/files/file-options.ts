import type { PrintOptions } from '../../common/pages';
import type { ApiResult } from '../../../shared/network/http';

export type OptionsChange = Partial<PrintOptions>;

/** What the options need from their file. */
export interface OptionsOwner {
  /** Whether the file has a PIN and the chosen options are valid. */
  canSave(): boolean;
  /** Stores a change, and returns all stored options. */
  send(change: OptionsChange): Promise<ApiResult<PrintOptions>>;
  onChange(): void;
}

/** Long enough not to store the "1" of "12", and shorter than it takes to put a phone away. */
const typingPauseMs = 400;

/**
 * A file's print options: those that the API has stored, and the user's edits that it has not confirmed.
 * Only the edits are sent, so that other options keep what another tab has stored.
 */
export class FileOptions {
  stored: PrintOptions = { pages: '', copies: 1, twoSided: false };
  /** The result of the latest request if it failed, until the next edit or success. */
  failure: ApiResult<unknown> | null = null;
  /** Counts the successful saves, so that a poll which was overtaken by one can be ignored. */
  revision = 0;
  private edits: OptionsChange = {};
  private lastSave = Promise.resolve();
  private isSending = false;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly owner: OptionsOwner) {}

  get chosen(): PrintOptions {
    return { ...this.stored, ...this.edits };
  }

  get isSaved(): boolean {
    return Object.keys(this.edits).length === 0;
  }

  /** Applies an edit, and saves it once the user pauses. */
  edit(change: OptionsChange): void {
    this.edits = { ...this.edits, ...omitEqual(change, this.chosen) };
    this.failure = null;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.save(), typingPauseMs);
  }

  /** Saves the edits now, unless they are invalid. */
  save(): Promise<void> {
    clearTimeout(this.timer);
    // Send one request at a time. Otherwise a delayed request could replace newer options.
    this.lastSave = this.lastSave.then(() => this.sendEdits());
    return this.lastSave;
  }

  /** Saves the edits of a page that may be frozen or closed before an earlier request is answered. */
  flush(): void {
    if (this.isSending && this.owner.canSave()) void this.owner.send(this.edits);
    // If the page lives on, this also undoes an earlier request that arrives last.
    void this.save();
  }

  /** Takes over the stored options from the answer to a request that has sent `change`. */
  confirm(change: OptionsChange, stored: PrintOptions): void {
    this.stored = stored;
    this.edits = omitEqual(this.edits, change);
    this.failure = null;
    this.revision++;
  }

  /** Takes over the stored options from a poll that began at `revision`. */
  update(stored: PrintOptions, revision: number): void {
    if (revision === this.revision) this.stored = stored;
  }

  private async sendEdits(): Promise<void> {
    if (this.isSaved || !this.owner.canSave()) return;
    const change = this.edits;
    this.isSending = true;
    const result = await this.owner.send(change);
    this.isSending = false;
    if (result.kind === 'ok') this.confirm(change, result.value);
    else this.failure = result;
    this.owner.onChange();
  }
}

function omitEqual(change: OptionsChange, other: OptionsChange): OptionsChange {
  const differs = ([name, value]: [string, unknown]) => value !== other[name as keyof PrintOptions];
  return Object.fromEntries(Object.entries(change).filter(differs));
}
