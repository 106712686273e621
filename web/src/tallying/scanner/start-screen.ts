import { L, N } from '../../shared/i18n';
import { byId, setText } from '../../shared/ui/dom';
import type { ClockDoubt } from './session/device-clock';
import { describeApiError } from './ui/error-messages';
import {
  describeClockDoubt,
  describeFullStorage,
  describeRelianceOnClock,
  describeSilence,
} from './result/fault-texts';
import { formatEnd, formatTime } from './ui/time-format';

type StartScreenState =
  | { readonly kind: 'loading' | 'insecure' | 'unknown' | 'offline' | 'silent' | 'storage' | 'storage-full' }
  /** A newer page has upgraded the database. */
  | { readonly kind: 'outdated' }
  /**
   * `time` is when the reader expired or becomes valid. `deviceTime` is set if only the device clock says so.
   * `canUpload` is set if the link has ended by itself, so that the API still takes its earlier scans.
   */
  | {
      readonly kind: 'expired' | 'early';
      readonly time: number;
      readonly deviceTime: number | null;
      readonly canUpload: boolean;
    }
  /** The reader is not valid at `time`, which comes from a doubtful clock. */
  | { readonly kind: 'clock'; readonly doubt: ClockDoubt; readonly time: number }
  /** `code` is the API's error code. */
  | { readonly kind: 'refused'; readonly code: string };

/** The loading or error screen that is shown instead of the reader. */
export class StartScreen {
  private state: StartScreenState = { kind: 'loading' };
  private unsentCount = 0;

  constructor() {
    byId('opening-retry').addEventListener('click', () => location.reload());
  }

  show(state: StartScreenState, unsentCount = 0): void {
    this.state = state;
    this.unsentCount = unsentCount;
    byId('app').hidden = true;
    byId('opening').hidden = false;
    if (state.kind !== 'loading') byId('opening').dataset.fatal = state.kind;
    byId('opening-retry').hidden = state.kind === 'loading' || state.kind === 'insecure';
    moveLanguageSwitch(byId('opening'));
    this.render();
  }

  /** Renders the texts in the current language. */
  render(): void {
    const { title = '', text } = describeState(this.state, this.unsentCount > 0);
    setText(byId('opening-title'), title);
    const deviceTime = 'deviceTime' in this.state ? this.state.deviceTime : null;
    setText(
      byId('opening-text'),
      deviceTime === null ? text : `${text}\n${describeRelianceOnClock(deviceTime)}`,
    );
    const unsent = N(
      '{count} unsynced scan is saved on this device.',
      '{count} unsynced scans are saved on this device.',
      this.unsentCount,
    );
    setText(byId('opening-pending'), this.unsentCount > 0 ? unsent : '');
  }

  hide(): void {
    byId('opening').hidden = true;
    byId('app').hidden = false;
    moveLanguageSwitch(byId('details-language'));
  }
}

/** Moves the page's only language switch to the visible screen. */
function moveLanguageSwitch(parent: HTMLElement): void {
  const languageSwitch = byId('language');
  // Move it only if needed. `append` closes its drop-down list and removes the focus.
  if (languageSwitch.parentElement !== parent) parent.append(languageSwitch);
}

function explainRejection(code: string, hasUnsentScans: boolean): string {
  const cause = describeApiError(code);
  if (code !== 'reader_expired') return cause;
  const remedy = hasUnsentScans
    ? L('Ask the organiser to reopen this scanner. A new link cannot send its scans.')
    : L('Ask the organiser for a new link.');
  return `${cause} ${remedy}`;
}

function explainExpiry(time: string, hasUnsentScans: boolean, canUpload: boolean): string {
  if (!hasUnsentScans) return L('Expired: {time}. Ask the organiser for a new link.', { time });
  return canUpload
    ? L('Expired: {time}. Go online and keep this page open, so that its scans can sync.', { time })
    : L('Expired: {time}. Ask the organiser to reopen this scanner. A new link cannot send its scans.', {
        time,
      });
}

function describeState(
  state: StartScreenState,
  hasUnsentScans: boolean,
): { readonly title?: string; readonly text: string } {
  switch (state.kind) {
    case 'loading':
      return { text: L('Opening the scanner…') };
    case 'insecure':
      return {
        text: L('The scanner needs a secure link. Ask the organiser for one that starts with https://.'),
      };
    case 'unknown':
      return {
        title: L('Scanner not found'),
        text: L('This link is wrong or no longer works. Ask the organiser for a new one.'),
      };
    case 'expired':
      return {
        title: L('Scanner link expired'),
        text: explainExpiry(formatEnd(state.time), hasUnsentScans, state.canUpload),
      };
    case 'early':
      return {
        title: L('Scanner not active yet'),
        text: L('Scanning starts: {time}', { time: formatTime(state.time) }),
      };
    case 'refused':
      return { title: L('Scanner unavailable'), text: explainRejection(state.code, hasUnsentScans) };
    case 'offline':
      return {
        title: L('No internet connection'),
        text: L('The scanner needs internet the first time. It will open as soon as you are back online.'),
      };
    case 'silent':
      return { title: L('No response'), text: describeSilence() };
    case 'clock':
      return { title: L('Check the clock'), text: describeClockDoubt(state.doubt, state.time) };
    case 'outdated':
      return {
        title: L('Scanner needs an update'),
        text: L(
          'A newer version of the scanner has run on this device. Your scans are kept. Go online and try again.',
        ),
      };
    case 'storage-full':
      return { title: L('Storage full'), text: describeFullStorage() };
    case 'storage':
      return {
        title: L('Storage unavailable'),
        text: L('This browser cannot save scans. Turn off private browsing or use another browser.'),
      };
  }
}
