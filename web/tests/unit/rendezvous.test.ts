import { afterEach, expect, it, vi } from 'vitest';
import type { Mesh } from '../../src/peers/mesh';
import { Rendezvous } from '../../src/peers/rendezvous';
import { north, storedReader } from '../kit/readers';

vi.mock('../../src/peers/code', () => ({ parseCode: (text: string) => text, formatCode: () => 'own' }));

afterEach(() => vi.unstubAllGlobals());

it("answers another door although one reader's phones called first", async () => {
  const noise = Array.from({ length: 12 }, (_, index) => ({ phone: `${index}`, reader: 'x', code: 'noise' }));
  const calls = [...noise, { phone: 'door', reader: 'y', code: 'honest' }];
  vi.stubGlobal('self', { setTimeout: () => 0, clearTimeout: () => {} });
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ pass: {}, phones: [], calls })));
  const meet = vi.fn();
  const mesh = {
    ledger: { acceptNews: () => {} },
    joined: [],
    shareDoors: () => {},
    open: () => ({ connection: { meet } }),
  } as unknown as Mesh;

  await new Promise<void>((resolve) => {
    const context = { reader: storedReader(north, 'Nord'), now: 0 };
    new Rendezvous(context, mesh, () => Promise.resolve(resolve())).request();
  });

  expect(meet.mock.calls.flat()).toEqual(['noise', 'noise', 'honest']);
});
