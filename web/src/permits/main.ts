import languages from 'virtual:catalogs/permit';
import { formatDateTime, L } from '../shared/i18n';
import { setUpLanguage } from '../shared/i18n/page';
import { byId, create, setPageTitle, setText } from '../shared/ui/dom';
import { getApiTime } from '../shared/network/http';
import { getIdleMs, maxIdleMs, watchIdleness } from '../shared/visit/idle-watch';
import { OutageNotice } from '../shared/network/outage-notice';
import { checkPermit, type CheckResult } from './permit-check';
import {
  parseBirthDateOrCode,
  buildSharedLink,
  parsePermitNumber,
  parseSharedLink,
  formatInputDate,
  type PermitQuery,
} from './input';
import { describeCheckResult, type ResultTexts } from './result-texts';

/** The icon for each result, as an SVG path. Icons help people who cannot tell the colours apart. */
const iconPaths: Readonly<Record<CheckResult['kind'], string>> = {
  valid: 'M4 13l5 5L20 6',
  upcoming: 'M4 6h16v15H4zM4 11h16M8 3v4M16 3v4',
  invalid: 'M5 5l14 14M19 5L5 19',
  limited: 'M12 6v7l4 3M12 2a10 10 0 1 1 0 20a10 10 0 1 1 0-20',
  unchecked: 'M12 4v10M12 19v.5',
};

let lastCheck: { readonly query: PermitQuery; readonly outcome: CheckResult; readonly at: Date } | null =
  null;
/** The question that awaits its answer. The answer to any other one is discarded. */
let pendingQuery: PermitQuery | null = null;
let isLinkIncomplete = false;
/** The fields that failed validation at the last submission. */
let invalidFields: readonly ('number' | 'born')[] = [];

let activeAt = Date.now();

const notice = new OutageNotice(show);

const getInput = (id: 'number' | 'born') => byId<HTMLInputElement>(id);

function show(): void {
  const fieldErrors = {
    number: L('Enter the number on the document. If it has none, ask the issuing office.'),
    born: L('Enter a valid date, for example 31/12/1990, or the ten digits of the check code.'),
  };
  const linkProblem = L('This link is incomplete, so the permit was not checked. Enter its details below.');
  setText(byId('link-problem'), isLinkIncomplete ? linkProblem : '');
  setText(byId('progress'), pendingQuery ? notice.describe() || L('Checking…') : '');
  for (const id of ['number', 'born'] as const) {
    setText(byId(`${id}-problem`), invalidFields.includes(id) ? fieldErrors[id] : '');
    getInput(id).setAttribute('aria-invalid', String(invalidFields.includes(id)));
  }
  byId('answer').hidden = lastCheck === null;
  const result = lastCheck && describeCheckResult(lastCheck.outcome, lastCheck.query, lastCheck.at);
  const title = L('Check a permit');
  setPageTitle(result ? `${result.verdict} · ${title}` : title);
  if (lastCheck && result) showResult(lastCheck.outcome, result, lastCheck.at);
}

function showResult(outcome: CheckResult, answer: ResultTexts, at: Date): void {
  const kind = answer.isUnconfirmed ? 'unchecked' : outcome.kind;
  const hasVerdict = kind !== 'limited' && kind !== 'unchecked';
  byId('answer').dataset['kind'] = answer.isSample ? 'sample' : kind;
  document.getElementById('sign')?.setAttribute('d', iconPaths[answer.isSample ? 'valid' : kind]);
  setText(byId('verdict'), answer.verdict);
  setText(byId('meaning'), answer.explanation);
  byId('facts').replaceChildren(
    ...answer.details.map(({ name, value, language, isVerbatim }) => {
      const definition = create('dd', '', value);
      definition.dir = 'auto';
      definition.translate = !isVerbatim;
      if (language) definition.lang = language;
      return create('div', '', create('dt', '', name), definition);
    }),
  );
  byId('steps').replaceChildren(...answer.nextSteps.map((step) => create('li', '', step)));
  setText(byId('moment'), L('Result as of {time}.', { time: formatDateTime(answer.asOf ?? at) }));
  byId('moment').hidden = answer.isUnconfirmed === true && !answer.asOf;
  setText(byId('shared'), '');
  byId('again').hidden = hasVerdict;
  byId('share').hidden = !hasVerdict;
}

/** Removes the result, shown or still to come, which could be mistaken for that of the next question. */
function discardCheck(): void {
  lastCheck = null;
  pendingQuery = null;
}

/** The next person at a shared computer must find neither the result nor the details that give it again. */
function clearIfIdle(): void {
  if (getIdleMs(activeAt) < maxIdleMs) return;
  activeAt = Date.now();
  byId<HTMLFormElement>('check').reset();
  byId('facts').replaceChildren();
  setText(byId('meaning'), '');
  invalidFields = [];
  discardCheck();
  show();
}

async function runCheck(query: PermitQuery): Promise<void> {
  activeAt = Date.now();
  discardCheck();
  pendingQuery = query;
  isLinkIncomplete = false;
  getInput('number').value = query.number;
  getInput('born').value = formatInputDate(query.born);
  show();
  const outcome = await checkPermit(query);
  if (pendingQuery !== query) return;
  pendingQuery = null;
  lastCheck = { query, outcome, at: new Date(getApiTime()) };
  show();
  // Focus the result, so that screen readers announce it. Also scroll to it, because on a phone it is above
  // the form.
  byId('verdict').focus();
  byId('answer').scrollIntoView({ block: 'start' });
}

function submitForm(): void {
  // Each failed check counts towards the limit, so a second tap must not repeat it. An edit ends the check.
  if (pendingQuery) return;
  const number = parsePermitNumber(getInput('number').value);
  const born = parseBirthDateOrCode(getInput('born').value, new Date());
  discardCheck();
  invalidFields = [
    ...(number === null ? (['number'] as const) : []),
    ...(born === null ? (['born'] as const) : []),
  ];
  show();
  if (number !== null && born !== null) void runCheck({ number, born });
  else if (invalidFields[0]) getInput(invalidFields[0]).focus();
}

async function copySharedLink(query: PermitQuery): Promise<void> {
  const link = buildSharedLink(query, location.href);
  try {
    await navigator.clipboard.writeText(link);
    setText(byId('shared'), L('Link copied. Opening it runs the check again.'));
  } catch {
    // Clipboard access was denied, or the page is not a secure context.
    window.prompt(L('Copy this link:'), link);
  }
}

/**
 * If the page was opened from a shared link, checks the permit that the link names. Also removes the permit
 * number and date of birth from the URL, so that the browser's next user cannot see them.
 */
function checkSharedLink(): void {
  if (!location.hash) return;
  const query = parseSharedLink(location.hash, new Date());
  history.replaceState(null, '', location.pathname + location.search);
  isLinkIncomplete = query === null;
  discardCheck();
  show();
  if (query) void runCheck(query);
}

byId('check').addEventListener('submit', (event) => {
  event.preventDefault();
  submitForm();
});
byId('check').addEventListener('input', () => {
  discardCheck();
  show();
});
byId('again').addEventListener('click', () => {
  if (lastCheck) void runCheck(lastCheck.query);
});
byId('share').addEventListener('click', () => {
  if (lastCheck) void copySharedLink(lastCheck.query);
});
window.addEventListener('hashchange', checkSharedLink);
await setUpLanguage(languages, show);
show();
watchIdleness(clearIfIdle, () => (activeAt = Date.now()));
checkSharedLink();
