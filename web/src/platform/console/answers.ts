// A verdict belongs to its question. Blazor renders on the server, which cannot remove an old verdict while it is
// unreachable, so the browser hides it. Blazor renders each new answer as a new element, which is visible again.

/** The list filters and the day switch. They ask the server as soon as they change. */
const filterSelector = 'main :is(.filters, .heading) :is(input, select):not(dialog *)';

type FilterField = HTMLInputElement | HTMLSelectElement;

/** The value of each filter for which the page shows its data. */
const appliedValues = new WeakMap<FilterField, string | boolean>();

/** Hides the result of the previous action, and the previous answer or error of a form. */
export function hidePreviousAnswer(form: HTMLFormElement | null): void {
  for (const notice of document.querySelectorAll<HTMLElement>('#notice > *')) notice.hidden = true;
  for (const answer of findAnswers(form)) answer.hidden = true;
}

/** The next question begins with its first keystroke. */
export function hideAnswerOnInput({ target }: Event): void {
  if (target instanceof HTMLInputElement && target.form?.matches('[data-question]'))
    hidePreviousAnswer(target.form);
}

/**
 * Hides an answer that arrives when its form already has another text. An answer with a dialog, such as a late
 * refusal, is shown until that is closed. A hidden modal dialog would block the page.
 */
export function hideLateAnswers(): void {
  for (const form of document.querySelectorAll<HTMLFormElement>('form[data-question]')) {
    const text = form.querySelector('input')?.value ?? '';
    for (const answer of findAnswers(form)) {
      const subject = answer.dataset['subject'] ?? text;
      if (answer.querySelector('dialog')) answer.hidden = false;
      else if (text !== '' && text !== subject) answer.hidden = true;
    }
  }
}

/** Notes the filters' values. Call the result once the server has confirmed that it has applied them. */
export function captureFilters(): () => void {
  const values = listFilters().map((field) => [field, readFilter(field)] as const);
  return () => values.forEach(([field, value]) => appliedValues.set(field, value));
}

/**
 * During a fault, hides the rows and figures whose filter has changed, because they answer the previous question.
 * They return when the user takes the change back, so an attendance list stays readable without a network.
 * @returns Whether anything is hidden.
 */
export function hideOutdatedData(hasFault: boolean): boolean {
  const outdated = new Set<Element | null>();
  for (const field of listFilters()) {
    if (!appliedValues.has(field)) appliedValues.set(field, readFilter(field));
    if (hasFault && appliedValues.get(field) !== readFilter(field))
      outdated.add(field.closest('.list, main'));
  }
  for (const area of document.querySelectorAll('.list, main')) {
    const isLoading = hasFault && area.matches('[aria-busy]');
    area.toggleAttribute('data-outdated', isLoading || outdated.has(area));
  }
  return outdated.size > 0;
}

/** Sends the filters that were changed without a connection. */
export function resendFilters(): void {
  for (const field of listFilters()) {
    if (appliedValues.get(field) === readFilter(field)) continue;
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
  }
}

function findAnswers(form: HTMLFormElement | null): HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>('[data-answer]')].filter(
    (answer) => answer.dataset['answer'] === form?.dataset['draft'],
  );
}

const listFilters = (): FilterField[] => [...document.querySelectorAll<FilterField>(filterSelector)];

const readFilter = (field: FilterField): string | boolean =>
  field instanceof HTMLInputElement && field.type === 'checkbox' ? field.checked : field.value;
