import { request } from '../ui/ask';
import type { PermitQuery } from './input';
import type { PermitTexts, TextKey } from './texts';

/** A currently valid permit, as returned by the API. */
export interface Permit {
  readonly type: 'autorisation' | 'introduction';
  readonly ds_id: number;
  readonly siret: string | null;
  readonly prenom: string;
  readonly nom: string;
  readonly date_de_naissance: string;
  readonly date_de_debut_apt: string | null;
  readonly date_de_fin_apt: string | null;
  readonly champs: readonly {
    readonly value: string | null;
    readonly type_de_champ: { readonly libelle: string };
  }[];
}

/** The result of a check. Only `valid` and `invalid` say anything about the permit. */
export type Outcome =
  | { readonly kind: 'valid'; readonly permit: Permit }
  | { readonly kind: 'invalid' }
  /** The client was rate limited after too many failed lookups. */
  | { readonly kind: 'limited'; readonly waitSeconds: number }
  | { readonly kind: 'busy' }
  | { readonly kind: 'offline' };

const defaultWaitSeconds = 60;

/** Checks a permit. Returns `invalid` only when the API says so explicitly, never after an error. */
export async function checkPermit({ number, born }: PermitQuery): Promise<Outcome> {
  const result = await request(`/api/v1/apt_validity_check/${number}/${born}`, {
    // A response that is not JSON comes from a proxy or a Wi-Fi login page. Treat it as empty.
    read: async (response): Promise<unknown> => response.json().catch(() => null),
  });
  if (result.kind === 'offline') return result;
  if (result.kind === 'refused')
    return result.status === 429
      ? { kind: 'limited', waitSeconds: result.retryAfterSeconds || defaultWaitSeconds }
      : { kind: 'busy' };
  const { status, data } = (result.value ?? {}) as { status?: string; data?: readonly Permit[] };
  const permit = data?.[0];
  if (status === 'valid' && permit) return { kind: 'valid', permit };
  return { kind: status === 'invalid' ? 'invalid' : 'busy' };
}

/** The texts displayed for an outcome. */
export interface ResultTexts {
  readonly verdict: string;
  readonly meaning: string;
  readonly facts: readonly Fact[];
  readonly steps: readonly string[];
}

export interface Fact {
  readonly name: string;
  readonly value: string;
  /** Whether the value is French text copied from the permit application. Such text is not translated. */
  readonly isFrench: boolean;
}

export function describeOutcome(
  outcome: Outcome,
  query: PermitQuery,
  at: Date,
  texts: PermitTexts,
): ResultTexts {
  const { kind } = outcome;
  const permit = kind === 'valid' ? outcome.permit : null;
  const values = {
    number: query.number,
    born: texts.formatCalendarDate(query.born),
    from: permit?.date_de_debut_apt ? texts.formatCalendarDate(permit.date_de_debut_apt) : '',
    to: permit?.date_de_fin_apt ? texts.formatCalendarDate(permit.date_de_fin_apt) : '',
    time: kind === 'limited' ? texts.hour(addAndRoundUpToMinute(at, outcome.waitSeconds)) : '',
  };
  const steps: Readonly<Record<Outcome['kind'], readonly (TextKey | false)[]>> = {
    valid: ['valid-1', Boolean(permit?.siret) && 'valid-2', values.to !== '' && 'valid-3'],
    invalid: ['invalid-1', 'invalid-2', 'invalid-3'],
    limited: ['limited-1', 'limited-2'],
    busy: ['busy-1'],
    offline: ['offline-1'],
  };
  return {
    verdict: texts.text(kind),
    meaning: texts.text(permit && !values.to ? 'valid-introduction' : `${kind}-meaning`, values),
    facts: permit ? listFacts(permit, texts) : [],
    steps: steps[kind].filter((key) => key !== false).map((key) => texts.text(key, values)),
  };
}

function listFacts(permit: Permit, texts: PermitTexts): readonly Fact[] {
  const createFact = (key: TextKey, value: string) => ({ name: texts.text(key), value, isFrench: false });
  return [
    createFact('holder', `${permit.prenom} ${permit.nom}`),
    createFact('birth', texts.formatCalendarDate(permit.date_de_naissance)),
    createFact('permit', String(permit.ds_id)),
    createFact('siret', formatSiret(permit.siret ?? '')),
    ...permit.champs.map(({ value, type_de_champ: field }) => ({
      name: texts.translateFieldLabel(field.libelle),
      value: value ?? '',
      isFrench: true,
    })),
  ].filter((fact) => fact.value.trim() !== '');
}

/** Formats a SIRET number as `123 456 789 00012`. */
export const formatSiret = (siret: string): string =>
  siret.replace(/^(\d{3})(\d{3})(\d{3})(\d{5})$/, '$1 $2 $3 $4');

/** Returns the time `seconds` after `from`, rounded up to a whole minute because it is displayed without seconds. */
const addAndRoundUpToMinute = (from: Date, seconds: number): Date =>
  new Date(Math.ceil((from.getTime() + seconds * 1_000) / 60_000) * 60_000);
