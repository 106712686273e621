import { byId } from '../ui/dom';

const tabNames = ['scan', 'code', 'search'] as const;
type TabName = (typeof tabNames)[number];

/** Sets up the camera, code and search tabs. Returns a function that selects a tab. */
export function setUpTabs(onTabSelected: (mode: TabName) => void): (mode: TabName) => void {
  const select = (mode: TabName) => {
    for (const other of tabNames) {
      byId(`tab-${other}`).setAttribute('aria-selected', String(other === mode));
      byId(`tab-${other}`).tabIndex = other === mode ? 0 : -1;
      byId(`panel-${other}`).hidden = other !== mode;
    }
    onTabSelected(mode);
  };
  for (const [i, mode] of tabNames.entries()) {
    const tab = byId(`tab-${mode}`);
    tab.addEventListener('click', () => select(mode));
    tab.addEventListener('keydown', (event) => {
      const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
      if (step === undefined) return;
      event.preventDefault();
      const next = tabNames[(i + step + tabNames.length) % tabNames.length]!;
      select(next);
      byId(`tab-${next}`).focus();
    });
  }
  select('scan');
  return select;
}
