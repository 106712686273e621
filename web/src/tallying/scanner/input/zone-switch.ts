import { L } from '../../../shared/i18n';
import { button, byId, setText } from '../../../shared/ui/dom';
import { notices, showDismissibleNotice } from '../ui/notices';
import type { ReaderSession } from '../session/reader-session';
import { getZoneName } from '../result/refusal-texts';
import type { Sheets } from '../ui/sheets';

/** Shows the current zone of a reader that has several, and lets the operator change it. */
export class ZoneSwitch {
  private readonly bar = byId<HTMLButtonElement>('zone-choice');
  private readonly dialog = byId<HTMLDialogElement>('zone-dialog');
  /** The zone that the operator knows of. */
  private expectedZone: string;

  constructor(
    private readonly session: ReaderSession,
    sheets: Sheets,
    private readonly waitForScans: () => Promise<void>,
    private readonly onSwitched: () => void,
  ) {
    this.expectedZone = session.reader.zone;
    this.bar.addEventListener('click', () => {
      const choices = (session.reader.zones ?? []).map((zone) => this.createChoice(zone));
      byId('zone-list').replaceChildren(...choices);
      sheets.openDialog(this.dialog);
    });
  }

  render(isKioskMode: boolean): void {
    const { rules, zone, zones } = this.session.reader;
    const name = getZoneName(rules, zone);
    byId('zone-bar').hidden = !zones;
    this.bar.disabled = isKioskMode;
    setText(byId('zone-current'), name);
    if (zone === this.expectedZone) return;
    this.expectedZone = zone;
    showDismissibleNotice('zone', () =>
      L('The organiser has moved this scanner to “{zone}”.', { zone: name }),
    );
    this.onSwitched();
  }

  private createChoice(zone: string): HTMLElement {
    const { reader } = this.session;
    const isCurrent = zone === reader.zone;
    const style = isCurrent ? 'button button-primary' : 'button button-quiet';
    const choice = button(style, getZoneName(reader.rules, zone), () => void this.choose(zone));
    choice.setAttribute('aria-current', String(isCurrent));
    choice.autofocus = isCurrent;
    return choice;
  }

  private async choose(zone: string): Promise<void> {
    this.dialog.close();
    // A ticket that is waiting for its answer was presented in the previous zone.
    await this.waitForScans();
    this.expectedZone = zone;
    this.session.configuration.switchZone(zone);
    notices.hide('zone');
    this.onSwitched();
  }
}
