import { byId, setText } from '../../../shared/ui/dom';
import { describeProblem, type Problem } from '../api/problem-messages';

export function showProblem(id: string, shown: Problem | null): void {
  setText(byId(id), describeProblem(shown));
  byId(id).classList.toggle('is-unconfirmed', shown?.key === 'print-unconfirmed');
}
