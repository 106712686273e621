import { L } from '../../../shared/i18n';
import { describePrintFault } from '../../common/fault-messages';
import type { OfferedOptions } from '../../common/jobs';
import { expandPageRange, type PrinterAbilities, type PrintOptions } from '../../common/pages';
import { request, type ApiResult } from '../../../shared/network/http';
import { formatSince } from '../../../shared/network/outage-notice';

/** The printer at the terminal that the user has chosen. */
export interface TerminalPrinter {
  /** Null if the terminal does not report them. It then prints double-sided, and has no colour option. */
  readonly abilities: PrinterAbilities | null;
  /** Why the printer cannot print now, or null if it works. */
  readonly problem: string | null;
  /** Since when the terminal has been offline, or null if it is connected. */
  readonly offlineSince?: string | null;
}

/** Reads the printer at the terminal of a QR token or claim, which stays valid. */
export const readTerminalPrinter = (qrToken: string, isPoll = false): Promise<ApiResult<TerminalPrinter>> =>
  request('/api/print/terminal-printer', { body: { qrToken }, isPoll });

export function getPrinterOptions({ abilities }: TerminalPrinter): OfferedOptions {
  return {
    twoSided: abilities?.twoSided === false ? 'none' : 'all',
    colour: abilities?.colour === true ? 'all' : 'none',
    // Only our own terminal page reports its abilities.
    annotations: abilities ? 'all' : 'none',
  };
}

export const describeOfflineTerminal = (since: string): string =>
  `${L('The terminal has been offline since {time}.', { time: formatSince(Date.parse(since)) })} ${L('Please tell a member of staff.')}`;

/** Returns a warning about the terminal's or the printer's fault, or an empty string if both work. */
export function describePrinterProblem({ problem, offlineSince }: TerminalPrinter): string {
  if (offlineSince) return describeOfflineTerminal(offlineSince);
  if (problem === null) return '';
  return `${describePrintFault(problem)} ${L('Tell a member of staff or use another terminal.')}`;
}

/**
 * Returns what the user must know before printing files with these options at this printer.
 * @param offered The options that the page offered before the terminal was chosen.
 */
export function listPrinterWarnings(
  printer: TerminalPrinter,
  chosen: readonly PrintOptions[],
  offered: OfferedOptions,
): string[] {
  const warnings = [describePrinterProblem(printer)].filter(Boolean);
  const { twoSided = true, colour = null } = printer.abilities ?? {};
  if (!twoSided && chosen.some((options) => options.twoSided))
    warnings.push(L('This terminal prints single-sided only, which uses more sheets.'));
  if (!printer.abilities && chosen.some((options) => options.twoSided && options.shortEdge))
    warnings.push(L('This terminal flips on the long edge only.'));
  // Colour is ticked by default wherever it is offered.
  if (colour === false && chosen.some((options) => options.colour ?? offered.colour !== 'none'))
    warnings.push(L('This terminal prints in black and white only.'));
  if (colour === null && chosen.some((options) => options.colour === false))
    warnings.push(L('This terminal may print in colour.'));
  return warnings;
}

/** Warns about the chosen options that only some terminals support. Returns an empty string if none. */
export function describeOptionLimits(chosen: PrintOptions, offered: OfferedOptions): string {
  const limits: string[] = [];
  if (offered.twoSided === 'some' && chosen.twoSided)
    limits.push(L('Some terminals print single-sided only, which uses more sheets.'));
  if (offered.colour === 'some') limits.push(L('Only some terminals let you choose colour.'));
  return limits.join(' ');
}

/** The pages of a file that have form fields or comments to print. */
export interface AnnotatedPages {
  readonly numbers: readonly number[];
  readonly pageCount: number;
}

/** Warns if a terminal may not print the chosen pages as previewed. Otherwise, returns an empty string. */
export function describeAnnotationRisk(
  annotated: AnnotatedPages | null,
  chosen: PrintOptions,
  offered: OfferedOptions,
): string {
  if (annotated === null || offered.annotations === 'all') return '';
  const pages = expandPageRange(chosen.pages, annotated.pageCount);
  if (typeof pages === 'string' || !pages.some((page) => annotated.numbers.includes(page))) return '';
  return L(
    'The terminal may print this file’s form fields and comments incorrectly, or leave them out. To avoid this, open the file, print it to a new PDF and upload that instead.',
  );
}
