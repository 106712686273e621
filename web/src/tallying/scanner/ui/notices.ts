import { L } from '../../../shared/i18n';
import { button, byId, create } from '../../../shared/ui/dom';
import { describeStorageError } from '../result/fault-texts';

/** The severity of each notice. If there is not room for all, those higher in this list are shown. */
const noticeLevels = {
  database: 'error',
  'undo-limit': 'error',
  storage: 'error',
  clock: 'error',
  refused: 'error',
  full: 'error',
  'badge-failed': 'error',
  zone: 'warning',
  'walk-in': 'warning',
  places: 'warning',
  'badge-sent': 'info',
  undone: 'info',
  evicted: 'error',
  'earlier-link': 'warning',
  conflict: 'warning',
  incomplete: 'warning',
  doors: 'warning',
  eviction: 'warning',
  memory: 'warning',
  'clock-offset': 'warning',
  update: 'info',
  early: 'warning',
  install: 'info',
} as const;

export type NoticeId = keyof typeof noticeLevels;

/**
 * A message shown above the camera view. Its texts are functions, so that they can be translated again when
 * the language changes.
 */
export interface Notice {
  readonly text: () => string;
  readonly actions?: readonly NoticeAction[];
}

type NoticeAction = readonly [label: () => string, run: () => void];

/**
 * Shows notices above the camera view. To leave room for the camera, it shows at most two at a time, and
 * never two `info` notices.
 */
class Notices {
  private readonly activeNotices = new Map<NoticeId, Notice>();

  show(id: NoticeId, notice: Notice): void {
    this.activeNotices.set(id, notice);
    this.render();
  }

  hide(id: NoticeId): void {
    if (this.activeNotices.delete(id)) this.render();
  }

  /** Shows or hides a notice whose content does not change. It is cheap enough to call on every render. */
  toggle(id: NoticeId, isShown: boolean, notice: Notice): void {
    if (!isShown) this.hide(id);
    else if (!this.activeNotices.has(id)) this.show(id, notice);
  }

  render(): void {
    const all = (Object.keys(noticeLevels) as NoticeId[]).filter((id) => this.activeNotices.has(id));
    const firstInfoId = all.find((id) => noticeLevels[id] === 'info');
    const visible = all.filter((id) => id === firstInfoId || noticeLevels[id] !== 'info').slice(0, 2);
    byId('notices').replaceChildren(
      ...visible.map((id) => this.createNoticeElement(id, this.activeNotices.get(id)!)),
    );
  }

  private createNoticeElement(id: NoticeId, { text, actions = [] }: Notice): HTMLElement {
    const buttons = actions.map(([label, run]) => button('notice-action', label(), run));
    const element = create('div', 'notice', create('p', 'notice-text', text()), ...buttons);
    element.dataset.level = noticeLevels[id];
    element.dataset.notice = id;
    return element;
  }
}

export const notices = new Notices();

/** Shows a notice with a button that hides it. */
export function showDismissibleNotice(id: NoticeId, text: () => string): void {
  notices.show(id, { text, actions: [[() => L('Got it'), () => notices.hide(id)]] });
}

export function showDatabaseErrorNotice(): void {
  notices.show('database', { text: describeStorageError });
}
