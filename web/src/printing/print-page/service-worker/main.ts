import { saveShareTargetFiles, shareTargetPath } from '../storage/share-target';
import type { RoutedInstallEvent } from '../../../notifications/service-worker/push';

declare const self: ServiceWorkerGlobalScope;

// The print page's service worker. Its only job is to receive the files that other apps share with the page.
self.addEventListener('install', (event) => {
  // Let GET requests bypass the service worker, in browsers that support `addRoutes`.
  void (event as RoutedInstallEvent).addRoutes?.({ condition: { requestMethod: 'GET' }, source: 'network' });
  event.waitUntil(self.skipWaiting());
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method === 'POST' && new URL(request.url).pathname === shareTargetPath)
    event.respondWith(handleShare(request));
});

async function handleShare(request: Request): Promise<Response> {
  const form = await request.formData();
  await saveShareTargetFiles(form.getAll('file').filter((part) => part instanceof File));
  return Response.redirect('/print', 303);
}
