import languages from 'virtual:catalogs/home';
import { L } from '../i18n';
import { setUpLanguage } from '../i18n/page';
import { parseReaderPath } from '../shared/worker-bridge';
import { listReaders } from '../shared/database';
import { registerServiceWorker } from '../ui/service-worker';
import { byId, create, setText } from '../ui/dom';

async function showSavedReaders(): Promise<void> {
  const readers = await listReaders();
  const items = readers.map((reader) => {
    const link = create('a', '', create('strong', '', reader.name), create('span', '', reader.campaign.name));
    link.href = `/qrcode/${encodeURIComponent(reader.campaign.slug)}/open-reader/${reader.uuid}`;
    return create('li', '', link);
  });
  byId('known-list').replaceChildren(...items);
  byId('known').hidden = items.length === 0;
}

/** Returns the path of a pasted link. Returns null unless the link opens a reader on this site. */
function parsePastedReaderLink(pasted: string): string | null {
  try {
    const url = new URL(pasted.trim(), location.origin);
    return url.origin === location.origin && parseReaderPath(url.pathname) ? url.pathname : null;
  } catch {
    // The text is not a URL.
    return null;
  }
}

await setUpLanguage(languages, () => setText(byId('paste-error'), ''));
byId('paste').addEventListener('submit', (event) => {
  event.preventDefault();
  const path = parsePastedReaderLink(byId<HTMLInputElement>('address').value);
  if (path) location.assign(path);
  else setText(byId('paste-error'), L('This is not a scanner link for this site.'));
});
showSavedReaders().catch((error: unknown) => console.error(error));
registerServiceWorker({ onOfflineReady: () => {}, onUpdate: () => {} }).catch((error: unknown) =>
  console.error(error),
);
