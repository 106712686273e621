import { formatDateTime, joinFacts, L, N } from '../../../shared/i18n';
import { button, create, setText } from '../../../shared/ui/dom';
import { canReport, type FilePrints, type ListedPrint } from './file-prints';
import { describeFaultDuring, describePrint } from './job-status';
import type { FilePrint } from '../api/print-api';
import { describeProblem } from '../api/problem-messages';

export interface PrintActions {
  cancelPrint(printId: string): Promise<void>;
  reportMissingPrint(printId: string): Promise<void>;
}

/** Lists a file's prints, each with its outcome and its own buttons. */
export class FilePrintsView {
  private readonly list = create('ul', 'prints');
  private readonly problem = create('p', 'prints-problem');
  private readonly rows = new Map<string, HTMLElement>();

  constructor(
    private readonly element: HTMLElement,
    private readonly model: FilePrints,
    private readonly actions: PrintActions,
  ) {
    this.problem.setAttribute('role', 'alert');
    element.append(this.list, this.problem);
  }

  /** @param current The print whose state the card already shows above the list. */
  show(current: ListedPrint | undefined): void {
    const { all, problem } = this.model;
    const focused = this.list.contains(document.activeElement) ? document.activeElement : null;
    for (const [id, row] of this.rows) {
      if (all.some((print) => print.id === id)) continue;
      row.remove();
      this.rows.delete(id);
    }
    const prints = current ? [current, ...all.filter((print) => print !== current)] : all;
    // Rows are kept, so that a poll neither moves the focus nor announces an answer again.
    for (const [i, print] of prints.entries()) {
      const row = this.rows.get(print.id) ?? this.createRow(print.id);
      if (this.list.children[i] !== row) this.list.insertBefore(row, this.list.children[i] ?? null);
      showPrint(row, print, print === current);
    }
    setText(this.problem, describeProblem(problem));
    this.problem.classList.toggle('is-unconfirmed', problem?.key === 'change-unconfirmed');
    this.element.hidden = all.length === 0 && !problem;
    if (focused && (focused !== document.activeElement || focused.matches('[hidden]'))) this.element.focus();
  }

  private createRow(id: string): HTMLElement {
    const facts = create('small', 'help');
    facts.id = `print-${id}`;
    const cancel = button('button button-quiet cancel', '', () => void this.actions.cancelPrint(id));
    const report = button('button button-quiet report', '', () => void this.actions.reportMissingPrint(id));
    for (const action of [cancel, report]) action.setAttribute('aria-describedby', facts.id);
    const answer = create('p', 'refund');
    answer.setAttribute('role', 'status');
    const row = create('li', '', facts, create('p', 'outcome'), cancel, report, answer);
    this.rows.set(id, row);
    return row;
  }
}

function showPrint(row: HTMLElement, print: ListedPrint, isCurrent: boolean): void {
  const find = (selector: string) => row.querySelector<HTMLElement>(selector)!;
  const { at, terminalName, ordered, refund } = print;
  const facts = [formatDateTime(at), terminalName, N('{count} sheet', '{count} sheets', ordered)];
  row.classList.toggle('is-current', isCurrent);
  setText(find('small'), joinFacts(...facts.filter((fact) => fact !== null)));
  setText(find('.outcome'), isCurrent ? describeFaultDuring(print) : describePrint(print));
  setText(find('.cancel'), L('Cancel printing'));
  find('.cancel').hidden = !print.canCancel;
  setText(find('.report'), L('Nothing came out'));
  find('.report').hidden = !canReport(print);
  setText(find('.refund'), describeRefund(refund));
  find('.refund').dataset['refund'] = refund ?? '';
}

function describeRefund(refund: FilePrint['refund']): string {
  switch (refund) {
    case 'requested':
      return L('You have asked for a refund. The answer will appear here.');
    case 'granted':
      return L('Staff have refunded this print.');
    case 'declined':
      return L('Staff have declined the refund. Talk to them if you disagree.');
    case null:
      return '';
  }
}
