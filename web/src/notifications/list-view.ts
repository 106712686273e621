import { toHttpUrl } from '../shared/push';
import { actionButton } from '../ui/actions';
import { byId, create, setText } from '../ui/dom';
import { fetchNotifications, type UserService, type Notice } from './api';
import type { NotificationTexts } from './texts';

/** Lists unread or all notifications, newest first. */
export class ListView {
  private onlyNew = true;
  private items: readonly Notice[] = [];
  private unread = 0;
  private cursor: string | null = null;
  private latestRequestId = 0;

  constructor(
    private readonly service: UserService,
    private readonly texts: NotificationTexts,
  ) {
    byId('show-new').addEventListener('click', () => this.choose(true));
    byId('show-all').addEventListener('click', () => this.choose(false));
    byId('more').addEventListener('click', () => void this.more());
  }

  /** Reloads the list, including the extra pages that the user has loaded. */
  refresh(): Promise<void> {
    const requestId = ++this.latestRequestId;
    return this.service.attempt(async () => {
      const wanted = this.items.length;
      let page = await fetchNotifications(this.service, this.onlyNew, null);
      let items = [...page.items];
      while (items.length < wanted && page.cursor) {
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
    const { texts, unread } = this;
    document.title = unread > 0 ? texts.text('title-unread', { count: unread }) : texts.text('title');
    setText(
      byId('list-title'),
      unread === 0 ? texts.text('list-title.none') : texts.plural('list-title', unread),
    );
    byId('show-new').setAttribute('aria-pressed', String(this.onlyNew));
    byId('show-all').setAttribute('aria-pressed', String(!this.onlyNew));
    byId('items').replaceChildren(...this.items.map((notice) => this.row(notice)));
    byId('none').hidden = this.items.length > 0;
    setText(byId('none'), texts.text(this.onlyNew ? 'none-new' : 'none-all'));
    byId('more').hidden = this.cursor === null;
  }

  private choose(onlyNew: boolean): void {
    this.onlyNew = onlyNew;
    this.items = [];
    void this.refresh();
  }

  private more(): Promise<void> {
    return this.service.attempt(async () => {
      const page = await fetchNotifications(this.service, this.onlyNew, this.cursor);
      const known = new Set(this.items.map((item) => item.id));
      this.items = [...this.items, ...page.items.filter((item) => !known.has(item.id))];
      this.cursor = page.cursor;
      this.show();
    });
  }

  private mark(notice: Notice, verb: 'ack' | 'forget'): Promise<void> {
    return this.service.attempt(async () => {
      await this.service.request('POST', `notifications/${encodeURIComponent(notice.id)}/${verb}`);
      await this.refresh();
    });
  }

  private row(notice: Notice): HTMLElement {
    const { texts } = this;
    const row = create('li', 'item', create('h3', '', notice.summary));
    row.dataset['new'] = String(!notice.acked);
    if (notice.locale) row.lang = notice.locale;
    const read = notice.acked ? ` · ${texts.text('acked')}` : '';
    row.append(create('p', 'meta', `${notice.origin} · ${texts.moment(notice.created)}${read}`));
    if (notice.body) row.append(create('p', '', notice.body));
    const buttons = create('div', 'buttons');
    const url = toHttpUrl(notice.url, location.origin);
    if (url) {
      const link = create('a', 'button button-quiet', texts.text('open'));
      link.href = url;
      // Opening a notification marks it as read.
      if (!notice.acked) link.addEventListener('click', () => void this.mark(notice, 'ack'));
      buttons.append(link);
    }
    for (const verb of notice.acked ? (['forget'] as const) : (['ack', 'forget'] as const)) {
      const about = `${texts.text(verb)}: ${notice.summary}`;
      buttons.append(actionButton(texts.text(verb), about, () => void this.mark(notice, verb)));
    }
    row.append(buttons);
    return row;
  }
}
