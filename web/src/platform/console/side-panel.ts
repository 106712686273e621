// Keyboard support for the side panel of a list (api/Platform/Console/Components/Lists/SidePanel.razor).
import { findOpenMenu } from './action-menu';

const panelSelector = '.list .panel';

let open: { panel: HTMLElement; opener: Element | null } | undefined;

/** Moves the focus into a panel that has opened, and back to its row when it has closed. */
export function updatePanelFocus(): void {
  const panel = document.querySelector<HTMLElement>(panelSelector);
  if (panel === (open?.panel ?? null)) return;

  const previous = open;
  if (panel) {
    const opener = document.activeElement === document.body ? previous?.opener : document.activeElement;
    open = { panel, opener: opener ?? null };
    if (!document.querySelector('dialog[open]')) panel.focus({ preventScroll: isBesideList(panel) });
  } else {
    open = undefined;
    if (previous?.opener instanceof HTMLElement && document.activeElement === document.body) {
      previous.opener.focus();
    }
  }
}

export function closePanelOnEscape(event: KeyboardEvent): void {
  if (event.key !== 'Escape' || document.querySelector('dialog[open]') || findOpenMenu()) return;
  if ((event.target as Element).closest('.list-body')) {
    document.querySelector<HTMLElement>(`${panelSelector} [data-close-panel]`)?.click();
  }
}

/** On a narrow screen, the panel replaces the list instead. */
const isBesideList = (panel: Element): boolean => getComputedStyle(panel).position === 'sticky';
