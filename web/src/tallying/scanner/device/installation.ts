import { L } from '../../../shared/i18n';
import { listReaders, openDatabase } from '../../storage/database';
import { countPending } from '../../sync/outbox';
import { countOpenQuestions } from '../../scans/questions';
import { countPendingWalkIns } from '../../scans/walk-ins';
import {
  offerInstallWhenAvailable,
  offerIosInstallInstructions,
} from '../../../shared/browser/install-offer';
import { notices, type Notice } from '../ui/notices';

const storageKey = 'actors.install-later';

/**
 * Offers to install the scanner, but only before the first scan and while this browser holds nothing unsent.
 * On iOS, the installed app has its own empty storage, so unsent scans would stay behind in the browser.
 */
export class InstallationOffer {
  private notice: Notice | null = null;
  private hasScanned = false;

  constructor(
    private readonly target: Pick<typeof notices, 'show' | 'hide'> = notices,
    private readonly holdsUnsentData: () => Promise<boolean> = hasUnsentData,
  ) {}

  /** Starts listening. Call it early, because browsers announce only once that they can install the page. */
  listen(): void {
    const hide = () => this.setNotice(null);
    offerInstallWhenAvailable(storageKey, {
      show: (install, later) =>
        this.setNotice({
          text: () => L('Add the scanner to your home screen to open it in one tap, even offline.'),
          actions: [
            [() => L('Install'), install],
            [() => L('Not now'), later],
          ],
        }),
      hide,
    });
    offerIosInstallInstructions(storageKey, {
      show: (later) =>
        this.setNotice({
          text: () => L('To install the scanner before you start, tap Share, then “Add to Home Screen”.'),
          actions: [[() => L('Not now'), later]],
        }),
      hide,
    });
  }

  /** Withdraws the offer until the page is opened again. */
  handleScan(): void {
    this.hasScanned = true;
    this.target.hide('install');
  }

  /** Shows or hides the offer. Call it whenever the stored scans may have changed. */
  async refresh(): Promise<void> {
    if (this.hasScanned || !this.notice) return;
    const isSafe = !(await this.holdsUnsentData().catch(() => true));
    if (isSafe && this.notice && !this.hasScanned) this.target.show('install', this.notice);
    else this.target.hide('install');
  }

  private setNotice(notice: Notice | null): void {
    this.notice = notice;
    if (notice) void this.refresh();
    else this.target.hide('install');
  }
}

/** Returns whether any reader in this browser, not only this page's, has something to upload. */
async function hasUnsentData(): Promise<boolean> {
  const db = await openDatabase();
  for (const { uuid } of await listReaders()) {
    for (const count of [countPending, countOpenQuestions, countPendingWalkIns]) {
      if ((await count(db, uuid)) > 0) return true;
    }
  }
  return false;
}

export const installationOffer = new InstallationOffer();
