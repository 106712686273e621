import { afterEach, expect, it, vi } from 'vitest';
import type { Mesh } from '../../src/tallying/peers/mesh';
import { AutoConnector } from '../../src/tallying/peers/auto-connector';
import { north, storedReader } from '../kit/readers';

vi.mock('../../src/tallying/peers/link-code', () => ({
  parseLinkCode: (text: string) => text,
  formatLinkCode: () => 'own',
}));

afterEach(() => vi.unstubAllGlobals());

const noise = Array.from({ length: 12 }, (_, index) => ({ phone: `${index}`, reader: 'x', code: 'noise' }));

/** Runs one poll in which the API returns `news` and `open` creates each new link. */
async function report(news: object, open: () => object, joined: object[] = []): Promise<void> {
  vi.stubGlobal('self', { setTimeout: () => 0, clearTimeout: () => {} });
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ pass: {}, phones: [], calls: [], ...news })));
  const ledger = { acceptPollResponse: () => {}, logs: new Map() };
  const mesh = {
    ledger,
    establishedLinks: joined,
    shareHeadsAndRevocations: () => {},
    openLink: open,
  } as unknown as Mesh;

  await new Promise<void>((resolve) => {
    const context = { reader: storedReader(north, 'Nord'), now: 1_000 };
    new AutoConnector(context, mesh, () => Promise.resolve(resolve())).pollNow();
  });
}

it("answers another door although one reader's phones called first", async () => {
  const calls = [...noise, { phone: 'door', reader: 'y', code: 'honest' }];
  const connectTo = vi.fn();

  await report({ calls }, () => ({ connection: { connectTo } }));

  expect(connectTo.mock.calls.flat()).toEqual(['noise', 'noise', 'honest']);
});

it('calls other doors while answers to fake phones are pending', async () => {
  const open = vi.fn(() => ({ connection: { connectTo: () => {} } }));

  await report({ calls: noise, phones: ['invented', 'door'] }, open);

  expect(open).toHaveBeenCalledTimes(4);
});

it("limits one reader's phones to half of the links", async () => {
  const joined: { isUp: boolean }[] = [];
  const open = () => {
    const link = {
      isUp: true,
      peerLog: { pass: { reader: 'x' } },
      connection: { connectTo: () => {} },
      close: () => (link.isUp = false),
    };
    joined.push(link);
    return link;
  };

  await report({ calls: noise }, open, joined);

  expect(joined.filter(({ isUp }) => isUp)).toHaveLength(6);
});
