import type { Direction } from '../../storage/database';
import { byId } from '../../../shared/ui/dom';
import type { ReaderSession } from '../session/reader-session';

const directions: readonly Direction[] = ['entry', 'exit'];

/** The switch between entries and exits. It is hidden if the reader scans only entries. */
export class DirectionSwitch {
  constructor(private readonly session: ReaderSession) {
    for (const direction of directions) {
      byId(`direction-${direction}`).addEventListener('click', () => this.select(direction));
    }
    byId('direction').addEventListener('keydown', ({ key }) => {
      if (key !== 'ArrowLeft' && key !== 'ArrowRight') return;
      const other = session.direction === 'entry' ? 'exit' : 'entry';
      this.select(other);
      byId(`direction-${other}`).focus();
    });
  }

  render(): void {
    const { reader, direction } = this.session;
    byId('direction').hidden = !reader.tally || reader.direction === 'entry';
    document.body.dataset.direction = direction;
    for (const each of directions) {
      const button = byId(`direction-${each}`);
      const isChosen = each === direction;
      button.setAttribute('aria-checked', String(isChosen));
      button.tabIndex = isChosen ? 0 : -1;
      button.hidden = reader.direction !== 'both' && !isChosen;
    }
  }

  private select(direction: Direction): void {
    this.session.selectedDirection = direction;
    this.render();
  }
}
