import { formatCalendarDate, getDateFormat, L, P } from '../shared/i18n';
import { describeOutage } from '../shared/network/outage';
import { isCheckCode, type PermitQuery } from './input';
import type { CheckResult, Permit } from './permit-check';

/** The texts that show the result of a check. */
export interface ResultTexts {
  /** Whether the texts show what a valid answer looks like, for the permit of the sample data. */
  readonly isSample?: boolean;
  /** Whether the API's verdict is only the last known one. */
  readonly isUnconfirmed?: boolean;
  readonly verdict: string;
  readonly explanation: string;
  readonly details: readonly PermitDetail[];
  readonly nextSteps: readonly string[];
  /** The time up to which the data goes, if that is not the time of the check. */
  readonly asOf?: string | undefined;
}

/** One labelled detail of a permit, such as the holder's date of birth. */
export interface PermitDetail {
  readonly name: string;
  readonly value: string;
  /** The language of `value`. It is set only for values copied untranslated from the permit application. */
  readonly language?: string;
  /** Whether a browser's translator must leave `value` alone, because it is compared with a document. */
  readonly isVerbatim?: boolean;
}

/** The language in which permit applications are filled in. */
const applicationLanguage = 'fr';

export function describeCheckResult(outcome: CheckResult, query: PermitQuery, at: Date): ResultTexts {
  const texts = describeOutcome(outcome, query, at);
  if (outcome.kind === 'limited' || outcome.kind === 'unchecked' || texts.isSample) return texts;
  return { ...(outcome.mayBeOutdated ? describeUnconfirmed(texts) : texts), asOf: outcome.asOf };
}

const describeUnconfirmed = (known: ResultTexts): ResultTexts => ({
  isUnconfirmed: true,
  verdict: L('Could not be confirmed'),
  explanation: L(
    'The office’s latest decisions have not reached this service, so the permit may or may not be valid.',
  ),
  details: [
    { name: L('Last known result'), value: `${known.verdict}. ${known.explanation}` },
    ...known.details,
  ],
  nextSteps: [L('Check again later, or ask the issuing office.')],
});

function describeOutcome(outcome: CheckResult, query: PermitQuery, at: Date): ResultTexts {
  switch (outcome.kind) {
    case 'valid':
      return describeValidPermit(outcome.permit);
    case 'upcoming':
      return describeUpcomingPermit(outcome.permit);
    case 'invalid':
      return isSample(query) ? describeSample(query) : describeInvalidPermit(query);
    case 'limited': {
      const format = getDateFormat({ hour: '2-digit', minute: '2-digit' });
      const time = format.format(addAndRoundUpToMinute(at, outcome.waitSeconds));
      return describeFailedCheck(L('Too many attempts'), [
        L(
          'To protect holders’ data, checks are paused after several unsuccessful searches. Try again at {time}.',
          { time },
        ),
        L('In the meantime, check the details on the document.'),
      ]);
    }
    case 'unchecked': {
      const verdict = outcome.outage === 'service' ? L('Service unavailable') : L('No connection');
      return describeFailedCheck(verdict, [describeOutage(outcome.outage)]);
    }
  }
}

function formatPeriod(permit: Permit): { from: string; to: string } {
  const lastDay = permit.renewed_until ?? permit.date_de_fin_apt;
  return {
    from: permit.date_de_debut_apt ? formatCalendarDate(permit.date_de_debut_apt) : '',
    to: lastDay ? formatCalendarDate(lastDay) : '',
  };
}

function describeUpcomingPermit(permit: Permit): ResultTexts {
  const { details, nextSteps } = describeValidPermit(permit);
  const { from, to } = formatPeriod(permit);
  return {
    verdict: P('permit', 'Not valid today'),
    explanation: to
      ? L('Valid from {from} to {to} inclusive.', { from, to })
      : L('Valid from {from}, with no end date.', { from }),
    details,
    nextSteps: [
      ...nextSteps,
      L('Check again on the first day, because a permit can be withdrawn or amended.'),
    ],
  };
}

function explainValidity(permit: Permit): string {
  const { from, to } = formatPeriod(permit);
  if (to) return L('This permit is valid from {from} to {to} inclusive.', { from, to });
  return from
    ? L('This permit is valid from {from}, with no end date.', { from })
    : L('This permit is valid. It has no start or end date.');
}

