import { describe, expect, it } from 'vitest';
import { parseMeetingLink, parseScannerLink } from '../../src/site/home/links';

const origin = 'https://town.example';
const uuid = '0198c0de-0000-7000-8000-000000000000';

describe('a link that is pasted on the start page', () => {
  it.each([`/meeting/${uuid}#link=secret`, `/bbb/town/meeting/${uuid}/join/user/secret`])(
    'opens the meeting %s',
    (path) => expect(parseMeetingLink(` ${origin}${path} `, origin)).toBe(origin + path),
  );

  it('opens a scanner', () => {
    const path = `/qrcode/fair/open-reader/${uuid}`;
    expect(parseScannerLink(origin + path, origin)).toBe(path);
  });

  it.each([
    '',
    'https://',
    'javascript:alert(1)',
    `${origin}/console`,
    `//other.example/meeting/${uuid}`,
    `https://other.example/qrcode/fair/open-reader/${uuid}`,
  ])('is refused: %j', (text) => {
    expect(parseMeetingLink(text, origin)).toBeNull();
    expect(parseScannerLink(text, origin)).toBeNull();
  });
});
