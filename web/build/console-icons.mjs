// Writes the console's icon sprite, with only the Lucide icons that the API's code names. It fails on an unknown name.
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { icons as lucide } from '@iconify-json/lucide';

const sourceFolder = join(import.meta.dirname, '../../api');
const outputFolder = join(import.meta.dirname, '../../api/wwwroot/_console');
const iconUse = /(?:<Icon\s[^>]*?Name="|\sIcon="|Icons\.Named\(")([a-z0-9-]+)"/g;

/** @type {Map<string, string>} */
const symbols = new Map();
for (const file of globSync('**/*.{cs,razor}', { cwd: sourceFolder }).sort()) {
  for (const [, name = ''] of readFileSync(join(sourceFolder, file), 'utf8').matchAll(iconUse)) {
    const icon = lucide.icons[lucide.aliases?.[name]?.parent ?? name];
    if (icon) {
      symbols.set(name, `<symbol id="${name}" viewBox="0 0 24 24">${icon.body}</symbol>`);
    } else {
      console.error(`api/${file}: error ICON: Lucide has no icon named "${name}".`);
      process.exitCode = 1;
    }
  }
}

if (!process.exitCode) {
  const sprite = `<svg xmlns="http://www.w3.org/2000/svg">${[...symbols.values()].join('')}</svg>`;
  mkdirSync(outputFolder, { recursive: true });
  writeFileSync(join(outputFolder, 'icons.svg'), sprite);
}
