import { formatDateTime, L, N, P } from '../i18n';
import { toHttpUrl } from '../shared/push';
import { createActionButton } from '../ui/actions';
import { byId, create, setText } from '../ui/dom';
import { fetchNotifications, type UserService, type NotificationItem } from './api';

/** Lists unread or all notifications, newest first. */
export class ListView {
  private onlyNew = true;
  private items: readonly NotificationItem[] = [];
  private unread = 0;
  private cursor: string | null = null;
  private latestRequestId = 0;

  constructor(private readonly service: UserService) {
    byId('show-new').addEventListener('click', () => this.setFilter(true));
    byId('show-all').addEventListener('click', () => this.setFilter(false));
    byId('more').addEventListener('click', () => void this.loadMore());
  }

  /** Reloads the list, including the extra pages that the user has loaded. */
  refresh(): Promise<void> {
    const requestId = ++this.latestRequestId;
    return this.service.runAndShowErrors(async () => {
      const shownCount = this.items.length;
      let page = await fetchNotifications(this.service, this.onlyNew, null);
      let items = [...page.items];
      while (items.length < shownCount && page.cursor) {
        page = await fetchNotifications(this.service, this.onlyNew, page.cursor);
        items = [...items, ...page.items];
      }
      // Discard a stale response if a newer refresh has started.
      if (requestId !== this.latestRequestId) return;
      this.items = items;
      this.unread = page.unread;
      this.cursor = page.cursor;
      byId('list').hidden = false;
      this.show();
    });
  }

  show(): void {
    const { unread } = this;
    const title = L('Notifications');
    document.title = unread > 0 ? `(${unread}) ${title}` : title;
    setText(
      byId('list-title'),
      unread === 0
        ? L('No new notifications')
        : N('{count} new notification', '{count} new notifications', unread),
    );
    byId('show-new').setAttribute('aria-pressed', String(this.onlyNew));
    byId('show-all').setAttribute('aria-pressed', String(!this.onlyNew));
    byId('items').replaceChildren(...this.items.map((notice) => this.createRow(notice)));
    byId('none').hidden = this.items.length > 0;
    setText(byId('none'), this.onlyNew ? L('You are all caught up.') : L('You have no notifications yet.'));
    byId('more').hidden = this.cursor === null;
  }

  private setFilter(onlyNew: boolean): void {
    this.onlyNew = onlyNew;
    this.items = [];
    void this.refresh();
  }

  private loadMore(): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      const page = await fetchNotifications(this.service, this.onlyNew, this.cursor);
      const known = new Set(this.items.map((item) => item.id));
      this.items = [...this.items, ...page.items.filter((item) => !known.has(item.id))];
      this.cursor = page.cursor;
      this.show();
    });
  }

  private markReadOrDelete(notice: NotificationItem, verb: 'ack' | 'forget'): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      await this.service.request('POST', `notifications/${encodeURIComponent(notice.id)}/${verb}`);
      await this.refresh();
    });
  }

  private createRow(notice: NotificationItem): HTMLElement {
    const row = create('li', 'item', create('h3', '', notice.summary));
    row.dataset['new'] = String(!notice.acked);
    if (notice.locale) row.lang = notice.locale;
    const details = [notice.origin, formatDateTime(notice.created)];
    if (notice.acked) details.push(P('notification', 'read'));
    row.append(create('p', 'meta', details.join(' · ')));
    if (notice.body) row.append(create('p', '', notice.body));
    const buttons = create('div', 'buttons');
    const url = toHttpUrl(notice.url, location.origin);
    if (url) {
      const link = create('a', 'button button-quiet', P('verb', 'Open'));
      link.href = url;
      // Opening a notification marks it as read.
      if (!notice.acked) link.addEventListener('click', () => void this.markReadOrDelete(notice, 'ack'));
      buttons.append(link);
    }
    for (const verb of notice.acked ? (['forget'] as const) : (['ack', 'forget'] as const)) {
      const text = verb === 'ack' ? L('Mark as read') : L('Delete');
      const ariaLabel = `${text}: ${notice.summary}`;
      buttons.append(createActionButton(text, ariaLabel, () => void this.markReadOrDelete(notice, verb)));
    }
    row.append(buttons);
    return row;
  }
}
