import { L, N } from '../../../shared/i18n';
import { byId, setText } from '../../../shared/ui/dom';
import type { PrintConfiguration } from '../../common/jobs';
import { getCurrentClaim } from '../claim/terminal-claim';
import { describePrinterProblem, listPrinterWarnings, type TerminalPrinter } from '../claim/terminal-printer';
import type { FileUpload } from '../files/file-upload';

/** Sums up the files that "Print now" would print. */
export function showSelectedFiles(
  files: readonly FileUpload[],
  configuration: PrintConfiguration | null,
): void {
  byId('selection').hidden = files.length === 0;
  const sheets = files.reduce((sum, file) => sum + (file.sheetCount ?? 0), 0);
  const lines = [N('{count} file', '{count} files', files.length)];
  // The sum must not include options that are invalid or not stored.
  if (files.every((file) => file.optionsState === 'saved' && file.sheetCount !== null))
    lines.push(N('{count} sheet', '{count} sheets', sheets));
  else if (files.some((file) => file.optionsState === 'unsaved')) lines.push(L('Not saved yet'));
  else if (files.some((file) => file.optionsState === 'saving')) lines.push(L('Saving…'));
  setText(byId('selection-words'), lines.join('\n'));
  showPrinterWarnings(files, configuration);
}

export function listSelectionWarnings(
  printer: TerminalPrinter,
  files: readonly FileUpload[],
  configuration: PrintConfiguration | null,
): string[] {
  const chosen = files.map((file) => file.options);
  return configuration ? listPrinterWarnings(printer, chosen, configuration.options) : [];
}

/** Warns next to "Print now". Until that button appears, a fault is shown below the terminal's name. */
function showPrinterWarnings(files: readonly FileUpload[], configuration: PrintConfiguration | null): void {
  const hasSelection = files.length > 0;
  const printer = getCurrentClaim()?.printer;
  const warnings = {
    'selection-warning':
      printer && hasSelection ? listSelectionWarnings(printer, files, configuration).join('\n') : '',
    'terminal-warning': printer && !hasSelection ? describePrinterProblem(printer) : '',
  };
  for (const [id, warning] of Object.entries(warnings)) {
    setText(byId(id), warning);
    byId(id).hidden = warning === '';
  }
}
