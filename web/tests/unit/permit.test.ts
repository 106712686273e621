import { afterEach, describe, expect, it, vi } from 'vitest';
import {
  parseBirthDate,
  parseBirthDateOrCode,
  buildSharedLink,
  parsePermitNumber,
  parseSharedLink,
  formatInputDate,
} from '../../src/permits/input';
import { checkPermit, type Permit } from '../../src/permits/permit-check';
import { describeCheckResult, formatSiret } from '../../src/permits/result-texts';
import { useLanguage } from '../kit/language';

const today = new Date('2026-12-17T15:00:00Z');
const question = { number: '378335', born: '1990-12-31' };
const permit: Permit = {
  type: 'autorisation',
  ds_id: 378335,
  siret: '12345678900012',
  prenom: '*e** ****',
  nom: '*a***',
  date_de_naissance: '1990-12-31',
  date_de_debut_apt: '2026-03-18',
  date_de_fin_apt: '2026-12-31',
  champs: [
    { value: 'Boulanger', type_de_champ: { libelle: 'Emploi occupé' } },
    { value: '35', type_de_champ: { libelle: 'Nombre d’heures' } },
    { value: null, type_de_champ: { libelle: 'Nationalité' } },
  ],
};

describe('the number', () => {
  it.each([
    ['378335', '378335'],
    [' 378 335 ', '378335'],
    ['N° 378335', '378335'],
    ['n°378.335', '378335'],
    ['12345', '12345'],
    ['n° AOT/2026/3', 'AOT-2026-3'],
    ['N26-4', 'N26-4'],
    ['9407 – 500002', '9407-500002'],
    ['№ 378335', '378335'],
    ['AOT-26-3 · B12', 'AOT-26-3'],
    ['taxi', null],
    ['', null],
    ['378335a', '378335a'],
    ['1'.repeat(19), null],
  ])('%j is %s', (text, number) => expect(parsePermitNumber(text)).toBe(number));
});

describe('the date of birth', () => {
  it.each([
    ['31/12/1990', '1990-12-31'],
    ['1.2.1990', '1990-02-01'],
    ['01 02 1990', '1990-02-01'],
    ['31-12-1990', '1990-12-31'],
    ['31121990', '1990-12-31'],
    ['1990-12-31', '1990-12-31'],
    ['29/02/2000', '2000-02-29'],
    ['29/02/2001', null],
    ['12/31/1990', null],
    ['31/12/90', null],
    ['31/12/1890', null],
    ['18/12/2026', null],
    ['yesterday', null],
    ['', null],
  ])('%j is %s', (text, born) => expect(parseBirthDate(text, today)).toBe(born));

  it('is shown as it is typed', () => {
    expect(parseBirthDate(formatInputDate('1990-12-31'), today)).toBe('1990-12-31');
  });
});

describe('a check code', () => {
  const query = { number: 'M-002', born: '0101199012' };

  it('is read from the field and from a complete link', () => {
    expect(parseBirthDateOrCode('01011 99012', today)).toBe(query.born);
    expect(parseSharedLink('#M-002/0101199012', today)).toEqual(query);
    expect(parseSharedLink('#M-002/01011990', today)).toBeNull();
  });

  it('is not shown as a date', () => {
    useLanguage('en');
    expect(describeCheckResult({ kind: 'invalid' }, query, today).explanation).toContain('check code');
    const valid = { kind: 'valid', permit: { ...permit, date_de_naissance: '' } } as const;
    const { details } = describeCheckResult(valid, query, today);
    expect(details.map(({ name }) => name)).not.toContain('Date of birth');
  });
});

describe('a shared link', () => {
  it('keeps the query in the URL fragment', () => {
    const link = new URL(buildSharedLink(question, 'https://counter.example.org/permit?x=1'));
    expect(link.pathname + link.search).toBe('/permit?x=1');
    expect(parseSharedLink(link.hash, today)).toEqual(question);
  });

  it('asks nothing wherever it is cut off', () => {
    const fragment = '#378335/1990-12-31';
    for (let length = 0; length < fragment.length; length++)
      expect(parseSharedLink(fragment.slice(0, length), today)).toBeNull();
  });

  it.each(['', '#', '#378335', '#378335/1990-13-31', '#ab/1990-12-31', '#378335/1990-12-31/x'])(
    'asks nothing when it ends with %j',
    (fragment) => expect(parseSharedLink(fragment, today)).toBeNull(),
  );
});

