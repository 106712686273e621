import { byId, setText } from '../ui/dom';
import { localData } from '../ui/site-data';
import { translator } from './messages';

const storageKey = 'actors.kiosk';
const pbkdf2Iterations = 200_000;
const attemptsBeforeBackoff = 5;
const firstWaitMs = 30_000;
const maxWaitMs = 900_000;
const minCodeLength = 4;

interface StoredLock {
  readonly salt: string;
  readonly hash: string;
  readonly tries: number;
  readonly waitUntil: number;
}

type UnlockResult = 'unlocked' | 'wrong' | { readonly waitSeconds: number };

/**
 * Stores and checks the code that unlocks a reader in kiosk mode. The code is stored as a PBKDF2 hash. After
 * five wrong codes, the user must wait before each new attempt, even after a reload.
 */
export class KioskModeLock {
  get isLocked(): boolean {
    return localData.getItem(storageKey) !== null;
  }

  /** Turns kiosk mode on, with `code` as the unlock code. Returns false if the code is too short. */
  async lock(code: string): Promise<boolean> {
    if (code.length < minCodeLength) return false;
    const salt = toHex(crypto.getRandomValues(new Uint8Array(16)));
    this.store({ salt, hash: await hashUnlockCode(code, salt), tries: 0, waitUntil: 0 });
    return true;
  }

  async unlock(code: string): Promise<UnlockResult> {
    const stored = localData.getItem(storageKey);
    if (stored === null) return 'unlocked';
    const lock = JSON.parse(stored) as StoredLock;
    const remainingMs = lock.waitUntil - Date.now();
    // Enforce the wait after wrong codes. Skip it if it exceeds the maximum, which means that the clock was
    // set back.
    if (remainingMs > 0 && remainingMs <= maxWaitMs) return { waitSeconds: Math.ceil(remainingMs / 1000) };
    if ((await hashUnlockCode(code, lock.salt)) === lock.hash) {
      localData.removeItem(storageKey);
      return 'unlocked';
    }
    const tries = lock.tries + 1;
    const waitMs =
      tries < attemptsBeforeBackoff
        ? 0
        : Math.min(maxWaitMs, firstWaitMs * 2 ** Math.min(10, tries - attemptsBeforeBackoff));
    this.store({ ...lock, tries, waitUntil: waitMs > 0 ? Date.now() + waitMs : 0 });
    return waitMs > 0 ? { waitSeconds: Math.ceil(waitMs / 1000) } : 'wrong';
  }

  private store(lock: StoredLock): void {
    localData.setItem(storageKey, JSON.stringify(lock));
  }
}

async function hashUnlockCode(code: string, salt: string): Promise<string> {
  const encoder = new TextEncoder();
  const key = await crypto.subtle.importKey('raw', encoder.encode(code), 'PBKDF2', false, ['deriveBits']);
  const parameters = {
    name: 'PBKDF2',
    hash: 'SHA-256',
    salt: encoder.encode(salt),
    iterations: pbkdf2Iterations,
  };
  return toHex(new Uint8Array(await crypto.subtle.deriveBits(parameters, key, 256)));
}

const toHex = (encoder: Uint8Array): string =>
  Array.from(encoder, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Locks the page for unattended use and unlocks it with a code. */
export class KioskMode {
  private readonly dialog = byId<HTMLDialogElement>('kiosk-dialog');
  private readonly field = byId<HTMLInputElement>('kiosk-code');
  private readonly lock = new KioskModeLock();

  constructor(private readonly onChange: (isLocked: boolean) => void) {
    byId('kiosk').addEventListener('click', () => {
      this.field.value = '';
      setText(byId('kiosk-error'), '');
      this.dialog.showModal();
      this.field.focus();
    });
    byId('kiosk-cancel').addEventListener('click', () => this.dialog.close());
    byId('kiosk-form').addEventListener('submit', (event) => {
      event.preventDefault();
      void this.submit();
    });
    // Update this page when another tab turns kiosk mode on or off.
    self.addEventListener('storage', ({ key }) => {
      if (key === storageKey) this.render();
    });
    this.render();
  }

  render(): void {
    const { isLocked } = this.lock;
    document.body.dataset.kiosk = String(isLocked);
    const label = translator.text(isLocked ? 'kiosk.unlock' : 'kiosk.lock');
    byId('kiosk').setAttribute('aria-label', label);
    byId('kiosk').title = label;
    setText(byId('kiosk-title'), label);
    setText(byId('kiosk-submit'), translator.text(isLocked ? 'kiosk.unlock' : 'kiosk.start'));
    byId('kiosk-text').hidden = isLocked;
    this.onChange(isLocked);
  }

  private async submit(): Promise<void> {
    const error = await this.toggle(this.field.value);
    setText(byId('kiosk-error'), error);
    this.field.value = '';
    if (error) return;
    this.dialog.close();
    this.render();
  }

  /** Turns kiosk mode on or off. Returns an error message, or an empty string on success. */
  private async toggle(code: string): Promise<string> {
    if (!this.lock.isLocked) return (await this.lock.lock(code)) ? '' : translator.text('kiosk.short');
    const result = await this.lock.unlock(code);
    if (result === 'unlocked') return '';
    if (result === 'wrong') return translator.text('kiosk.wrong');
    return translator.text('kiosk.wait', { seconds: result.waitSeconds });
  }
}
