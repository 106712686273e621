import { sessionData } from '../../shared/browser/site-data';
import { outcomes, type CheckName, type CheckStatus, type Outcome } from './outcomes';

const getStorageKey = (check: CheckName) => `actors.scanner-check.${check}`;

/** Outcomes that need the page that produced them. After a reload, their check has to run again. */
const transientOutcomes: readonly Outcome[] = ['running', 'camera-searching'];

/** The outcome of each check. They survive the reload that the offline check asks for. */
export class CheckResults {
  private readonly current = new Map<CheckName, Outcome>();

  constructor(private readonly onChange: () => void) {}

  get(check: CheckName): Outcome {
    const outcome = this.current.get(check) ?? sessionData.getItem(getStorageKey(check)) ?? '';
    return Object.hasOwn(outcomes, outcome) ? (outcome as Outcome) : 'untested';
  }

  getStatus(check: CheckName): CheckStatus {
    return outcomes[this.get(check)].status;
  }

  set(check: CheckName, outcome: Outcome): void {
    this.current.set(check, outcome);
    sessionData.setItem(getStorageKey(check), transientOutcomes.includes(outcome) ? 'untested' : outcome);
    this.onChange();
  }
}
