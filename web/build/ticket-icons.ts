import { icons as lucide } from '@iconify-json/lucide';
import type { Plugin } from 'vite';

/** The Lucide icons that the ticket and event pages show with SpriteIcon.razor. */
const names = ['calendar-days', 'calendar-plus', 'download', 'map-pin', 'ticket-x', 'wallet'];

/** Emits the ticket page's icons as one small sprite, which its service worker keeps for offline use. */
export function ticketIcons(): Plugin {
  return {
    name: 'actors-ticket-icons',
    apply: 'build',
    generateBundle() {
      const symbols = names.map((name) => {
        const body = lucide.icons[name]?.body ?? this.error(`Lucide has no icon "${name}".`);
        return `<symbol id="${name}" viewBox="0 0 24 24">${body}</symbol>`;
      });
      const source = `<svg xmlns="http://www.w3.org/2000/svg">${symbols.join('')}</svg>`;
      this.emitFile({ type: 'asset', fileName: '_ticket/icons.svg', source });
    },
  };
}
