import { formatDateTime, joinFacts, L, N } from '../i18n';
import { button, create, setText } from '../ui/dom';
import type { MissingPrints } from './missing-prints';
import type { FilePrint } from './print-api';
import { describeProblem } from './problem-messages';

/** Lists a file's prints, each with "Nothing came out" or with the staff's answer. */
export class MissingPrintsView {
  private readonly list = create('ul', 'prints');
  private readonly verdict = create('p', 'refund');
  private readonly problem = create('p', 'refund-problem');
  private readonly rows = new Map<string, HTMLElement>();

  constructor(
    private readonly element: HTMLElement,
    private readonly model: MissingPrints,
    private readonly onReport: (printId: string) => Promise<void>,
  ) {
    this.verdict.setAttribute('role', 'status');
    this.problem.setAttribute('role', 'alert');
    element.append(this.list, this.verdict, this.problem);
  }

  show(): void {
    const { prints, isCancelled, problem } = this.model;
    const hadFocus = this.list.contains(document.activeElement);
    for (const [id, row] of this.rows) {
      if (prints.some((print) => print.id === id)) continue;
      row.remove();
      this.rows.delete(id);
    }
    // Rows are kept, so that a poll neither moves the focus nor announces an answer again.
    for (const print of [...prints].reverse()) this.showPrint(print);
    setText(this.verdict, isCancelled ? L('No sheets were counted. Your PIN still works.') : '');
    setText(this.problem, describeProblem(problem));
    this.problem.classList.toggle('is-unconfirmed', problem?.key === 'change-unconfirmed');
    this.element.hidden = prints.length === 0 && !isCancelled && !problem;
    if (hadFocus && !this.list.contains(document.activeElement)) this.element.focus();
  }

  private showPrint({ id, at, terminalName, sheets, refund }: FilePrint): void {
    const row = this.rows.get(id) ?? this.addRow(id);
    const facts = [formatDateTime(at), terminalName, N('{count} sheet', '{count} sheets', sheets)];
    setText(row.querySelector('small')!, joinFacts(...facts.filter((fact) => fact !== null)));
    const answer = row.querySelector('p')!;
    setText(answer, describeRefund(refund));
    answer.dataset['refund'] = refund ?? '';
    const report = row.querySelector('button');
    if (refund !== null) report?.remove();
    else if (report) setText(report, L('Nothing came out'));
  }

  private addRow(id: string): HTMLElement {
    const facts = create('small', 'help');
    facts.id = `print-${id}`;
    const report = button('button button-quiet', '', () => void this.onReport(id));
    report.setAttribute('aria-describedby', facts.id);
    const answer = create('p', 'refund');
    answer.setAttribute('role', 'status');
    const row = create('li', '');
    row.append(facts, report, answer);
    this.list.prepend(row);
    this.rows.set(id, row);
    return row;
  }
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
