/**
 * Web storage that never throws. If a browser blocks site data, even reading `localStorage` throws a
 * SecurityError. Values that cannot be stored are kept in memory.
 */
class SafeStorage {
  private readonly unsavedValues = new Map<string, string>();

  constructor(private readonly name: 'localStorage' | 'sessionStorage') {}

  getItem(key: string): string | null {
    try {
      return this.unsavedValues.get(key) ?? globalThis[this.name].getItem(key);
    } catch {
      return null;
    }
  }

  /** Stores a value. Returns false if it is kept only in memory because storage is blocked or full. */
  setItem(key: string, value: string): boolean {
    try {
      globalThis[this.name].setItem(key, value);
      this.unsavedValues.delete(key);
      return true;
    } catch {
      this.unsavedValues.set(key, value);
      return false;
    }
  }

  removeItem(key: string): void {
    this.unsavedValues.delete(key);
    try {
      globalThis[this.name].removeItem(key);
    } catch {
      // Storage is blocked, so there is nothing to remove.
    }
  }
}

export const localData = new SafeStorage('localStorage');
export const sessionData = new SafeStorage('sessionStorage');
