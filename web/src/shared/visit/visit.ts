import { getIdleMs, maxIdleMs, watchIdleness } from './idle-watch';
import { localData, sessionData } from '../browser/site-data';
import {
  clearDeviceValues,
  clearTabValues,
  hasTabValues,
  isOwnDevice,
  lockVisitorStorage,
} from './visitor-storage';

/** What a visit needs from its page. */
export interface VisitedPage {
  /** Whether the page shows or holds anything of a visitor. */
  hasVisitor(): boolean;
  /** Whether the visitor is waiting for work that the end of the visit would break off. */
  isBusy?(): boolean;
  /** Called at every check, because another tab or the time may have changed what the page must say. */
  onCheck(): void;
}

/** Shared by the pages that one tab opens in turn. */
interface StoredVisit {
  readonly id: number;
  readonly activeAt: number;
  /** The device's latest clearing when the visit began. */
  readonly clearing: string | null;
  /** Whether the visit began because the previous one ended by itself, and its values were removed. */
  readonly followsExpiry: boolean;
  /** When the page went away for no known navigation. */
  readonly closedAt?: number;
}

const visitKey = 'actors.visit';
const clearingKey = 'actors.visit.clearing';
const warningMs = 60_000;
const activityPrecisionMs = 1_000;
/** A reload starts before the old page goes away. A tab that is reopened starts later than this after it. */
const maxReloadGapMs = 500;

/**
 * One person's use of a tab. It ends when the tab closes or is not used for a few minutes, unless the device is the
 * visitor's own, and when any tab clears the visitor's details. The page then reloads, which also ends its requests
 * and connections. Create it before the page reads anything of its visitor.
 */
export class Visit {
  /** Whether the page is about to reload. */
  hasEnded = false;
  private id: number;
  private isNavigating = false;

  constructor(private readonly page: VisitedPage) {
    const stored = loadVisit();
    const { closedAt, ...visit } = stored ?? beginVisit(false);
    // Browsers restore the storage of a closed tab when it is reopened.
    const startedAt = Date.now() - performance.now();
    const wasClosed = closedAt !== undefined && startedAt > closedAt + maxReloadGapMs && !isOwnDevice();
    if (wasClosed || isOver(visit)) {
      this.id = beginNextVisit(visit).id;
    } else {
      this.id = visit.id;
      saveVisit({ ...visit, activeAt: Date.now() });
    }
    watchIdleness(
      () => this.check(),
      (event) => (this.hasEnded ? event.stopImmediatePropagation() : this.prolong()),
    );
    addEventListener('pageswap', () => (this.isNavigating = true));
    addEventListener('pageshow', () => (this.isNavigating = false));
    addEventListener('pagehide', (event) => {
      const current = loadVisit();
      if (current && !event.persisted && !this.isNavigating) saveVisit({ ...current, closedAt: Date.now() });
    });
  }

  get isEndingSoon(): boolean {
    const visit = loadVisit();
    return visit !== null && !isOwnDevice() && getIdleMs(visit.activeAt) >= maxIdleMs - warningMs;
  }

  get followsExpiry(): boolean {
    return loadVisit()?.followsExpiry ?? false;
  }

  /** Forgets the visitor in all tabs, and that the device is theirs. */
  clearEverywhere(): void {
    clearDeviceValues();
    localData.setItem(clearingKey, String(Math.random()));
    beginVisit(false);
    this.reload();
  }

  private check(): void {
    if (this.hasEnded) return;
    let visit = loadVisit() ?? beginVisit(false);
    if (isOver(visit)) visit = beginNextVisit(visit);
    // The IDs also differ if the visit has ended on another page, and Back has restored this one.
    if (visit.id !== this.id && this.page.hasVisitor()) return this.reload();
    this.id = visit.id;
    if (this.page.isBusy?.()) this.prolong();
    this.page.onCheck();
  }

  private prolong(): void {
    const visit = loadVisit();
    if (visit && getIdleMs(visit.activeAt) >= activityPrecisionMs)
      saveVisit({ ...visit, activeAt: Date.now() });
  }

  private reload(): void {
    this.hasEnded = true;
    lockVisitorStorage();
    // The old page stays on the screen until the new one has arrived.
    document.body.hidden = true;
    location.reload();
  }
}

const isCleared = (visit: StoredVisit): boolean => visit.clearing !== localData.getItem(clearingKey);

const isOver = (visit: StoredVisit): boolean =>
  isCleared(visit) || (!isOwnDevice() && getIdleMs(visit.activeAt) >= maxIdleMs);

const beginNextVisit = (previous: StoredVisit): StoredVisit =>
  beginVisit(!isCleared(previous) && (previous.followsExpiry || hasTabValues()));

function beginVisit(followsExpiry: boolean): StoredVisit {
  clearTabValues();
  const clearing = localData.getItem(clearingKey);
  const visit = { id: Math.random(), activeAt: Date.now(), clearing, followsExpiry };
  saveVisit(visit);
  return visit;
}

function loadVisit(): StoredVisit | null {
  try {
    return JSON.parse(sessionData.getItem(visitKey) ?? 'null') as StoredVisit | null;
  } catch {
    return null;
  }
}

const saveVisit = (visit: StoredVisit): void => void sessionData.setItem(visitKey, JSON.stringify(visit));
