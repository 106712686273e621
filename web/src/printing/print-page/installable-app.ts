import { offerInstallWhenAvailable } from '../../shared/browser/install-offer';
import { getLanguage } from '../../shared/i18n';
import { byId, create } from '../../shared/ui/dom';

/** Makes the page installable and registers the service worker that receives shared files. */
export async function setUpInstallableApp(): Promise<void> {
  offerInstallWhenAvailable('actors.print.install-later', {
    show(install, later) {
      byId('install-now').onclick = install;
      byId('install-later').onclick = later;
      byId('install').hidden = false;
    },
    hide: () => (byId('install').hidden = true),
  });
  // Use a separate service worker. The main one (/sw.js) would download all of the reader page's files.
  await navigator.serviceWorker?.register('/print-worker.js', { scope: '/print' });
}

/** Sets the manifest, so that the app is installed under its localised name. */
export function localiseApp(): void {
  const link = document.querySelector<HTMLLinkElement>('link[rel=manifest]') ?? create('link', '');
  link.rel = 'manifest';
  link.href = `/print.${getLanguage()}.webmanifest`;
  document.head.append(link);
}
