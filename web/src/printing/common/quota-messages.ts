import { L, N } from '../../shared/i18n';

/** Reads the remaining sheets from a refusal, which gives them only in its message, as in "3 are left". */
export function parseSheetsLeft(message: string): number | null {
  const digits = /(\d+) are left/.exec(message)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** Whether a refusal is about a member's daily limit, which only its message says. */
export function isDailyLimit(message: string): boolean {
  return message.includes('sheets a day');
}

/** Whether a refusal is for a member whose limit is 0, and who has no added sheets. Waiting does not help. */
export function isBlocked(message: string): boolean {
  return /\b0 sheets a (day|month)/.test(message) && !parseSheetsLeft(message);
}

export function describeBlock(): string {
  return L('Printing is blocked for your account. Ask a member of staff.');
}

export function describeGuestQuota(sheetsLeft: number | null): string {
  if (!sheetsLeft) return L('You cannot print any more as a guest today. Ask a member of staff.');
  return describeDailyQuota(sheetsLeft);
}

export function describeDailyQuota(sheetsLeft: number | null): string {
  if (!sheetsLeft) return L('You have no sheets left today. Ask a member of staff.');
  return N(
    'You can print only {count} more sheet today. Choose fewer pages or ask a member of staff.',
    'You can print only {count} more sheets today. Choose fewer pages or ask a member of staff.',
    sheetsLeft,
  );
}

export function describeQuota(sheetsLeft: number | null): string {
  if (sheetsLeft === null)
    return L('You do not have enough sheets left this month. Choose fewer pages or ask a member of staff.');
  if (sheetsLeft === 0) return L('You have no sheets left this month. Ask a member of staff.');
  return N(
    'You can print only {count} more sheet this month. Choose fewer pages or ask a member of staff.',
    'You can print only {count} more sheets this month. Choose fewer pages or ask a member of staff.',
    sheetsLeft,
  );
}
