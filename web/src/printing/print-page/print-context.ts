import type { OfferedOptions, PrintConfiguration } from '../common/jobs';
import type { FileOwner, PrintApi } from './api/print-api';

/** The services shared by all files on the page. */
export interface PrintContext {
  readonly api: PrintApi;
  readonly configuration: PrintConfiguration;
  getOwner(): FileOwner | null;
  /** Whether new files are sent as a guest, without an owner. */
  isGuest(): boolean;
  /** Called when the API has confirmed that the owner is a member. */
  onOwnerAccepted(owner: FileOwner): void;
  isPageHidden(): boolean;
  /** Returns what the claimed terminal can do or, if there is none, what any terminal can do. */
  getOfferedOptions(): OfferedOptions;
}
