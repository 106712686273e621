import type { Owner } from './api';
import { localData } from '../ui/site-data';

/** A file that was sent from this device. */
export interface MyFile {
  readonly pin: string;
  readonly name: string;
  /** When the API deletes the file, in Unix milliseconds. */
  readonly expiresAt: number;
}

const filesKey = 'actors.print.files';
const ownerKey = 'actors.print.owner';
const printerKey = 'actors.print.printer';
const linkedKey = 'actors.print.printer-from-link';
const maxFiles = 50;

/** Returns the unexpired files, newest first. */
export function myFiles(now: number): readonly MyFile[] {
  const files = read(filesKey);
  return (Array.isArray(files) ? (files as (Partial<MyFile> | null)[]) : [])
    .filter((file): file is MyFile => typeof file?.pin === 'string' && typeof file.name === 'string')
    .filter(({ expiresAt }) => expiresAt > now)
    .slice(0, maxFiles);
}

export function rememberFile(file: MyFile, now: number): void {
  write(filesKey, [file, ...myFiles(now).filter(({ pin }) => pin !== file.pin)].slice(0, maxFiles));
}

export function forgetFile(forgotten: string, now: number): void {
  const others = myFiles(now).filter(({ pin }) => pin !== forgotten);
  write(filesKey, others);
}

export function rememberedOwner(): Owner | null {
  const owner = read(ownerKey) as Partial<Owner> | null;
  return typeof owner?.surname === 'string' && typeof owner.number === 'string' ? (owner as Owner) : null;
}

/** Saves the member's surname and number on this device. Returns false if storage is unavailable. */
export function rememberOwner(owner: Owner): boolean {
  return write(ownerKey, owner);
}

/** Returns the secret that identifies the member's personal printer, or null if none is saved on this device. */
export function rememberedPrinter(): string | null {
  const secret = read(printerKey);
  return typeof secret === 'string' ? secret : null;
}

/** Returns whether the saved personal printer was opened from a link instead of being created on this device. */
export function isPrinterFromLink(): boolean {
  return read(linkedKey) === true;
}

/** Saves the printer's secret. Returns false if storage is unavailable. */
export function rememberPrinter(secret: string | null, isFromLink: boolean): boolean {
  return write(linkedKey, isFromLink) && write(printerKey, secret);
}

/** Deletes the saved owner, files and printer from this device. */
export function forgetAll(): void {
  localData.removeItem(ownerKey);
  localData.removeItem(filesKey);
  localData.removeItem(printerKey);
  localData.removeItem(linkedKey);
}

function read(key: string): unknown {
  try {
    return JSON.parse(localData.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

function write(key: string, value: unknown): boolean {
  return localData.setItem(key, JSON.stringify(value));
}
