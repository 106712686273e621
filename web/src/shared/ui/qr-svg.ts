import { create as encode } from 'qrcode';

const svgNamespace = 'http://www.w3.org/2000/svg';
/** The width of the blank margin around a QR code, in modules (the code's small squares). */
const quietZoneModules = 4;

export function createQrSvg(text: string): SVGElement {
  const { modules } = encode(text, { errorCorrectionLevel: 'M' });
  const side = modules.size + 2 * quietZoneModules;
  const svg = document.createElementNS(svgNamespace, 'svg');
  svg.setAttribute('viewBox', `0 0 ${side} ${side}`);
  svg.setAttribute('class', 'qr-picture');
  svg.setAttribute('shape-rendering', 'crispEdges');
  const path = document.createElementNS(svgNamespace, 'path');
  const dark = buildQrPath(modules.size, (row, column) => modules.get(row, column) === 1);
  path.setAttribute('d', dark);
  svg.append(path);
  return svg;
}

/** Builds the SVG path of a QR code. Adjacent dark squares in a row are drawn as one rectangle. */
export function buildQrPath(size: number, isDark: (row: number, column: number) => boolean): string {
  let path = '';
  for (let row = 0; row < size; row++) {
    for (let column = 0; column < size; column++) {
      if (!isDark(row, column)) continue;
      const from = column;
      while (column < size && isDark(row, column)) column++;
      path += `M${from + quietZoneModules} ${row + quietZoneModules}h${column - from}v1h${from - column}z`;
    }
  }
  return path;
}
