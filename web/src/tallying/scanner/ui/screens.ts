import { byId } from '../../../shared/ui/dom';
import type { Sheets } from './sheets';

const panels = ['search', 'roll', 'walk-in'] as const;

export type Screen = 'scan' | (typeof panels)[number];

/** Shows the search, the roll or the walk-in form in place of the camera, and returns to the screen that opened it. */
export class Screens {
  current: Screen = 'scan';

  constructor(
    private readonly sheets: Sheets,
    private readonly onChange: (screen: Screen) => void,
  ) {
    for (const screen of panels) {
      byId(`${screen}-back`).addEventListener('click', () => sheets.close(byId(`panel-${screen}`)));
    }
  }

  /** @param opener The button that gets the focus back when the screen closes. */
  open(screen: Exclude<Screen, 'scan'>, opener: HTMLElement): void {
    const previous = this.current;
    this.sheets.open(byId(`panel-${screen}`), () => {
      this.show(previous);
      opener.focus();
    });
    this.show(screen);
  }

  private show(screen: Screen): void {
    this.current = screen;
    byId('screens').dataset.screen = screen;
    for (const panel of panels) byId(`panel-${panel}`).hidden = screen !== panel;
    this.onChange(screen);
  }
}
