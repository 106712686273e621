import { saveSharedFiles, sharePath } from '../shared/shared-files';
import type { RoutedInstallEvent } from './push';

declare const self: ServiceWorkerGlobalScope;

// The print page's service worker. It only receives shared files and precaches nothing.
self.addEventListener('install', (event) => {
  // Let GET requests bypass the service worker, in browsers that support `addRoutes`.
  void (event as RoutedInstallEvent).addRoutes?.({ condition: { requestMethod: 'GET' }, source: 'network' });
  event.waitUntil(self.skipWaiting());
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method === 'POST' && new URL(request.url).pathname === sharePath)
    event.respondWith(handleShare(request));
});

async function handleShare(request: Request): Promise<Response> {
  const form = await request.formData();
  await saveSharedFiles(form.getAll('file').filter((part) => part instanceof File));
  return Response.redirect('/print', 303);
}
