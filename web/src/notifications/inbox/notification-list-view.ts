import { formatDateTime, joinFacts, L, N, P } from '../../shared/i18n';
import { toHttpUrl } from '../push/push';
import { createActionButton } from './action-button';
import { byId, create, setPageTitle, setText } from '../../shared/ui/dom';
import { fetchNotifications, type NotificationClient, type NotificationItem } from './api';

/**
 * Lists the user's notifications, newest first. A filter shows either all of them or only the unread ones.
 */
export class NotificationListView {
  private showsUnreadOnly = true;
  private items: readonly NotificationItem[] = [];
  /** False until the API has answered for the selected filter. Until then, an empty list proves nothing. */
  private isLoaded = false;
  private unreadCount = 0;
  private cursor: string | null = null;
  private latestRequestId = 0;

  constructor(private readonly service: NotificationClient) {
    byId('show-new').addEventListener('click', () => this.setFilter(true));
    byId('show-all').addEventListener('click', () => this.setFilter(false));
    byId('more').addEventListener('click', () => void this.loadMore());
  }

  /** Reloads the list, including the extra pages that the user has loaded. */
  refresh(): Promise<void> {
    const requestId = ++this.latestRequestId;
    return this.service.runAndShowErrors(async () => {
      const shownCount = this.items.length;
      let page = await fetchNotifications(this.service, this.showsUnreadOnly, null);
      let items = [...page.items];
      while (items.length < shownCount && page.cursor) {
        page = await fetchNotifications(this.service, this.showsUnreadOnly, page.cursor);
        items = [...items, ...page.items];
      }
      // Discard a stale response if a newer refresh has started.
      if (requestId !== this.latestRequestId) return;
      // Rebuilding the rows would take the focus away at every poll.
      const isSame =
        this.isLoaded &&
        JSON.stringify([items, page.unread, page.cursor]) ===
          JSON.stringify([this.items, this.unreadCount, this.cursor]);
      if (isSame) return;
      this.isLoaded = true;
      this.items = items;
      this.unreadCount = page.unread;
      this.cursor = page.cursor;
      byId('list').hidden = false;
      this.show();
    });
  }

  show(): void {
    const { unreadCount } = this;
    const title = L('Notifications');
    setPageTitle(unreadCount > 0 ? `(${unreadCount}) ${title}` : title);
    setText(
      byId('list-title'),
      unreadCount === 0
        ? L('No new notifications')
        : N('{count} new notification', '{count} new notifications', unreadCount),
    );
    byId('show-new').setAttribute('aria-pressed', String(this.showsUnreadOnly));
    byId('show-all').setAttribute('aria-pressed', String(!this.showsUnreadOnly));
    byId('items').replaceChildren(...this.items.map((notification) => this.createRow(notification)));
    byId('none').hidden = this.items.length > 0 || !this.isLoaded;
    setText(
      byId('none'),
      this.showsUnreadOnly ? L('You are all caught up.') : L('You have no notifications yet.'),
    );
    byId('more').hidden = this.cursor === null;
  }

  private setFilter(onlyNew: boolean): void {
    this.showsUnreadOnly = onlyNew;
    this.isLoaded = false;
    this.items = [];
    this.cursor = null;
    this.show();
    void this.refresh();
  }

  private loadMore(): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      const page = await fetchNotifications(this.service, this.showsUnreadOnly, this.cursor);
      const known = new Set(this.items.map((item) => item.id));
      this.items = [...this.items, ...page.items.filter((item) => !known.has(item.id))];
      this.cursor = page.cursor;
      this.show();
    });
  }

  private markReadOrDelete(notification: NotificationItem, verb: 'ack' | 'forget'): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      await this.service.request('POST', `notifications/${encodeURIComponent(notification.id)}/${verb}`);
      await this.refresh();
    });
  }

  private createRow(notification: NotificationItem): HTMLElement {
    const row = create('li', 'item', create('h3', '', create('bdi', '', notification.summary)));
    row.dataset['new'] = String(!notification.acked);
    if (notification.locale) row.lang = notification.locale;
    const details = [notification.origin, formatDateTime(notification.created)];
    if (notification.acked) details.push(P('notification', 'read'));
    row.append(create('p', 'meta', joinFacts(...details)));
    if (notification.body) row.append(create('p', '', create('bdi', '', notification.body)));
    const buttons = create('div', 'buttons');
    const url = toHttpUrl(notification.url, location.origin);
    if (url) {
      const link = create('a', 'button button-quiet', P('verb', 'Open'));
      link.href = url;
      // Opening a notification marks it as read.
      if (!notification.acked)
        link.addEventListener('click', () => void this.markReadOrDelete(notification, 'ack'));
      buttons.append(link);
    }
    for (const verb of notification.acked ? (['forget'] as const) : (['ack', 'forget'] as const)) {
      const text = verb === 'ack' ? L('Mark as read') : L('Delete');
      const ariaLabel = `${text}: ${notification.summary}`;
      buttons.append(
        createActionButton(text, ariaLabel, () => void this.markReadOrDelete(notification, verb)),
      );
    }
    row.append(buttons);
    return row;
  }
}
