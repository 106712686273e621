import { afterEach, expect, it, vi } from 'vitest';
import type { Mesh } from '../../src/peers/mesh';
import { Rendezvous } from '../../src/peers/rendezvous';
import { north, storedReader } from '../kit/readers';

vi.mock('../../src/peers/code', () => ({ parseCode: (text: string) => text, formatCode: () => 'own' }));

afterEach(() => vi.unstubAllGlobals());

const noise = Array.from({ length: 12 }, (_, index) => ({ phone: `${index}`, reader: 'x', code: 'noise' }));

/** Runs one report, in which the server passes on `news` and every new link is made by `open`. */
async function report(news: object, open: () => object, joined: object[] = []): Promise<void> {
  vi.stubGlobal('self', { setTimeout: () => 0, clearTimeout: () => {} });
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ pass: {}, phones: [], calls: [], ...news })));
  const ledger = { acceptNews: () => {}, logs: new Map() };
  const mesh = { ledger, joined, shareDoors: () => {}, open } as unknown as Mesh;

  await new Promise<void>((resolve) => {
    const context = { reader: storedReader(north, 'Nord'), now: 1_000 };
    new Rendezvous(context, mesh, () => Promise.resolve(resolve())).request();
  });
}

it("answers another door although one reader's phones called first", async () => {
  const calls = [...noise, { phone: 'door', reader: 'y', code: 'honest' }];
  const meet = vi.fn();

  await report({ calls }, () => ({ connection: { meet } }));

  expect(meet.mock.calls.flat()).toEqual(['noise', 'noise', 'honest']);
});

it('calls other doors while answers to invented phones are pending', async () => {
  const open = vi.fn(() => ({ connection: { meet: () => {} } }));

  await report({ calls: noise, phones: ['invented', 'door'] }, open);

  expect(open).toHaveBeenCalledTimes(4);
});

it("keeps half of its links free of one reader's phones", async () => {
  const joined: { isUp: boolean }[] = [];
  const open = () => {
    const link = {
      isUp: true,
      peer: { pass: { reader: 'x' } },
      connection: { meet: () => {} },
      close: () => (link.isUp = false),
    };
    joined.push(link);
    return link;
  };

  await report({ calls: noise }, open, joined);

  expect(joined.filter(({ isUp }) => isUp)).toHaveLength(6);
});
