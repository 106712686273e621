import { isIos, isIosHomeScreenApp } from './platform';
import { localData } from './site-data';

interface InstallPromptEvent extends Event {
  prompt(): Promise<{ readonly outcome: 'accepted' | 'dismissed' }>;
}

/** The banner that offers to install the page as an app. */
export interface InstallBanner {
  show(install: () => void, later: () => void): void;
  hide(): void;
}

const hideOfferForMs = 7 * 86_400_000;

const isPostponed = (storageKey: string): boolean =>
  Date.now() - Number(localData.getItem(storageKey) ?? 0) < hideOfferForMs;

function postpone(storageKey: string, offer: Pick<InstallBanner, 'hide'>): void {
  offer.hide();
  localData.setItem(storageKey, String(Date.now()));
}

/** Offers instructions on iPhones and iPads, where a page cannot start its own installation. */
export function offerIosInstallInstructions(
  storageKey: string,
  offer: { show(later: () => void): void; hide(): void },
): void {
  if (!isIos() || isIosHomeScreenApp() || isPostponed(storageKey)) return;
  offer.show(() => postpone(storageKey, offer));
}

/**
 * Offers to install the page as an app, if the browser supports it. Choosing "later" hides the offer for a
 * week.
 */
export function offerInstallWhenAvailable(storageKey: string, offer: InstallBanner): void {
  self.addEventListener('beforeinstallprompt', (event) => {
    event.preventDefault();
    if (isPostponed(storageKey)) return;
    const later = () => postpone(storageKey, offer);
    const install = async () => {
      offer.hide();
      // The browser's prompt cannot be shown twice. If the user dismisses it, act as if they chose "later".
      if ((await (event as InstallPromptEvent).prompt()).outcome === 'dismissed') later();
    };
    offer.show(() => void install(), later);
  });
  self.addEventListener('appinstalled', () => offer.hide());
}