describe('a check', () => {
  afterEach(() => vi.unstubAllGlobals());

  const answer = (status: number, body: string, headers: Record<string, string> = {}) =>
    vi.stubGlobal('fetch', (url: string) => {
      expect(url).toBe('/api/v1/apt_validity_check/378335/1990-12-31');
      return Promise.resolve(new Response(body, { status, headers }));
    });

  it("marks an office's own number, also from a shared link", async () => {
    const query = { ...question, number: 'É-26-3' };
    expect(parseSharedLink(new URL(buildSharedLink(query, 'https://example.org')).hash, today)).toEqual(
      query,
    );
    const fetch = vi.fn(() => Promise.resolve(new Response('{}')));
    vi.stubGlobal('fetch', fetch);
    await checkPermit(query);
    expect(fetch).toHaveBeenCalledWith('/api/v1/apt_validity_check/ref-É-26-3/1990-12-31', expect.anything());
  });

  it('recognises a valid permit', async () => {
    answer(200, JSON.stringify({ status: 'valid', data: [permit] }));
    expect(await checkPermit(question)).toEqual({ kind: 'valid', permit });
  });

  it.each([
    { status: 'valid', data: [permit] },
    { status: 'invalid', data: [] },
  ])('does not confirm $status while the source is overdue, and says what was last known', async (body) => {
    answer(200, JSON.stringify({ ...body, may_be_outdated: true, data_until: '2027-01-28T09:00:00Z' }));
    const texts = describeCheckResult(await checkPermit(question), question, today);
    expect(texts).toMatchObject({ verdict: 'Could not be confirmed', asOf: '2027-01-28T09:00:00Z' });
    expect(texts.details[0]?.value).toMatch(body.status === 'valid' ? /^Valid\./ : /^Not valid\./);
  });

  it('dates a verdict by the last read of its dossier', async () => {
    answer(200, JSON.stringify({ status: 'valid', data: [permit], data_until: '2026-12-17T14:00:00Z' }));
    const texts = describeCheckResult(await checkPermit(question), question, today);
    expect(texts).toMatchObject({ verdict: 'Valid', asOf: '2026-12-17T14:00:00Z' });
  });

  const upcoming = { ...permit, has_not_begun: true };
  it.each([
    { status: 'valid', data: [upcoming] },
    { status: 'invalid', data: [], upcoming },
  ])('takes a permit that starts later for neither a yes nor a no, with the status $status', async (body) => {
    answer(200, JSON.stringify(body));
    const outcome = await checkPermit(question);
    expect(outcome).toEqual({ kind: 'upcoming', permit: upcoming });
    const texts = describeCheckResult(outcome, question, today);
    expect(`${texts.verdict}. ${texts.explanation}`).toMatch(/^Not valid today. Valid from .*18/);
  });

  it.each([
    [200, '{"status":"invalid","data":[]}', {}, { kind: 'invalid' }],
    [200, '{"status":"valid","data":[]}', {}, { kind: 'unchecked', outage: 'service' }],
    [200, '{}', {}, { kind: 'unchecked', outage: 'service' }],
    [200, 'null', {}, { kind: 'unchecked', outage: 'service' }],
    [200, '<p>Sign in to this network</p>', {}, { kind: 'unchecked', outage: 'unreachable' }],
    [404, '{"status":"invalid","data":[]}', {}, { kind: 'unchecked', outage: 'service' }],
    [429, '{}', { 'Retry-After': '540' }, { kind: 'limited', waitSeconds: 540 }],
    [429, '{}', {}, { kind: 'limited', waitSeconds: 60 }],
    [500, '', {}, { kind: 'unchecked', outage: 'service' }],
    [503, '{"status":"invalid","data":[]}', {}, { kind: 'unchecked', outage: 'service' }],
  ] as const)('answered with %i %s %j takes no failure for a no', async (status, body, headers, outcome) => {
    answer(status, body, headers);
    expect(await checkPermit(question)).toEqual(outcome);
  });

  it('reports offline instead of a verdict without a network', async () => {
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')));
    expect(await checkPermit(question)).toEqual({ kind: 'unchecked', outage: 'unreachable' });
  });
});

