import type { FileOwner } from './print-api';
import { localData } from '../ui/site-data';

/** A file that was sent from this device. */
export interface SavedFile {
  readonly pin: string;
  readonly name: string;
  /** When the API deletes the file, in Unix milliseconds. */
  readonly expiresAt: number;
}

const filesKey = 'actors.print.files';
const ownerKey = 'actors.print.owner';
const printerKey = 'actors.print.printer';
const printerFromLinkKey = 'actors.print.printer-from-link';
const maxFiles = 50;

/** Returns the unexpired files, newest first. */
export function loadSavedFiles(now: number): readonly SavedFile[] {
  const files = readJson(filesKey);
  return (Array.isArray(files) ? (files as (Partial<SavedFile> | null)[]) : [])
    .filter((file): file is SavedFile => typeof file?.pin === 'string' && typeof file.name === 'string')
    .filter(({ expiresAt }) => expiresAt > now)
    .slice(0, maxFiles);
}

/** Returns false if storage is unavailable. */
export function addSavedFile(file: SavedFile, now: number): boolean {
  return writeJson(
    filesKey,
    [file, ...loadSavedFiles(now).filter(({ pin }) => pin !== file.pin)].slice(0, maxFiles),
  );
}

export function removeSavedFile(pinToForget: string, now: number): void {
  const others = loadSavedFiles(now).filter(({ pin }) => pin !== pinToForget);
  writeJson(filesKey, others);
}

export function loadOwner(): FileOwner | null {
  const owner = readJson(ownerKey) as Partial<FileOwner> | null;
  return typeof owner?.surname === 'string' && typeof owner.number === 'string' ? (owner as FileOwner) : null;
}

/** Saves the member's surname and number on this device. Returns false if storage is unavailable. */
export function saveOwner(owner: FileOwner): boolean {
  return writeJson(ownerKey, owner);
}

/**
 * Returns the secret that identifies the member's personal printer, or null if none is saved on this device.
 */
export function loadPrinterSecret(): string | null {
  const secret = readJson(printerKey);
  return typeof secret === 'string' ? secret : null;
}

/**
 * Returns true if the saved personal printer came from a link, and false if it was created on this device.
 */
export function isPrinterFromLink(): boolean {
  return readJson(printerFromLinkKey) === true;
}

/** Saves the printer's secret. Returns false if storage is unavailable. */
export function savePrinterSecret(secret: string | null, isFromLink: boolean): boolean {
  return writeJson(printerFromLinkKey, isFromLink) && writeJson(printerKey, secret);
}

/** Deletes the saved owner, files and printer from this device. */
export function clearDeviceStorage(): void {
  localData.removeItem(ownerKey);
  localData.removeItem(filesKey);
  localData.removeItem(printerKey);
  localData.removeItem(printerFromLinkKey);
}

function readJson(key: string): unknown {
  try {
    return JSON.parse(localData.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

function writeJson(key: string, value: unknown): boolean {
  return localData.setItem(key, JSON.stringify(value));
}
