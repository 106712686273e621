// Posts the forms that handle passwords, passkeys and one-time links (api/Platform/Console/Accounts/AccountForm.razor).

interface Answer {
  /** After a sign-in, the page to open. */
  next?: string;
  /** The address of a link's account. */
  email?: string | null;
}

interface PasskeyChallenge {
  id: string;
  options: PublicKeyCredentialCreationOptionsJSON & PublicKeyCredentialRequestOptionsJSON;
}

/** A failure whose message is meant for the user. */
class FormError extends Error {}

export function startAccountForms(): void {
  document.documentElement.classList.toggle('passkeys', canUsePasskeys());
  document.addEventListener('submit', (event) => {
    const form = event.target as HTMLFormElement;
    if (!form.matches('[data-account-form]')) return;
    event.preventDefault();
    void submitOnce(form);
  });
  document.addEventListener('change', ({ target }) => {
    const box = target as HTMLInputElement;
    if (box.form && box.matches('[data-show-password]')) showPassword(box.form, box.checked);
  });

  const linkForm = document.querySelector<HTMLFormElement>('[data-account-form=link]');
  if (linkForm) {
    // Opening another link in the same tab changes only the fragment.
    addEventListener('hashchange', () => location.reload());
    checkLink(linkForm).catch((error: unknown) => showError(linkForm, error));
  }
}

/** Passkeys work only at the console's public address, and only if that is HTTPS with a host name. */
function canUsePasskeys(): boolean {
  const origin = document.querySelector<HTMLMetaElement>('meta[name=passkey-origin]')?.content;
  return (
    origin === location.origin &&
    'PublicKeyCredential' in window &&
    'parseCreationOptionsFromJSON' in PublicKeyCredential
  );
}

/** Submits a form, unless that is already under way, and shows any error. */
async function submitOnce(form: HTMLFormElement): Promise<void> {
  const button = form.querySelector('[type=submit]');
  if (!button || button.hasAttribute('aria-disabled')) return;
  button.setAttribute('aria-disabled', 'true');
  for (const note of form.querySelectorAll<HTMLElement>('.note')) note.hidden = true;
  try {
    await submit(form);
  } catch (error) {
    showError(form, error);
  } finally {
    button.removeAttribute('aria-disabled');
  }
}

async function submit(form: HTMLFormElement): Promise<void> {
  const fields = readFields(form);
  if (form.dataset['accountForm']?.endsWith('passkey')) await addPasskeyAnswer(form, fields);
  const { next } = await post<Answer>(form.action, fields);
  showPassword(form, false);
  if (next) {
    // Replace the page, so that a link's secret does not stay in the tab's history.
    location.replace(next);
    return;
  }
  form.reset();
  form.querySelector('[role=status]')?.removeAttribute('hidden');
}

/** Reports an invalid link before the user chooses a password, and shows whose account it belongs to. */
async function checkLink(form: HTMLFormElement): Promise<void> {
  const { email } = await post<Answer>('/console/link/check', readFields(form));
  const field = form.querySelector<HTMLInputElement>('[name=email]');
  if (email && field) field.value = email;
}

/** Fetches a challenge, lets the authenticator answer it, and adds the answer to the fields. */
async function addPasskeyAnswer(form: HTMLFormElement, fields: URLSearchParams): Promise<void> {
  const { id, options } = await post<PasskeyChallenge>(`${form.action}/challenge`, fields);
  const request =
    form.dataset['accountForm'] === 'create-passkey'
      ? navigator.credentials.create({ publicKey: PublicKeyCredential.parseCreationOptionsFromJSON(options) })
      : navigator.credentials.get({ publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(options) });
  const credential = await request.catch(() => null);
  if (!credential) throw new FormError(form.dataset['cancelled']);
  fields.delete('current');
  fields.set('challenge', id);
  fields.set('credential', JSON.stringify(credential));
}

function readFields(form: HTMLFormElement): URLSearchParams {
  const fields = new URLSearchParams();
  for (const input of form.querySelectorAll<HTMLInputElement>('input[name]')) {
    if (input.type !== 'checkbox' || input.checked) fields.set(input.name, input.value);
  }
  if (form.dataset['accountForm'] === 'link') fields.set('secret', location.hash.slice(1));
  if (form.action.endsWith('/setup'))
    fields.set('timeZone', Intl.DateTimeFormat().resolvedOptions().timeZone);
  return fields;
}

async function post<T>(url: string, fields: URLSearchParams): Promise<T> {
  const response = await fetch(url, { method: 'POST', body: fields, signal: AbortSignal.timeout(30_000) });
  // The session has ended. A reload leads to the sign-in page.
  if (response.status === 401) location.reload();
  const body: unknown = response.status === 204 ? {} : await response.json();
  if (response.ok) return body as T;
  const problem = body as { title?: string; detail?: string };
  throw new FormError(problem.detail ?? problem.title);
}

function showError(form: HTMLFormElement, error: unknown): void {
  const alert = form.querySelector<HTMLElement>('[role=alert]');
  if (!alert) return;
  const message = error instanceof FormError ? error.message : '';
  alert.textContent = message || (form.dataset['unreachable'] ?? '');
  alert.hidden = false;
}

function showPassword(form: HTMLFormElement, isShown: boolean): void {
  const field = form.querySelector<HTMLInputElement>('[autocomplete=new-password]');
  if (field) field.type = isShown ? 'text' : 'password';
}
