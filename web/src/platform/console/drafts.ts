// A draft is what the user has typed into a form so far. It is kept in session storage, so that the form can
// be filled in again after a reload, a lost connection or a time-out. Passwords, secrets and files are not saved.
import { sessionData } from '../../shared/browser/site-data';
import { getStorageKey } from './user-data';

type Drafts = Record<string, Record<string, string | boolean> | undefined>;

const draftFieldSelector = 'form[data-draft] [name]:not([type=password], [type=file], [data-secret])';
/** A draft gets this key, next to its field names, when its form is submitted. */
const submittedMarker = '(sent)';
const seenElements = new WeakSet<Element>();

const loadDrafts = (): Drafts => JSON.parse(sessionData.getItem(getStorageKey('drafts')) ?? '{}') as Drafts;
const storeDrafts = (drafts: Drafts): boolean =>
  sessionData.setItem(getStorageKey('drafts'), JSON.stringify(drafts));
const getDraftName = (field: HTMLInputElement): string => field.form?.dataset['draft'] ?? '';
const isQuestion = (form: HTMLFormElement | null): boolean => form?.matches('[data-question]') === true;

/**
 * Saves a field's value in its form's draft. The field moves to the end of the draft, so the draft lists the
 * fields in the order they were edited. They are restored in that order, because changing one field may reset
 * another.
 */
export function saveDraft({ target }: Pick<Event, 'target'>): void {
  const field = target as HTMLInputElement;
  if (!field.matches(draftFieldSelector)) return;
  const drafts = loadDrafts();
  // An edited question has not been asked yet.
  const obsolete = isQuestion(field.form) ? [field.name, submittedMarker] : [field.name];
  const others = Object.entries(drafts[getDraftName(field)] ?? {}).filter(
    ([name]) => !obsolete.includes(name),
  );
  const value = field.type === 'checkbox' ? field.checked : field.value;
  storeDrafts({ ...drafts, [getDraftName(field)]: Object.fromEntries([...others, [field.name, value]]) });
}

/**
 * Marks a form's draft as submitted. If the draft is restored later, the form warns that it was already sent.
 * A question changes nothing, so it is asked again instead.
 */
export function markDraftSubmitted({ target }: Event): void {
  const form = target as HTMLFormElement;
  // A question can be repeated without an edit, and then has no draft yet.
  if (isQuestion(form)) for (const field of form.elements) saveDraft({ target: field });
  const drafts = loadDrafts();
  const draft = drafts[form.dataset['draft'] ?? ''];
  form.removeAttribute('data-sent');
  form.removeAttribute('data-restored');
  if (draft) draft[submittedMarker] = true;
  storeDrafts(drafts);
}

/** Records that a form's submission was refused, so that the restored draft shows no warning. */
export function markDraftRefused(form: string): void {
  const drafts = loadDrafts();
  const draft = drafts[form];
  if (draft) draft[submittedMarker] = false;
  storeDrafts(drafts);
}

export function forgetDraft(form: string): void {
  storeDrafts({ ...loadDrafts(), [form]: undefined });
}

/** Deletes the drafts of forms that were submitted and not refused. */
export function forgetSubmittedDrafts(): void {
  storeDrafts(
    Object.fromEntries(Object.entries(loadDrafts()).filter(([, draft]) => !draft?.[submittedMarker])),
  );
}

/**
 * Fills newly rendered form fields from the saved drafts.
 * @param resend If true, also fires `input` and `change` on existing fields that have a draft value. Use it
 * after a reconnection, so that Blazor receives what the user typed while offline.
 */
export function restoreDrafts(resend = false): void {
  const drafts = loadDrafts();
  for (const button of document.querySelectorAll<HTMLElement>('[data-opens]')) {
    // Reopen a dialog that has a draft by clicking its button, unless the user is typing elsewhere.
    const isTyping = document.activeElement?.matches('input, textarea, dialog *');
    if (markIfNew(button) && drafts[button.dataset['opens'] ?? ''] && !isTyping) button.click();
  }
  for (const form of document.querySelectorAll<HTMLFormElement>('form[data-draft]')) {
    const draft = drafts[form.dataset['draft'] ?? ''] ?? {};
    const order = Object.keys(draft);
    const isNew = markIfNew(form);
    if (isNew && order.length > 0 && !isQuestion(form))
      form.toggleAttribute(draft[submittedMarker] ? 'data-sent' : 'data-restored');
    const inputs = [...form.querySelectorAll<HTMLInputElement>(draftFieldSelector)];
    for (const field of inputs.sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name))) {
      restoreField(field, draft[field.name], resend);
    }
    // Without an answer, the question would look as if nothing had been found.
    const isUnanswered = isQuestion(form) && draft[submittedMarker] === true;
    if (isUnanswered && (isNew || resend) && form.checkValidity()) form.requestSubmit();
  }
}

function restoreField(field: HTMLElement, value: string | boolean | undefined, resend: boolean): void {
  // Skip a drop-down list that does not have the saved option yet. Blazor may add the option later.
  if (
    value &&
    field instanceof HTMLSelectElement &&
    ![...field.options].some((option) => option.value === value)
  )
    return;
  const isFirst = markIfNew(field);
  if (value === undefined || !(isFirst || resend)) return;
  if (isFirst) Object.assign(field, typeof value === 'boolean' ? { checked: value } : { value });
  for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
}

/** Returns true the first time it is called for an element, and false after that. */
function markIfNew(element: Element): boolean {
  const isKnown = seenElements.has(element);
  seenElements.add(element);
  return !isKnown;
}
