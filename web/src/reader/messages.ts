import { translatePage, Translator, type Language, type MessageKey } from '../i18n';
import { byId, create, setText } from '../ui/dom';
import { offerInstallWhenAvailable } from '../ui/installable';

/** The translator for the current language. */
export let translator = new Translator('fr');

export function setLanguage(language: Language): void {
  translator = new Translator(language);
  translatePage(translator);
  byId('language').lang = byId('opening-language').lang = language === 'fr' ? 'en' : 'fr';
}

/** The severity of each notice. The notices are listed in order of display priority. */
const noticeLevels = {
  database: 'error',
  refused: 'error',
  full: 'error',
  undone: 'info',
  evicted: 'error',
  conflict: 'warning',
  eviction: 'warning',
  memory: 'warning',
  update: 'info',
  install: 'info',
  'offline-ready': 'info',
} as const;

export type NoticeId = keyof typeof noticeLevels;

export interface Notice {
  /** Overrides the notice's default text. */
  readonly text?: MessageKey;
  readonly values?: Readonly<Record<string, string>>;
  readonly actions?: readonly (readonly [label: MessageKey, run: () => void])[];
}

/**
 * Shows notices above the camera view. To leave room for the camera, shows at most two notices, and never two
 * of the `info` level.
 */
class Notices {
  private readonly shown = new Map<NoticeId, Notice>();

  show(id: NoticeId, notice: Notice = {}): void {
    this.shown.set(id, notice);
    this.render();
  }

  hide(id: NoticeId): void {
    if (this.shown.delete(id)) this.render();
  }

  render(): void {
    const all = (Object.keys(noticeLevels) as NoticeId[]).filter((id) => this.shown.has(id));
    const firstInfoId = all.find((id) => noticeLevels[id] === 'info');
    const visible = all.filter((id) => id === firstInfoId || noticeLevels[id] !== 'info').slice(0, 2);
    byId('notices').replaceChildren(
      ...visible.map((id) => this.createNoticeElement(id, this.shown.get(id)!)),
    );
  }

  private createNoticeElement(
    id: NoticeId,
    { text = `notice.${id}`, values, actions = [] }: Notice,
  ): HTMLElement {
    const buttons = actions.map(([label, run]) => {
      const button = create('button', 'notice-action', translator.text(label));
      button.type = 'button';
      button.addEventListener('click', run);
      return button;
    });
    const element = create(
      'div',
      'notice',
      create('p', 'notice-text', translator.text(text, values)),
      ...buttons,
    );
    element.dataset.level = noticeLevels[id];
    element.dataset.notice = id;
    return element;
  }
}

export const notices = new Notices();

/** Shows an installation notice if the browser supports installation. */
export function offerInstallation(target: Pick<Notices, 'show' | 'hide'> = notices): void {
  offerInstallWhenAvailable('actors.install-later', {
    show(install, later) {
      const actions = [['notice.install-action', install] as const, ['notice.later', later] as const];
      target.show('install', { actions });
    },
    hide: () => target.hide('install'),
  });
}

type StartScreenKind =
  'unknown' | 'expired' | 'early' | 'refused' | 'offline' | 'storage' | 'insecure' | 'loading';

/** The loading or error screen that is shown instead of the reader. */
export class StartScreen {
  private lastShowArguments: Parameters<StartScreen['show']> = ['loading'];

  constructor() {
    byId('opening-retry').addEventListener('click', () => location.reload());
  }

  show(kind: StartScreenKind, values: Readonly<Record<string, string>> = {}, pending = 0): void {
    this.lastShowArguments = [kind, values, pending];
    const canRetry = kind !== 'loading' && kind !== 'insecure';
    byId('app').hidden = true;
    byId('opening').hidden = false;
    if (kind !== 'loading') byId('opening').dataset.fatal = kind;
    setText(byId('opening-title'), canRetry ? translator.text(`fatal.${kind}.title`) : '');
    setText(byId('opening-text'), translator.text(kind === 'loading' ? kind : `fatal.${kind}`, values));
    setText(byId('opening-pending'), pending > 0 ? translator.plural('fatal.pending', pending) : '');
    byId('opening-retry').hidden = !canRetry;
  }

  /** Renders the screen again in the current language. */
  render(): void {
    if (!byId('opening').hidden) this.show(...this.lastShowArguments);
  }

  hide(): void {
    byId('opening').hidden = true;
    byId('app').hidden = false;
  }
}
