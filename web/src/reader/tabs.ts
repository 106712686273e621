import { byId } from '../ui/dom';

const modes = ['scan', 'code', 'search'] as const;
type Mode = (typeof modes)[number];

/** Sets up the camera, code and search tabs. Returns a function that selects a tab. */
export function listenToTabs(onMode: (mode: Mode) => void): (mode: Mode) => void {
  const select = (mode: Mode) => {
    for (const other of modes) {
      byId(`tab-${other}`).setAttribute('aria-selected', String(other === mode));
      byId(`tab-${other}`).tabIndex = other === mode ? 0 : -1;
      byId(`panel-${other}`).hidden = other !== mode;
    }
    onMode(mode);
  };
  for (const [i, mode] of modes.entries()) {
    const tab = byId(`tab-${mode}`);
    tab.addEventListener('click', () => select(mode));
    tab.addEventListener('keydown', (event) => {
      const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
      if (step === undefined) return;
      event.preventDefault();
      const next = modes[(i + step + modes.length) % modes.length]!;
      select(next);
      byId(`tab-${next}`).focus();
    });
  }
  select('scan');
  return select;
}
