import type { FileOwner } from '../api/print-api';
import { takeSealedPrintVisitor } from '../../../migrations/saved-visitor';
import { loadVisitorValue, saveVisitorValue } from '../../../shared/visit/visitor-storage';

/** A file that was sent from this device. */
export interface SavedFile {
  readonly pin: string;
  readonly name: string;
  /** When the API deletes the file, in Unix milliseconds. */
  readonly expiresAt: number;
}

const filesKey = 'print.files';
const ownerKey = 'print.owner';
const printerKey = 'print.printer';
const printerFromLinkKey = 'print.printer-from-link';
const maxFiles = 50;

/** Returns the unexpired files, newest first. */
export function loadSavedFiles(now: number): readonly SavedFile[] {
  return parseFiles(loadVisitorValue(filesKey))
    .filter(({ expiresAt }) => expiresAt > now)
    .filter((file, index, all) => all.findIndex(({ pin }) => pin === file.pin) === index)
    .slice(0, maxFiles);
}

/** Returns false if storage is unavailable. */
export function addSavedFile(file: SavedFile, now: number): boolean {
  return saveVisitorValue(
    filesKey,
    [file, ...loadSavedFiles(now).filter(({ pin }) => pin !== file.pin)].slice(0, maxFiles),
  );
}

export function removeSavedFile(pinToForget: string, now: number): void {
  const others = loadSavedFiles(now).filter(({ pin }) => pin !== pinToForget);
  saveVisitorValue(filesKey, others);
}

export function loadOwner(): FileOwner | null {
  const owner = loadVisitorValue(ownerKey) as Partial<FileOwner> | null;
  return typeof owner?.surname === 'string' && typeof owner.number === 'string' ? (owner as FileOwner) : null;
}

/** Saves the member's surname and number. Returns false if storage is unavailable. */
export function saveOwner(owner: FileOwner): boolean {
  return saveVisitorValue(ownerKey, owner);
}

/**
 * Returns the secret that identifies the member's personal printer, or null if none is saved on this device.
 */
export function loadPrinterSecret(): string | null {
  const secret = loadVisitorValue(printerKey);
  return typeof secret === 'string' ? secret : null;
}

/**
 * Returns true if the saved personal printer came from a link, and false if it was created on this device.
 */
export function isPrinterFromLink(): boolean {
  return loadVisitorValue(printerFromLinkKey) === true;
}

/** Saves the printer's secret. Returns false if storage is unavailable. */
export function savePrinterSecret(secret: string | null, isFromLink: boolean): boolean {
  return saveVisitorValue(printerFromLinkKey, isFromLink) && saveVisitorValue(printerKey, secret);
}

/** Returns the files and the printer that this member has left in the browser under an earlier release. */
export async function takeEarlierValues(owner: FileOwner, now: number) {
  const values = await takeSealedPrintVisitor(owner);
  const secret = values?.['printer'];
  return {
    files: parseFiles(values?.['files']).filter(({ expiresAt }) => expiresAt > now),
    printer:
      typeof secret === 'string' ? { secret, isFromLink: values?.['printer-from-link'] === true } : null,
  };
}

function parseFiles(value: unknown): readonly SavedFile[] {
  return (Array.isArray(value) ? (value as (Partial<SavedFile> | null)[]) : []).filter(
    (file): file is SavedFile => typeof file?.pin === 'string' && typeof file.name === 'string',
  );
}
