/** A notification, as returned by the API. */
export interface NotificationItem {
  readonly id: string;
  /** The name of the sender. */
  readonly origin: string;
  readonly summary: string;
  readonly body: string;
  readonly url: string | null;
  readonly locale: string | null;
  readonly created: string;
  /** Whether the user has read the notification. */
  readonly acked: boolean;
}

export interface NotificationPage {
  readonly items: readonly NotificationItem[];
  readonly unread: number;
  readonly cursor: string | null;
}

export interface Device {
  readonly id: string;
  readonly name: string | null;
  readonly label: string;
  readonly lastSuccess: string | null;
  /** How many deliveries the push service has rejected. It is 0 if the latest delivery succeeded. */
  readonly strikes: number;
  readonly lastStatus: number | null;
  /** False if the user has paused notifications for this device. */
  readonly on: boolean;
}

export interface Preferences {
  readonly mutedOrigins: readonly string[];
  readonly quiet: { readonly from: string; readonly to: string; readonly timeZone: string } | null;
}

/** The progress of one notification on its way to one device. */
export interface Delivery {
  readonly deviceId: string;
  readonly state: 'pending' | 'retrying' | 'sent' | 'failed' | 'expired' | 'gone' | 'read';
  readonly lastStatus: number | null;
  readonly shown: string | null;
}

/** The views call the API through this interface. Requests carry the current user's token. */
export interface NotificationClient {
  /** Sends a request to a path under /push/. Throws if it fails. */
  request<T>(method: string, path: string, body?: unknown): Promise<T>;
  /** Runs an action and displays any request error. */
  runAndShowErrors(action: () => Promise<void>): Promise<void>;
}

/**
 * Fetches a page of notifications.
 * @param cursor The cursor from the previous page, or null for the first page.
 */
export function fetchNotifications(
  service: NotificationClient,
  onlyNew: boolean,
  cursor: string | null,
): Promise<NotificationPage> {
  const query = new URLSearchParams({ new: String(onlyNew), limit: '20', ...(cursor ? { cursor } : {}) });
  return service.request('GET', `notifications?${query.toString()}`);
}
