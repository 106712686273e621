import { byId } from '../../../shared/ui/dom';
import { getAcceptedTypes } from './formats';

/** Lets the user choose files with the picker, or drop them on the page. */
export function setUpFilePicker(
  formats: readonly string[],
  onChosen: (files: readonly File[]) => void,
): void {
  const picker = byId<HTMLInputElement>('picker');
  picker.accept = getAcceptedTypes(formats).join();
  picker.disabled = false;
  picker.addEventListener('change', () => {
    onChosen([...(picker.files ?? [])]);
    // Reset the picker, so that the same file can be selected again.
    picker.value = '';
  });

  const page = document.body;
  page.addEventListener('dragover', (event) => {
    event.preventDefault();
    page.classList.add('is-dragging');
  });
  page.addEventListener('dragleave', (event) => {
    if (event.relatedTarget === null) page.classList.remove('is-dragging');
  });
  page.addEventListener('drop', (event) => {
    event.preventDefault();
    page.classList.remove('is-dragging');
    onChosen([...(event.dataTransfer?.files ?? [])]);
  });
}
