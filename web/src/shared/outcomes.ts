import type { Answer } from './admission/answers';

/**
 * The outcomes that the API reports for a scan, an undo or a "mark as resolved". Outcomes predate answers, and
 * are less precise. `unconfirmed` is not listed, because it means "no decision yet".
 */
export const finalOutcomes = [
  'forged',
  'foreign',
  'expired',
  'early',
  'revoked',
  'unknown',
  'absent',
  'direction',
  'first',
  'duplicate',
  'left',
  'undone',
  'reinstated',
  'unchanged',
  'resolved',
] as const;

export type Outcome = (typeof finalOutcomes)[number] | 'unconfirmed';

/** The earlier entry that makes a scan a duplicate. */
export interface FirstScan {
  readonly event: string | null;
  readonly reader: string;
  readonly readerName: string;
  readonly time: number;
}

/** Returns the closest `reason` for a refusal that the API of version 0.1.0 accepts. */
export function toLegacyReason(answer: Answer): Outcome {
  switch (answer) {
    case 'forged':
    case 'foreign':
    case 'expired':
    case 'early':
    case 'revoked':
      return answer;
    case 'blocked':
      return 'revoked';
    case 'wrong-type':
      return 'foreign';
    case 'wrong-time':
    case 'closed':
    case 'full':
    case 'declined':
      return 'early';
    default:
      return 'unknown';
  }
}
