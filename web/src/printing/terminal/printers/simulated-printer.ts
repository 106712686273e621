import { L } from '../../../shared/i18n';
import { sleep } from '../../../shared/network/http';
import { create } from '../../../shared/ui/dom';
import type { PrintTarget, SheetSide } from './batch-printer';

const simulatedSheetMs = 1_000;
const maxSimulatedSheets = 12;

/** A simulated printer that displays its sheets on the page. */
export class SimulatedPrinter implements PrintTarget {
  readonly sheetsPerBatch = 1;
  readonly dotsPerInch = 96;
  readonly isDuplex = false;

  constructor(private readonly list: HTMLElement) {}

  async print(sides: readonly SheetSide[], commit: () => Promise<void>): Promise<void> {
    await sleep(simulatedSheetMs);
    await commit();
    const sheet = create('li', 'tray-sheet');
    for (const side of sides) {
      const image = create('img', '');
      image.alt = '';
      image.src = side.picture ? URL.createObjectURL(side.picture) : '';
      const link = create('a', '');
      if (side.picture) {
        link.href = image.src;
        link.target = '_blank';
        image.alt = L('Enlarge the printed page');
      }
      link.append(image);
      sheet.append(link);
    }
    this.list.prepend(sheet);
    while (this.list.children.length > maxSimulatedSheets) {
      const oldest = this.list.lastElementChild!;
      for (const image of oldest.querySelectorAll('img')) URL.revokeObjectURL(image.src);
      oldest.remove();
    }
  }
}
