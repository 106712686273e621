import { L } from '../i18n';
import { parseShortCode } from '../shared/certificate';
import type { StoredCertificate } from '../shared/database';
import { byId, setText } from '../ui/dom';
import type { ReaderSession, ShortCodeProblem } from './reader-session';

/** Sets up the form for the short code that is printed under a QR code. */
export function setUpShortCodeForm(
  session: ReaderSession,
  onFound: (certificate: StoredCertificate) => void,
): void {
  const field = byId<HTMLInputElement>('code');
  const show = (problem: ShortCodeProblem | null) => {
    field.setAttribute('aria-invalid', String(problem !== null));
    setText(byId('code-error'), problem ? describeProblem(problem) : '');
    if (problem) field.select();
  };
  const check = async () => {
    const code = parseShortCode(field.value);
    const found = code ? await session.findByShortCode(code) : 'invalid';
    if (typeof found === 'string') {
      show(found);
      return;
    }
    show(null);
    field.value = '';
    onFound(found);
  };
  field.addEventListener('input', () => show(null));
  byId('code-form').addEventListener('submit', (event) => {
    event.preventDefault();
    void check();
  });
}

function describeProblem(problem: ShortCodeProblem): string {
  switch (problem) {
    case 'invalid':
      return L('Enter all 8 characters, for example 7K2M-9QXD.');
    case 'not-found':
      return L('No ticket has this code. Check it and try again.');
    case 'offline':
      return L('Typed codes need an internet connection. Scan the QR code or try again.');
    case 'limited':
      return L('Too many attempts. Wait a moment and try again.');
  }
}