function describeValidPermit(permit: Permit): ResultTexts {
  const steps = [
    L('Compare the details with an identity document. For privacy, asterisks may hide the name.'),
  ];
  if (permit.siret) steps.push(L('Check the SIRET number: the permit is only valid for this establishment.'));
  return {
    verdict: P('permit', 'Valid'),
    explanation: explainValidity(permit),
    details: listPermitDetails(permit),
    nextSteps: steps,
  };
}

/** Recognises what `PermitsSample` creates, because the protocol of the check can only answer "invalid". */
const isSample = ({ number, born }: PermitQuery): boolean =>
  /^999[0-4]\d{9}$/.test(number) && born === '1990-05-17';

/** Shows the parts of a valid answer. It never says "Valid" alone, because anyone can type such a number. */
const describeSample = ({ number, born }: PermitQuery): ResultTexts => ({
  ...describeValidPermit({
    type: 'autorisation',
    ds_id: Number(number),
    siret: null,
    prenom: '*m***',
    nom: '*k****',
    date_de_naissance: born,
    date_de_debut_apt: null,
    date_de_fin_apt: null,
    champs: [],
  }),
  isSample: true,
  verdict: L('Sample of a valid answer'),
  explanation: L(
    'This is not a real permit. A real one that is valid today is shown like this, with its dates.',
  ),
});

const describeInvalidPermit = ({ number, born }: PermitQuery): ResultTexts => ({
  verdict: P('permit', 'Not valid'),
  explanation: isCheckCode(born)
    ? L('No currently valid permit matches the number {number} and this check code.', { number })
    : L('No currently valid permit matches the number {number} and the date of birth {born}.', {
        number,
        born: formatCalendarDate(born),
      }),
  details: [],
  nextSteps: [
    L('Check the details on the document, and correct them below.'),
    ...(isCheckCode(born)
      ? []
      : [L('If the permit’s sheet has a check code, enter that code instead of the date of birth.')]),
    L(
      'If they are correct, the permit has expired, or has been withdrawn or amended. Ask the holder for an up-to-date document.',
    ),
    L('If you are the holder, contact the issuing office.'),
  ],
});

const describeFailedCheck = (verdict: string, steps: readonly string[]): ResultTexts => ({
  verdict,
  explanation: L('The permit was not checked, so it may or may not be valid.'),
  details: [],
  nextSteps: steps,
});

function listPermitDetails(permit: Permit): readonly PermitDetail[] {
  return [
    { name: L('Permit holder'), value: `${permit.prenom} ${permit.nom}`, isVerbatim: true },
    {
      name: L('Date of birth'),
      value: permit.date_de_naissance && formatCalendarDate(permit.date_de_naissance),
    },
    { name: L('Permit number'), value: String(permit.ds_id), isVerbatim: true },
    { name: L('SIRET number'), value: formatSiret(permit.siret ?? '') },
    ...permit.champs.map(({ value, type_de_champ: field }) => ({
      name: translateFieldLabel(field.libelle),
      value: value ?? '',
      language: applicationLanguage,
    })),
  ].filter((fact) => fact.value.trim() !== '');
}

/** Translates the French label of an application field. An unknown label stays in French. */
function translateFieldLabel(label: string): string {
  switch (label.trim().replace('’', "'")) {
    case 'Lieu de naissance':
      return L('Place of birth');
    case 'Nationalité':
      return L('Nationality');
    case 'Type de contrat':
      return L('Contract type');
    case 'Emploi occupé':
      return L('Occupation');
    case "Nombre d'heures":
      return L('Number of hours');
    case 'Objet':
      return L('Purpose of the permit');
    default:
      return label;
  }
}

/** Formats a SIRET number as `123 456 789 00012`. */
export const formatSiret = (siret: string): string =>
  siret.replace(/^(\d{3})(\d{3})(\d{3})(\d{5})$/, '$1 $2 $3 $4');

/** Returns the time `seconds` after `from`, rounded up to a whole minute for display. */
const addAndRoundUpToMinute = (from: Date, seconds: number): Date =>
  new Date(Math.ceil((from.getTime() + seconds * 1_000) / 60_000) * 60_000);
