import { joinFacts, L, N } from '../../../shared/i18n';
import type { PrintJob } from '../../common/jobs';
import { describePrintFault } from '../../common/fault-messages';
import type { FilePrint } from '../api/print-api';
import { describeOfflineTerminal } from '../claim/terminal-printer';

/** What a job and a print have in common. */
type Progress = Pick<PrintJob, 'state' | 'reason' | 'sheet' | 'of' | 'printed' | 'refunded'>;

/** Why the API refuses a PIN that was entered at a print-api terminal, which shows no error itself. */
const refusals: Readonly<Record<string, () => string>> = {
  'over-limit': () => L('The terminal refused your PIN, because you had too few sheets left.'),
  'too-many-sheets': () => L('The terminal refused your PIN, because the file needed too many sheets.'),
  'guest-printing-off': () => L('The terminal refused your PIN, because guest printing was switched off.'),
  'membership-ended': () => L('The terminal refused your PIN, because your membership had ended.'),
};

export const isRefused = (job: Pick<PrintJob, 'state' | 'reason'> | null): boolean =>
  job?.state === 'failed' && Object.hasOwn(refusals, job.reason ?? '');

/**
 * Describes a file's current job and what to do next, such as "Hall · Printing sheet 2 of 5". "Hall" is the
 * terminal's name, if it has one.
 * @param canPrint Whether a terminal would accept the file now, as far as the page knows.
 */
export function describeJob(job: PrintJob, canPrint: boolean): string {
  const facts = [job.terminalName, [...describeState(job), ...listAdvice(job, canPrint)].join(' ')];
  if (job.terminalOfflineSince) facts.push(describeOfflineTerminal(job.terminalOfflineSince));
  if (job.terminalOfflineSince && job.state === 'queued')
    facts.push(L('You can print at another terminal instead. The sheets are counted only once.'));
  return joinFacts(...facts.filter((fact): fact is string => Boolean(fact)));
}

/** Describes another print than the current one. It gives no advice, which may be outdated. */
export function describePrint(print: FilePrint): string {
  const { state, printed, ordered } = print;
  // The printer may have been repaired since the print failed, so that reason is quoted like a fault.
  const isPastFault = state === 'failed' && !isRefused(print);
  const reason = isPastFault ? null : print.reason;
  const fault = isPastFault ? (print.reason ?? print.fault) : print.fault;
  const progress = { state, reason, sheet: printed, of: ordered, printed, refunded: ordered - printed };
  const sentences = state === 'done' ? [describeSheetsOut(printed)] : describeState(progress);
  return [...sentences, describeFaultDuring({ reason, fault })].join(' ').trim();
}

/** Quotes a print's fault, unless its state already names it. Otherwise returns an empty string. */
export function describeFaultDuring({ fault, reason }: Pick<FilePrint, 'fault' | 'reason'>): string {
  if (fault === null || fault === reason) return '';
  return L('Reported at the time: “{fault}”', { fault: describePrintFault(fault) });
}

function describeState(job: Progress): string[] {
  const { state, sheet, of: total, reason } = job;
  if (isRefused(job)) return [refusals[reason!]!(), L('No sheets were counted.')];
  const explanation = reason ? [describePrintFault(reason)] : [];
  switch (state) {
    case 'queued':
      return reason ? [`${L('Waiting to print')} ·`, ...explanation] : [L('Waiting to print')];
    case 'taken':
      return [L('Sent to the printer')];
    case 'printing':
      // A terminal reports sheet 0 until the first sheet comes out.
      if (!sheet || total === null) return [L('Printing…')];
      return [L('Printing sheet {sheet} of {total}', { sheet, total })];
    case 'stopped':
      return [L('Printing is paused.'), ...explanation, ...(sheet ? [describeSheetsSoFar(sheet)] : [])];
    case 'done':
      return [L('Your printout is ready')];
    case 'failed':
      return [L('Printing failed.'), ...explanation, ...describeCharge(job)];
    case 'unknown':
      return [
        L('The terminal went offline while printing.'),
        describeSheetsSoFar(job.printed ?? 0),
        L('If it later reports more, they are counted too.'),
      ];
    case 'cancelled':
      return [describeCancellation(reason), ...describeCharge(job)];
  }
}

function listAdvice(job: PrintJob, canPrint: boolean): string[] {
  if (isRefused(job)) return listAdviceAfterRefusal(job, canPrint);
  const reprinting = [
    ...(canPrint ? [L('You can also print at another terminal.')] : []),
    L('If you print the file again or delete it, the rest of this print is cancelled.'),
  ];
  switch (job.state) {
    case 'stopped':
      return [L('Printing will resume once the problem is fixed.'), ...reprinting];
    case 'unknown':
      return [L('Check the output tray before you print again.'), ...reprinting];
    case 'failed':
      return canPrint ? [L('Try again or use another terminal.')] : [];
    case 'cancelled':
      return canPrint ? [L('Your PIN still works.')] : [];
    default:
      return [];
  }
}

function listAdviceAfterRefusal({ reason, isSingleSidedInstead }: PrintJob, canPrint: boolean): string[] {
  if (canPrint) return [L('You can now enter your PIN again.')];
  // For the other reasons, the card's error says what to do.
  if (reason !== 'over-limit' && reason !== 'too-many-sheets') return [];
  const remedy =
    reason === 'over-limit'
      ? L('Choose fewer pages or ask a member of staff, and then enter your PIN again.')
      : L('Choose fewer pages or copies, and then enter your PIN again.');
  if (!isSingleSidedInstead) return [remedy];
  return [L('This terminal prints single-sided only, which uses more sheets.'), remedy];
}

const describeSheetsOut = (sheets: number): string =>
  N('{count} sheet came out.', '{count} sheets came out.', sheets);

const describeSheetsSoFar = (sheets: number): string => L('Sheets counted so far: {sheets}.', { sheets });

function describeCharge({ printed, refunded }: Progress): string[] {
  if (printed === 0) return [L('No sheets were counted.')];
  if (!printed) return [];
  if (!refunded) return [describeSheetsOut(printed)];
  return [
    describeSheetsOut(printed),
    N('{count} sheet was not counted.', '{count} sheets were not counted.', refunded),
  ];
}

/** None of these says "not printed", because a print can be cancelled after some sheets. */
function describeCancellation(reason: string | null): string {
  switch (reason) {
    case 'terminal-offline':
      return L('Cancelled, because the terminal was offline for more than ten minutes.');
    case 'timed-out':
      return L('Cancelled, because printing did not begin within 30 minutes.');
    case 'replaced':
      return L('Cancelled, because this file, or one sent with it, was sent again.');
    case 'deleted':
      return L('Cancelled, because the file was deleted or had expired.');
    case 'guest-printing-off':
      return L('Cancelled, because guest printing was switched off.');
    case 'not-downloaded':
      return L('Cancelled, because the terminal did not download the file.');
    default:
      return L('Printing was cancelled.');
  }
}
