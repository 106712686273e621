import { joinFacts, L, N } from '../i18n';
import type { PrintJob } from '../printing/jobs';
import { describePrintFault } from '../printing/fault-messages';
import { describeOfflineTerminal } from './terminal-printer';

/** Describes a job, such as "Hall · Printing sheet 2 of 5". "Hall" is the terminal's name, if it has one. */
export function describeJob(job: PrintJob): string {
  const facts = [job.terminalName, describeState(job).join(' ')];
  if (job.terminalOfflineSince) facts.push(describeOfflineTerminal(job.terminalOfflineSince));
  if (job.terminalOfflineSince && job.state === 'queued')
    facts.push(L('You can print at another terminal instead. The sheets are counted only once.'));
  return joinFacts(...facts.filter((fact): fact is string => Boolean(fact)));
}

function describeRefund({ printed, refunded }: PrintJob): string[] {
  if (printed === 0) return [L('No sheets were counted.')];
  if (!printed || !refunded) return [];
  return [
    N('{count} sheet came out.', '{count} sheets came out.', printed),
    N('{count} sheet was not counted.', '{count} sheets were not counted.', refunded),
  ];
}

function describeCancellation(reason: string): string {
  switch (reason) {
    case 'terminal-offline':
      return L('Not printed, because the terminal was offline for more than ten minutes.');
    case 'replaced':
      return L('Not printed, because this file, or one sent with it, was sent again.');
    default:
      return L('Not printed, because printing did not begin within 30 minutes.');
  }
}

function describeState(job: PrintJob): string[] {
  const { state, sheet, of: total, reason } = job;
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
      return [L('Printing is paused.'), ...explanation, L('Printing will resume once the problem is fixed.')];
    case 'done':
      return [L('Your printout is ready')];
    case 'failed':
      return [
        L('Printing failed.'),
        ...explanation,
        ...describeRefund(job),
        L('Try again or use another terminal.'),
      ];
    case 'unknown':
      return [L('The terminal went offline while printing. Check the output tray before you print again.')];
    case 'cancelled':
      if (!reason) return [L('Printing cancelled')];
      return [describeCancellation(reason), L('No sheets were counted.'), L('Your PIN still works.')];
  }
}
