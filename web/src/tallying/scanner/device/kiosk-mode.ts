import { L, N } from '../../../shared/i18n';
import { normaliseTypedCode } from '../../../shared/text/typed-code';
import { byId, setIcon, setText } from '../../../shared/ui/dom';
import { KioskModeLock, kioskStorageKey, minUnlockCodeLength } from './kiosk-mode-lock';
import type { Sheets } from '../ui/sheets';

/** Locks the page for unattended use and unlocks it with a code. */
export class KioskMode {
  private readonly dialog = byId<HTMLDialogElement>('kiosk-dialog');
  private readonly field = byId<HTMLInputElement>('kiosk-code');
  private readonly lock = new KioskModeLock();

  constructor(
    private readonly sheets: Sheets,
    private readonly onChange: (isLocked: boolean) => void,
  ) {
    byId('kiosk').addEventListener('click', () => this.askForCode());
    byId('kiosk-cancel').addEventListener('click', () => this.dialog.close());
    byId('kiosk-form').addEventListener('submit', (event) => {
      event.preventDefault();
      void this.submit();
    });
    // Update this page when another tab turns kiosk mode on or off.
    self.addEventListener('storage', ({ key }) => {
      if (key === kioskStorageKey) this.render();
    });
    this.render();
  }

  get isLocked(): boolean {
    return this.lock.isLocked;
  }

  /** Asks for the code that locks or unlocks the page. */
  askForCode(): void {
    this.field.value = '';
    setText(byId('kiosk-error'), '');
    this.sheets.openDialog(this.dialog);
    this.field.focus();
  }

  render(): void {
    const { isLocked } = this.lock;
    document.body.dataset.kiosk = String(isLocked);
    const label = isLocked ? L('Exit kiosk mode') : L('Start kiosk mode');
    // In kiosk mode, the status line asks for the code instead of opening the details.
    setIcon(byId('status-action-icon'), isLocked ? 'lock' : 'down');
    setText(byId('status-action'), isLocked ? label : L('Details and settings'));
    setText(byId('kiosk-title'), label);
    setText(byId('kiosk-submit'), isLocked ? L('Unlock') : L('Lock'));
    byId('kiosk-text').hidden = isLocked;
    this.onChange(isLocked);
  }

  private async submit(): Promise<void> {
    const error = await this.toggle(normaliseTypedCode(this.field.value));
    setText(byId('kiosk-error'), error);
    this.field.value = '';
    if (error) return;
    this.dialog.close();
    this.render();
  }

  /** Turns kiosk mode on or off. Returns an error message, or an empty string on success. */
  private async toggle(code: string): Promise<string> {
    if (!this.lock.isLocked) {
      if (await this.lock.lock(code)) return '';
      return N(
        'Enter at least {count} character.',
        'Enter at least {count} characters.',
        minUnlockCodeLength,
      );
    }
    const result = await this.lock.unlock(code);
    if (result === 'unlocked') return '';
    if (result === 'wrong') return L('Wrong code. Try again.');
    return L('Too many attempts. Try again in {seconds} s.', { seconds: result.waitSeconds });
  }
}
