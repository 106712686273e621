// What is typed into a form is kept in the tab's storage until the form is sent or cancelled, and is put back
// after a reload or a lost connection. Passwords and files are not kept.
import { sessionData } from '../ui/site-data';

type Drafts = Record<string, Record<string, string | boolean> | undefined>;

const fields = 'form[data-draft] [name]:not([type=password], [type=file])';
const restored = new WeakSet<Element>();

const key = (): string => `drafts:${document.querySelector('main')?.dataset['user'] ?? ''}`;
const read = (): Drafts => JSON.parse(sessionData.getItem(key()) ?? '{}') as Drafts;
const write = (drafts: Drafts): boolean => sessionData.setItem(key(), JSON.stringify(drafts));
const formOf = (field: HTMLInputElement): string => field.form?.dataset['draft'] ?? '';

export function saveDraft({ target }: Event): void {
  const field = target as HTMLInputElement;
  if (!field.matches(fields)) return;
  const drafts = read();
  (drafts[formOf(field)] ??= {})[field.name] = field.type === 'checkbox' ? field.checked : field.value;
  write(drafts);
}

export function forgetDraft(form: string): void {
  write({ ...read(), [form]: undefined });
}

export function forgetDrafts(): void {
  sessionData.removeItem(key());
}

/** Fills the fields and opens the dialogs that are new on the page; with `resend`, sends all typed values to the server again. */
export function restoreDrafts(resend = false): void {
  const drafts = read();
  for (const button of document.querySelectorAll<HTMLElement>('[data-opens]')) {
    if (!restored.has(button) && drafts[button.dataset['opens'] ?? '']) button.click();
    restored.add(button);
  }
  for (const field of document.querySelectorAll<HTMLInputElement>(fields)) {
    const value = drafts[formOf(field)]?.[field.name];
    const isNew = !restored.has(field);
    restored.add(field);
    if (value === undefined || !(isNew || resend)) continue;
    if (
      isNew &&
      field instanceof HTMLSelectElement &&
      ![...field.options].some((option) => option.value === value)
    )
      continue;
    if (isNew) Object.assign(field, typeof value === 'boolean' ? { checked: value } : { value });
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
  }
}
