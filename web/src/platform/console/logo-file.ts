// The API accepts no SVG, because an SVG file can contain scripts. The browser converts it to PNG instead.

/** Must match `OrganisationLogo.MaxSize`. */
const logoSize = 512;
const convertedEvents = new WeakSet<Event>();

/** Makes file inputs with `data-rasterise-svg` replace a chosen SVG file with a PNG before Blazor reads it. */
export function startSvgRasterising(): void {
  document.addEventListener('change', interceptSvg, { capture: true });
}

function interceptSvg(event: Event): void {
  const input = event.target as HTMLInputElement;
  if (convertedEvents.has(event) || !input.matches('input[data-rasterise-svg]')) return;
  const file = input.files?.[0];
  if (file?.type !== 'image/svg+xml') return;
  event.stopPropagation();
  void replaceFile(input, file);
}

async function replaceFile(input: HTMLInputElement, svg: File): Promise<void> {
  // If the conversion fails, the API gets the original file and reports that it cannot be read.
  const png = await rasterise(svg).catch(() => null);
  if (png) {
    const transfer = new DataTransfer();
    transfer.items.add(new File([png], svg.name.replace(/\.svg$/i, '.png'), { type: png.type }));
    input.files = transfer.files;
  }
  const change = new Event('change', { bubbles: true });
  convertedEvents.add(change);
  input.dispatchEvent(change);
}

async function rasterise(svg: File): Promise<Blob | null> {
  // An SVG in an image element runs no scripts and loads nothing.
  const image = new Image();
  image.src = URL.createObjectURL(svg);
  try {
    await image.decode();
    const ratio = findViewBoxRatio(await svg.text()) ?? (image.naturalWidth / image.naturalHeight || 1);
    const canvas = document.createElement('canvas');
    canvas.width = Math.max(1, Math.round(logoSize * Math.min(1, ratio)));
    canvas.height = Math.max(1, Math.round(logoSize / Math.max(1, ratio)));
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((resolve) => canvas.toBlob(resolve, 'image/png'));
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

/** Returns the width divided by the height. Browsers disagree on the size of an SVG that has only a view box. */
function findViewBoxRatio(source: string): number | null {
  const root = /<svg\b[^>]*>/.exec(source)?.[0] ?? '';
  const viewBox = /\sviewBox\s*=\s*["']([^"']+)/.exec(root)?.[1] ?? '';
  const [, , width = 0, height = 0] = viewBox
    .trim()
    .split(/[\s,]+/)
    .map(Number);
  return width > 0 && height > 0 ? width / height : null;
}
