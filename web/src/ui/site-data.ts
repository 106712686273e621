/**
 * Web storage that never throws. Where a browser blocks site data, even reading `localStorage` is a
 * SecurityError; what cannot be stored is remembered until the page is closed.
 */
class SiteData {
  private readonly unsaved = new Map<string, string>();

  constructor(private readonly name: 'localStorage' | 'sessionStorage') {}

  getItem(key: string): string | null {
    try {
      return this.unsaved.get(key) ?? globalThis[this.name].getItem(key);
    } catch {
      return null;
    }
  }

  /** False if it will not outlive the page: storage is blocked or full. */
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
      // blocked: nothing was stored
    }
  }
}

export const localData = new SiteData('localStorage');
export const sessionData = new SiteData('sessionStorage');
