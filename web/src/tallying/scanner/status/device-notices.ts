import { L } from '../../../shared/i18n';
import type { FullSession } from '../../api/walk-in-requests';
import { isClockDoubt } from '../session/device-clock';
import { describeClockDoubt, describeFullStorage, describeLimitsOfFullStorage } from '../result/fault-texts';
import { notices, showDismissibleNotice } from '../ui/notices';
import type { ReaderSession } from '../session/reader-session';
import { describeFullSession } from '../result/refusal-texts';

/** A device clock that is off by more than this is reported, even though the scanner corrects for it. */
const maxSilentOffsetSeconds = 600;

/** Reports a full storage, a wrong clock and an overbooked session. */
export class DeviceNotices {
  private clockText = '';
  private hasReportedOffset = false;
  private fullSession: FullSession | null = null;

  constructor(private readonly session: ReaderSession) {}

  render(): void {
    notices.toggle('storage', this.session.isStorageFull, {
      text: () => `${describeFullStorage()} ${describeLimitsOfFullStorage()}`,
    });
    this.renderClockDoubt();
    this.renderOffset();
    this.renderFullSession();
  }

  /** Each walk-in brings new figures, and so shows a dismissed notice again. */
  private renderFullSession(): void {
    const { fullSession } = this.session.walkIns;
    if (fullSession === this.fullSession) return;
    this.fullSession = fullSession;
    if (fullSession) showDismissibleNotice('places', () => describeFullSession(fullSession));
    else notices.hide('places');
  }

  private renderClockDoubt(): void {
    const { session } = this;
    const { clockState } = session;
    const text = isClockDoubt(clockState) ? describeClockDoubt(clockState, session.now) : '';
    if (text === this.clockText) return;
    this.clockText = text;
    if (text === '') return notices.hide('clock');
    const confirm = [() => L('The date is right'), () => session.confirmClock()] as const;
    notices.show('clock', { text: () => text, actions: clockState === 'ahead' ? [confirm] : [] });
  }

  /** The offset matters only offline, where the next change of the clock may go unnoticed. */
  private renderOffset(): void {
    const { reader, connectivity } = this.session;
    const isOff = Math.abs(reader.clockOffset) > maxSilentOffsetSeconds && this.clockText === '';
    if (!isOff) {
      this.hasReportedOffset = false;
      notices.hide('clock-offset');
    } else if (!this.hasReportedOffset && connectivity.status === 'offline') {
      this.hasReportedOffset = true;
      showDismissibleNotice('clock-offset', () =>
        L('This device’s clock is wrong. The scanner allows for that, but correct it when you can.'),
      );
    }
  }
}
