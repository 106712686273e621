import { L } from '../../shared/i18n';

/**
 * Returns a sentence that explains why a job stopped or failed. For an unknown reason, the sentence quotes
 * `reason`.
 */
export function describePrintFault(reason: string): string {
  switch (reason) {
    case 'paper-out':
      return L('The printer is out of paper.');
    case 'paper-jam':
      return L('The printer has a paper jam.');
    case 'toner-out':
      return L('The printer is out of toner.');
    case 'cover-open':
      return L('The printer cover is open.');
    case 'offline':
      return L('The printer is offline.');
    case 'no-answer':
      return L('The printer is not responding.');
    case 'not-taken':
      return L('The printer rejected the job.');
    case 'output-full':
      return L('The printer’s output tray is full.');
    case 'printer-error':
      return L('The printer has a fault.');
    case 'aborted':
      return L('The printer could not finish the job.');
    case 'cancelled':
      return L('The job was cancelled at the printer.');
    case 'file-missing':
      return L('The terminal could not download the file.');
    case 'file-unreadable':
      return L('The terminal could not read the file.');
    case 'pages-missing':
      return L('The selected pages are not in the file.');
    case 'launcher-too-old':
      return L('This terminal cannot print, because its launcher (actors-kiosk) is too old.');
    default:
      return L('The terminal reported an error ({reason}).', { reason });
  }
}
