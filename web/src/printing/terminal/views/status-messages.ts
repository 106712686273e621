import { L, N } from '../../../shared/i18n';
import { describePrintFault } from '../../common/fault-messages';
import { oldestPdfBrowsers } from '../../common/pdf';
import { describeCause, type Outage } from '../../../shared/network/outage';
import type { ConnectionState, ProgressReport } from '../terminal-hub';

/** What the screen shows about a job. */
export interface JobStatus {
  readonly report: ProgressReport;
  /** Whether the API has cancelled the job, as opposed to someone at the printer. */
  readonly isCancelled: boolean;
  /** Whether the job ended at a file that was deleted or cancelled. */
  readonly isFileWithdrawn: boolean;
  readonly names: readonly string[];
  /** The number of jobs behind this one. */
  readonly waiting: number;
}

/** The failure reasons that users can recover from without help from staff. */
const reasonsNotNeedingStaff = ['file-missing', 'file-unreadable', 'pages-missing', 'no-answer'];

export function describeConnection(state: ConnectionState): string {
  switch (state) {
    case 'connecting':
      return L('Connecting…');
    case 'connected':
      return L('Ready for printing');
    case 'lost':
      return L('No connection. Reconnecting…');
    case 'elsewhere':
      return L('This terminal is open in another window.');
  }
}

/** A visitor cannot check the terminal's connection, so the remedy differs from that on a phone. */
export const describeTerminalOutage = (outage: Outage): string =>
  `${describeCause(outage)} ${L('Tell a member of staff if this lasts.')}`;

export function describeOldBrowser(): string {
  const cause = L(
    'This terminal cannot print, because its browser is too old. It needs Chrome {chrome}, Firefox {firefox}, Safari {safari} or newer.',
    oldestPdfBrowsers,
  );
  return `${cause} ${L('Please tell a member of staff.')}`;
}

export const describeOldLauncher = (): string =>
  `${describePrintFault('launcher-too-old')} ${L('Please tell a member of staff.')}`;

/** Returns whether a job was cut short on purpose, which is no failure. */
export const isCalledOff = ({ report, isCancelled, isFileWithdrawn }: JobStatus): boolean =>
  report.state !== 'done' && (isCancelled || isFileWithdrawn);

export function describeStatus(status: JobStatus): string {
  const { report } = status;
  if (!isCalledOff(status)) return describeProgress(report);
  const cause = status.isCancelled ? L('The job was cancelled.') : L('A file was deleted or cancelled.');
  if (report.sheet > 0)
    return `${cause} ${N('Collect your sheet.', 'Collect your {count} sheets.', report.sheet)}`;
  // Until the job has ended, a first sheet may still be on its way.
  return report.state === 'failed' ? `${cause} ${L('Nothing was printed.')}` : cause;
}

export function describeProgress({ state, sheet, of: total, reason = '' }: ProgressReport): string {
  switch (state) {
    case 'printing':
      return sheet === 0
        ? L('Preparing to print…')
        : L('Printing sheet {sheet} of {total}', { sheet, total });
    case 'stopped':
      return describeStoppedPrinter(reason);
    case 'done':
      return N('Done. Collect your sheet.', 'Done. Collect your {count} sheets.', total);
    case 'failed': {
      const summary =
        sheet === 0
          ? L('Printing failed.')
          : L('Printing stopped after sheet {sheet} of {total}.', { sheet, total });
      return explainFault(summary, reason);
    }
  }
}

export const describeStoppedPrinter = (reason: string): string =>
  explainFault(L('Printing is paused.'), reason);

/** Returns `summary` followed by sentences that say what went wrong and what to do. */
function explainFault(summary: string, reason: string): string {
  const sentences = [summary];
  if (reason !== '') sentences.push(describePrintFault(reason));
  if (!reasonsNotNeedingStaff.includes(reason)) sentences.push(L('Please tell a member of staff.'));
  return sentences.join(' ');
}