describe('the displayed result', () => {
  afterEach(() => useLanguage('en'));
  const plain = (text: string) => text.replaceAll('\u00a0', ' ');

  it("shows the permit's end date and employer", () => {
    useLanguage('fr');
    const answer = describeCheckResult({ kind: 'valid', permit }, question, today);
    expect(plain(answer.explanation)).toBe(
      'Cette autorisation est valable du 18 mars 2026 au 31 décembre 2026 inclus.',
    );
    expect(answer.details.map(({ name, value }) => [name, plain(value)])).toEqual([
      ['Titulaire', '*e** **** *a***'],
      ['Date de naissance', '31 décembre 1990'],
      ['Numéro de l’autorisation', '378335'],
      ['Numéro SIRET', '123 456 789 00012'],
      ['Emploi occupé', 'Boulanger'],
      ['Nombre d’heures', '35'],
    ]);
    expect(answer.nextSteps.at(-1)).toContain('SIRET');
    useLanguage('en');
    expect(describeCheckResult({ kind: 'valid', permit }, question, today).details.at(-2)?.name).toBe(
      'Occupation',
    );
  });

  it('writes the first of a month as 1er in French', () => {
    useLanguage('fr');
    const dated = { ...permit, date_de_debut_apt: '2026-01-01' };
    const answer = describeCheckResult({ kind: 'valid', permit: dated }, question, today);
    expect(plain(answer.explanation)).toContain('du 1er janvier 2026 au 31 décembre');
  });

  it('includes a renewal in the validity', () => {
    const renewed: Permit = { ...permit, renewed_until: '2027-12-31' };
    const answer = describeCheckResult({ kind: 'valid', permit: renewed }, question, today);
    expect(answer.explanation).toMatch(/2026 to .*2027 inclusive/);
  });

  it.each(['valid', 'upcoming'] as const)('gives the first day of a %s permit without an end', (kind) => {
    const answer = describeCheckResult({ kind, permit: { ...permit, date_de_fin_apt: '' } }, question, today);
    expect(answer.explanation).toMatch(/2026, with no end date/);
  });

  it('omits missing dates', () => {
    const introduction: Permit = {
      ...permit,
      type: 'introduction',
      date_de_debut_apt: null,
      date_de_fin_apt: null,
    };
    const answer = describeCheckResult({ kind: 'valid', permit: introduction }, question, today);
    expect(answer.explanation).toContain('has no start or end date');
    expect([answer.explanation, ...answer.nextSteps].join(' ')).not.toMatch(/\{|new permit after/);
  });

  it.each([
    ['limited', { kind: 'limited', waitSeconds: 540 }],
    ['busy', { kind: 'unchecked', outage: 'service' }],
    ['offline', { kind: 'unchecked', outage: 'unreachable' }],
  ] as const)('to %s says that it tells nothing', (_, outcome) => {
    const answer = describeCheckResult(outcome, question, today);
    expect(answer.explanation).toContain('it may or may not be valid');
    expect(answer.verdict).not.toContain('alid');
    expect(answer.nextSteps.join(' ')).not.toContain('{');
  });

  it('leaves a number of another length as it is', () => expect(formatSiret('123')).toBe('123'));
});

it.each([
  ['9990000000000', '1990-05-17', 'Sample of a valid answer'],
  ['9994294967295', '1990-05-17', 'Sample of a valid answer'],
  ['9990000000000', '1990-05-18', 'Not valid'],
  ['999000000000', '1990-05-17', 'Not valid'],
])('calls the refused permit %s of %s "%s"', (number, born, verdict) => {
  useLanguage('en');
  expect(describeCheckResult({ kind: 'invalid' }, { number, born }, today).verdict).toBe(verdict);
});
