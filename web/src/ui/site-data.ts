/**
 * Web storage that never throws. If a browser blocks site data, even reading `localStorage` throws a
 * SecurityError. Values that cannot be stored are kept in memory.
 */
class SafeStorage {
  private readonly unsaved = new Map<string, string>();

  constructor(private readonly name: 'localStorage' | 'sessionStorage') {}

  getItem(key: string): string | null {
    try {
      return this.unsaved.get(key) ?? globalThis[this.name].getItem(key);
    } catch {
      return null;
    }
  }

  /** Stores a value. Returns false if it is kept only in memory because storage is blocked or full. */
  setItem(key: string, value: string): boolean {
    try {
      globalThis[this.name].setItem(key, value);
      this.unsaved.delete(key);
      return true;
    } catch {
      this.unsaved.set(key, value);
      return false;
    }
  }

  removeItem(key: string): void {
    this.unsaved.delete(key);
    try {
      globalThis[this.name].removeItem(key);
    } catch {
      // Storage is blocked, so there is nothing to remove.
    }
  }
}

export const localData = new SafeStorage('localStorage');
export const sessionData = new SafeStorage('sessionStorage');
