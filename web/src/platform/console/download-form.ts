// Checks the passphrase of a download (api/Platform/Console/Administration/BackupDownloadDialog.razor). The
// browser posts the form itself, so a refusal by the API would replace the page.

function findForm(target: EventTarget | null): HTMLFormElement | null {
  return (target as Element).closest<HTMLFormElement>('form[data-download-form]');
}

function validate({ target }: Event): void {
  const form = findForm(target);
  const [passphrase, repeated] = form?.querySelectorAll('input') ?? [];
  if (!form || !passphrase || !repeated) return;
  const { tooShort = '', mismatch = '' } = form.dataset;
  passphrase.setCustomValidity(passphrase.value.trim().length < passphrase.minLength ? tooShort : '');
  repeated.setCustomValidity(repeated.value === passphrase.value ? '' : mismatch);
}

/** A download leaves the page as it is, so the passphrase would stay in the open dialog. */
function closeAfterSubmit({ target }: Event): void {
  findForm(target)?.closest('dialog')?.close();
}

export function startDownloadForms(): void {
  document.addEventListener('input', validate);
  document.addEventListener('submit', closeAfterSubmit);
}
