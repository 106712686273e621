import { localData } from './site-data';

interface InstallPrompt extends Event {
  prompt(): Promise<{ readonly outcome: 'accepted' | 'dismissed' }>;
}

/** Where a page offers to be installed. */
export interface InstallOffer {
  show(install: () => void, later: () => void): void;
  hide(): void;
}

const laterMs = 7 * 86_400_000;

/** Offers installation where the browser allows it, and takes "later" for a week. */
export function whenInstallable(storageKey: string, offer: InstallOffer): void {
  self.addEventListener('beforeinstallprompt', (event) => {
    event.preventDefault();
    if (Date.now() - Number(localData.getItem(storageKey) ?? 0) < laterMs) return;
    const later = () => {
      offer.hide();
      localData.setItem(storageKey, String(Date.now()));
    };
    const install = async () => {
      offer.hide();
      // a prompt can be shown once: whoever says no to the browser has said "later" to us
      if ((await (event as InstallPrompt).prompt()).outcome === 'dismissed') later();
    };
    offer.show(() => void install(), later);
  });
  self.addEventListener('appinstalled', () => offer.hide());
}
