import { request } from '../shared/network/http';
import { findOutage, type Outage } from '../shared/network/outage';
import { isPlainNumber, type PermitQuery } from './input';

/**
 * A valid or upcoming permit, as returned by the API.
 * - `ds_id`: the permit number.
 * - `siret`: the employer's registration number.
 * - `prenom`, `nom`: the holder's given name and surname.
 * - `champs`: the fields of the application form.
 */
export interface Permit {
  readonly type: 'autorisation' | 'introduction';
  readonly ds_id: number;
  readonly siret: string | null;
  readonly prenom: string;
  readonly nom: string;
  readonly date_de_naissance: string;
  readonly date_de_debut_apt: string | null;
  readonly date_de_fin_apt: string | null;
  /** The last day of the renewals that follow the current term without a gap. */
  readonly renewed_until?: string;
  /** Whether the term starts after today. */
  readonly has_not_begun?: boolean;
  readonly champs: readonly {
    readonly value: string | null;
    readonly type_de_champ: { readonly libelle: string };
  }[];
}

/** What the API says of a permit. */
type Verdict = (
  | { readonly kind: 'valid'; readonly permit: Permit }
  /** The permit is not valid today, but will be. */
  | { readonly kind: 'upcoming'; readonly permit: Permit }
  | { readonly kind: 'invalid' }
) & {
  /** When the verdict was last known to be current, if it depends on a source of dossiers. */
  readonly asOf?: string | undefined;
  /** Whether that source is overdue, so that the verdict is only the last known one. */
  readonly mayBeOutdated?: boolean | undefined;
};

interface CheckResponse {
  readonly status?: string;
  readonly data?: readonly Permit[];
  readonly upcoming?: Permit;
  readonly may_be_outdated?: boolean;
  readonly data_until?: string;
}

/** The result of checking a permit. `limited` and `unchecked` mean that it could not be checked. */
export type CheckResult =
  | Verdict
  /** The client was rate limited after too many failed lookups. */
  | { readonly kind: 'limited'; readonly waitSeconds: number }
  | { readonly kind: 'unchecked'; readonly outage: Outage };

const defaultWaitSeconds = 60;

/** Checks a permit. Returns `invalid` only when the API says so explicitly, never after an error. */
export async function checkPermit({ number, born }: PermitQuery): Promise<CheckResult> {
  const identifier = isPlainNumber(number) ? number : `ref-${number}`;
  const result = await request<CheckResponse | null>(`/api/v1/apt_validity_check/${identifier}/${born}`);
  if (result.kind === 'refused' && result.status === 429)
    return { kind: 'limited', waitSeconds: result.retryAfterSeconds || defaultWaitSeconds };
  const answer = result.kind === 'ok' ? result.value : null;
  const verdict = answer && readVerdict(answer);
  if (!verdict) return { kind: 'unchecked', outage: findOutage(result) ?? 'service' };
  return { ...verdict, asOf: answer.data_until, mayBeOutdated: answer.may_be_outdated };
}

function readVerdict({ status, data, upcoming }: CheckResponse): Verdict | null {
  const permit = data?.[0];
  if (status === 'valid' && permit) return { kind: permit.has_not_begun ? 'upcoming' : 'valid', permit };
  if (upcoming) return { kind: 'upcoming', permit: upcoming };
  return status === 'invalid' ? { kind: 'invalid' } : null;
}
