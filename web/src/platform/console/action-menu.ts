// Places and closes the menus of api/Platform/Console/Components/ActionMenu.razor. The browser opens them, and
// closes them on Escape or a click elsewhere.

const menuSelector = '.action-menu > [popover]';
const gap = 4;

/** A browser without popovers rejects the selector, and shows the actions as plain buttons. */
export const findOpenMenu = (): HTMLElement | null =>
  'popover' in HTMLElement.prototype ? document.querySelector(`${menuSelector}:popover-open`) : null;

/** Opens the menu towards the middle of the window, where there is most room. */
function place(menu: HTMLElement): void {
  const button = menu.previousElementSibling?.getBoundingClientRect();
  if (!button) return;
  const { clientWidth: width, clientHeight: height } = document.documentElement;
  const opensDown = height - button.bottom >= button.top;
  const opensRight = width - button.right >= button.left;
  Object.assign(menu.style, {
    top: opensDown ? `${button.bottom + gap}px` : 'auto',
    bottom: opensDown ? 'auto' : `${height - button.top + gap}px`,
    left: opensRight ? `${button.left}px` : 'auto',
    right: opensRight ? 'auto' : `${width - button.right}px`,
    maxHeight: `${(opensDown ? height - button.bottom : button.top) - 2 * gap}px`,
    maxWidth: `${(opensRight ? width - button.left : button.right) - gap}px`,
  });
}

function placeOpenMenu(): void {
  const menu = findOpenMenu();
  if (menu) place(menu);
}

function placeOpeningMenu({ target }: Event): void {
  if (target instanceof HTMLElement && target.matches(menuSelector)) place(target);
}

function closeAfterChoice({ target }: MouseEvent): void {
  const menu = findOpenMenu();
  if (!menu?.contains((target as Element).closest('a, button'))) return;
  menu.hidePopover();
  // The chosen item is now hidden, so a dialog that it opens must return the focus to the menu's button.
  (menu.previousElementSibling as HTMLElement).focus();
}

function closeWhenLeft({ target }: FocusEvent): void {
  const menu = findOpenMenu();
  // Safari does not focus a clicked button, but the panel or the page around it.
  const isAround = (target as Element).contains(menu);
  if (menu && !isAround && !menu.parentElement?.contains(target as Element)) menu.hidePopover();
}

export function startActionMenus(): void {
  document.addEventListener('beforetoggle', placeOpeningMenu, { capture: true });
  document.addEventListener('scroll', placeOpenMenu, { capture: true, passive: true });
  window.addEventListener('resize', placeOpenMenu);
  document.addEventListener('click', closeAfterChoice);
  document.addEventListener('focusin', closeWhenLeft);
}
