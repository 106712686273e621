import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listZones, type PeerCredential } from '../../src/tallying/peers/shared-scans';
import { importPublicKey, verifyMessage } from '../../src/tallying/peers/signatures';
import type { JsonObject } from '../../src/tallying/common/json';

const file = new URL('../../../tests/peers/single-zone-pass.json', import.meta.url);
const { pass, passKey } = JSON.parse(readFileSync(file, 'utf8')) as { pass: unknown; passKey: string };

it('reads a pass without a list of zones as one for its default zone', async () => {
  const verified = await verifyMessage(await importPublicKey(passKey), 'pass', pass);

  expect(listZones(verified!.payload as JsonObject & PeerCredential)).toEqual(['vip']);
});
