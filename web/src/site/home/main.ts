import languages from 'virtual:catalogs/home';
import { L } from '../../shared/i18n';
import { setUpLanguage } from '../../shared/i18n/page';
import { byId, setPageTitle, setText } from '../../shared/ui/dom';
import { parseMeetingLink, parseScannerLink } from './links';

/** Opens the link in a form's field when the form is submitted, or shows an error. */
function setUpLinkForm(form: HTMLElement, parse: typeof parseScannerLink, getError: () => string): void {
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const url = parse(form.querySelector('input')!.value, location.origin);
    if (url) location.assign(url);
    else setText(form.querySelector<HTMLElement>('.problem')!, getError());
  });
}

function show(): void {
  setPageTitle(L('Online services'));
  for (const problem of document.querySelectorAll<HTMLElement>('.problem')) setText(problem, '');
}

function setUpMeetings(): void {
  const dialog = byId<HTMLDialogElement>('meeting');
  byId('join').addEventListener('click', () => dialog.showModal());
  byId('meeting-close').addEventListener('click', () => dialog.close());
  setUpLinkForm(byId('meeting-form'), parseMeetingLink, () => L('This is not a meeting link for this site.'));
}

function setUpScanners(): void {
  setUpLinkForm(byId('paste'), parseScannerLink, () => L('This is not a scanner link for this site.'));
  // Most visitors have no scanner, so the page does not wait for the database code.
  import('./scanners').then(({ showSavedScanners }) => showSavedScanners()).catch(console.error);
}

await setUpLanguage(languages, () => {
  // The API translates the sections that modules add.
  if (document.querySelector('section[lang]')) location.reload();
  else show();
});
show();
// The API leaves out the elements of a module that is switched off.
if (document.getElementById('join')) setUpMeetings();
if (document.getElementById('scanner')) setUpScanners();
