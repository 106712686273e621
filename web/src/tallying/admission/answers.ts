/** The reasons to refuse an entry that a supervisor can override, in order of precedence. */
export const overridableRefusals = [
  'revoked',
  'blocked',
  'expired',
  'early',
  'wrong-type',
  'wrong-time',
  'closed',
  'duplicate',
  'full',
] as const;

/** The refusals that cannot be overridden. `declined` means that the door turned the visitor away. */
const finalRefusals = ['declined', 'unknown', 'foreign', 'forged', 'direction'] as const;

/**
 * The answers to an entry or exit.
 * - `ask`: not answered yet. The API decides.
 * - `absent`: an exit of an attendee who was not inside.
 * - `unconfirmed`: the API did not reply, and the door gave up.
 */
export const answers = [
  'ask',
  'admitted',
  'left',
  'absent',
  'unconfirmed',
  ...overridableRefusals,
  ...finalRefusals,
] as const;

export type Answer = (typeof answers)[number];
export type OverridableRefusal = (typeof overridableRefusals)[number];
export type Refusal = OverridableRefusal | (typeof finalRefusals)[number];

export const isOverridable = (value: unknown): value is OverridableRefusal =>
  overridableRefusals.some((refusal) => refusal === value);

export const isRefusal = (value: unknown): value is Refusal =>
  isOverridable(value) || finalRefusals.some((refusal) => refusal === value);
