import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';

export interface PrecacheManifest {
  readonly version: string;
  readonly urls: readonly string[];
}

/** The files that readers precache. The assets they reference are added transitively. */
const held = /^(index\.html|reader\.html|scanner-check\.html|icons\/.*)$/;

/** Lists the URLs to precache from the page build. The version is a hash of their names and contents. */
export function precacheManifest(outDir: string): PrecacheManifest {
  const all = listFiles(outDir);
  const found = new Set(all.filter((file) => held.test(file)));
  for (const file of found) {
    if (!/\.(html|js|css)$/.test(file)) continue;
    const text = readFileSync(join(outDir, file), 'utf8');
    for (const other of all)
      if (other.startsWith('assets/') && text.includes(basename(other))) found.add(other);
  }
  const hash = createHash('sha256');
  const files = [...found].sort();
  for (const file of files) {
    hash
      .update(file)
      .update('\0')
      .update(readFileSync(join(outDir, file)));
  }
  return { version: hash.digest('hex').slice(0, 12), urls: files.map((file) => `/${file}`) };
}

function listFiles(root: string): string[] {
  return readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).split(sep).join('/'));
}
