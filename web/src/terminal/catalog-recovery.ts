import { sessionData } from '../ui/site-data';
import { IdleTimer } from './idle-timer';

const idleMs = 60_000;
const maxReloads = 3;
const reloadCountKey = 'actors.terminal.catalog-reloads';

/**
 * Reloads the idle terminal after a catalog failed to download. Browsers remember a failed dynamic import, so
 * only a reload can retry it.
 */
export class CatalogRecovery {
  private readonly idleTimer = new IdleTimer(idleMs, () => this.reloadIfIdle());
  private isReloadNeeded = false;

  /** @param canReload Returns whether the API is reachable and a reload would interrupt nothing. */
  constructor(private readonly canReload: () => boolean) {}

  /** Records the result of downloading the catalogs, and schedules a reload if any is missing. */
  start(missingLanguages: readonly string[]): void {
    this.isReloadNeeded = missingLanguages.length > 0;
    if (this.isReloadNeeded) this.idleTimer.restart();
    else sessionData.removeItem(reloadCountKey);
  }

  /** Postpones the reload, because the terminal is in use. */
  postpone(): void {
    if (this.isReloadNeeded) this.idleTimer.restart();
  }

  private reloadIfIdle(): void {
    if (!this.canReload()) return this.postpone();
    const count = Number(sessionData.getItem(reloadCountKey));
    if (count >= maxReloads) return;
    // If the count cannot be stored, a reload could repeat forever.
    const isCounted = sessionData.setItem(reloadCountKey, String(count + 1));
    if (isCounted) location.reload();
  }
}
