import { localData } from '../shared/browser/site-data';

const storageKey = 'actors.terminal.running';

interface SavedReport {
  readonly id: string;
  readonly state: 'printing' | 'stopped' | 'done' | 'failed';
  readonly sheet: number;
  readonly of: number;
}

/** Removes the undelivered report that a terminal kept in local storage, and returns it as a journal entry. */
export function takeSavedPrintJob(): { report: SavedReport; sheetsByFile: number[] } | null {
  const saved = localData.getItem(storageKey);
  localData.removeItem(storageKey);
  try {
    const report = JSON.parse(saved ?? 'null') as SavedReport | null;
    return report?.id ? { report, sheetsByFile: [report.of] } : null;
  } catch {
    return null;
  }
}
