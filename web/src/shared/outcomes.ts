const scanProblems = [
  'forged',
  'foreign',
  'expired',
  'early',
  'revoked',
  'unknown',
  'absent',
  'direction',
] as const;

/**
 * The decisions that the API can make on a scan, an undo or a "mark as resolved". `unconfirmed` is not
 * listed, because it means "no decision yet".
 */
export const finalOutcomes = [
  ...scanProblems,
  'first',
  'duplicate',
  'left',
  'undone',
  'reinstated',
  'unchanged',
  'resolved',
] as const;

/** Why an entry or exit is rejected. */
export type ScanProblem = (typeof scanProblems)[number];
export type Outcome = (typeof finalOutcomes)[number] | 'unconfirmed';

export const isScanProblem = (outcome: unknown): outcome is ScanProblem =>
  scanProblems.includes(outcome as ScanProblem);

/** The earlier entry that makes a scan a duplicate. */
export interface FirstScan {
  readonly event: string | null;
  readonly reader: string;
  readonly readerName: string;
  readonly time: number;
}
