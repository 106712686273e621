/**
 * Keeps one history entry per open sheet, so that the browser's Back button closes the top sheet instead of
 * leaving the scanner. Escape closes it too.
 */
export class Sheets {
  private readonly openSheets: { readonly element: HTMLElement; readonly hide: () => void }[] = [];
  /** How many entries the browser's history has for sheets. It follows `openSheets` asynchronously. */
  private historyDepth = 0;
  private isGoingBack = false;

  constructor() {
    // After a reload, the current entry may be that of a sheet which is no longer open.
    history.replaceState(null, '');
    self.addEventListener('popstate', ({ state }) => {
      this.historyDepth = typeof state === 'number' ? state : 0;
      const isOwnNavigation = this.isGoingBack;
      this.isGoingBack = false;
      if (isOwnNavigation) this.updateHistory();
      else this.closeFrom(this.historyDepth);
    });
    document.addEventListener('keydown', (event) => {
      // The browser closes dialogs itself.
      if (event.key !== 'Escape' || this.openSheets.length === 0 || document.querySelector('dialog[open]'))
        return;
      event.preventDefault();
      this.closeFrom(this.openSheets.length - 1);
    });
  }

  /** Registers a sheet that the caller shows. `hide` is called when it closes. */
  open(element: HTMLElement, hide: () => void): void {
    if (this.openSheets.some((sheet) => sheet.element === element)) return;
    this.openSheets.push({ element, hide });
    this.updateHistory();
  }

  /** Shows a modal dialog. A tap on its backdrop closes it. */
  openDialog(dialog: HTMLDialogElement): void {
    if (!dialog.open) dialog.showModal();
    dialog.onclose = () => {
      // The event is delayed, so the dialog may have been opened again.
      if (!dialog.open) this.close(dialog);
    };
    dialog.onclick = ({ target, clientY }) => {
      if (target === dialog && clientY < dialog.getBoundingClientRect().top) dialog.close();
    };
    this.open(dialog, () => dialog.close());
  }

  /** Closes a sheet and the sheets that were opened after it. */
  close(element: HTMLElement): void {
    const index = this.openSheets.findIndex((sheet) => sheet.element === element);
    if (index >= 0) this.closeFrom(index);
  }

  closeAll(): void {
    this.closeFrom(0);
  }

  private closeFrom(index: number): void {
    for (const { hide } of this.openSheets.splice(index).reverse()) hide();
    // Wait, because the caller may open another sheet, which can then use the same history entry.
    queueMicrotask(() => this.updateHistory());
  }

  private updateHistory(): void {
    if (this.isGoingBack) return;
    while (this.historyDepth < this.openSheets.length) {
      this.historyDepth++;
      history.pushState(this.historyDepth, '');
    }
    if (this.historyDepth === this.openSheets.length) return;
    this.isGoingBack = true;
    history.go(this.openSheets.length - this.historyDepth);
  }
}
