import { sessionData } from '../../shared/browser/site-data';
import { IdleTimer } from './views/idle-timer';

const idleMs = 60_000;
const maxReloads = 3;
const reloadCountKey = 'actors.terminal.catalog-reloads';

/**
 * If a language's catalog failed to download, reloads the page once the terminal is idle. A reload is the
 * only way to retry, because browsers remember a failed `import()`.
 */
export class CatalogRecovery {
  private readonly idleTimer = new IdleTimer(idleMs, () => this.reloadIfIdle());
  private isReloadNeeded = false;

  /** @param canReload Returns true if the API is reachable and the terminal is idle. */
  constructor(private readonly canReload: () => boolean) {}

  /** Schedules a reload if any language failed to download. Otherwise resets the count of reloads. */
  start(missingLanguages: readonly string[]): void {
    this.isReloadNeeded = missingLanguages.length > 0;
    if (this.isReloadNeeded) this.idleTimer.restart();
    else sessionData.removeItem(reloadCountKey);
  }

  /** Call this when the terminal is used. It restarts the wait before the reload. */
  postpone(): void {
    if (this.isReloadNeeded) this.idleTimer.restart();
  }

  private reloadIfIdle(): void {
    if (!this.canReload()) return this.postpone();
    const count = Number(sessionData.getItem(reloadCountKey));
    if (count >= maxReloads) return;
    // Reload only if the count was stored. Without the count, the page could reload forever.
    const isCounted = sessionData.setItem(reloadCountKey, String(count + 1));
    if (isCounted) location.reload();
  }
}
