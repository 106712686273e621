import { request } from '../../../shared/network/http';

/** Requests a user token for the notifications of a personal printer. */
export const requestNotificationToken = (secret: string) =>
  request<{ token: string }>(`/api/print/printers/${secret}/tokens`, { method: 'POST' });

/** Stops sending a printer's PINs to this browser. A subscription for any other user stays. */
export async function stopPrinterNotifications(secret: string): Promise<void> {
  const worker = await navigator.serviceWorker?.getRegistration('/');
  if (!worker || !(await worker.pushManager?.getSubscription())) return;
  const result = await requestNotificationToken(secret);
  const { unsubscribe } = await import('../../../notifications/push/client');
  // Without a token, it is not known whose subscription it is. The PINs must stop in any case.
  await unsubscribe(result.kind === 'ok' ? { worker, token: result.value.token } : { worker });
}
