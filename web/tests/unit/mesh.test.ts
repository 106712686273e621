import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { GossipTransport } from '../../src/tallying/peers/gossip';
import type { Ledger } from '../../src/tallying/peers/ledger';
import { Mesh } from '../../src/tallying/peers/mesh';

const transports = vi.hoisted((): GossipTransport[] => []);

vi.mock('../../src/tallying/peers/link-code', () => ({
  parseLinkCode: (text: string) => text,
  formatLinkCode: () => 'own',
}));
vi.mock('../../src/tallying/peers/connection', () => {
  const create = () =>
    Promise.resolve({ channel: {}, ownCode: {}, peerCode: {}, isConnected: true, close: vi.fn() });
  return { Connection: { createListening: create, createWithoutListening: create } };
});
vi.mock('../../src/tallying/peers/gossip', () => {
  const peerLog = { pass: { phone: 'b' } };
  return {
    Gossip: class {
      peerLog = peerLog;
      isHandshakeComplete = true;
      send = vi.fn();
      sendHeartbeat = vi.fn();

      constructor(_: Ledger, transport: GossipTransport) {
        transports.push(transport);
      }
    },
  };
});

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('self', globalThis);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Completes a handshake with phone "b", whose spare connections have not arrived yet. */
async function establishLink(mesh: Mesh) {
  const link = await mesh.openLink(10_000);
  link.connection.channel.onopen!(new Event('open'));
  const transport = transports.at(-1)!;
  transport.onHandshakeComplete();
  return { link, receiveSpares: () => transport.onSpares({ generation: 1, home: 'home', away: 'away' }) };
}

it.each([
  { phone: 'a', isConnected: true },
  { phone: 'a', isConnected: false },
  { phone: 'c', isConnected: false },
])('keeps an older link until the newer one has spare connections (%o)', async ({ phone, isConnected }) => {
  const ledger = { ownLog: { pass: { phone } }, signNewScans: vi.fn(), signHead: vi.fn() };
  const mesh = new Mesh(ledger as unknown as Ledger, vi.fn());
  const older = await establishLink(mesh);
  older.receiveSpares();
  Object.assign(older.link.connection, { isConnected });

  const newer = await establishLink(mesh);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(older.link.isEnded).toBe(false);

  newer.receiveSpares();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(older.link.isEnded).toBe(true);
  expect(newer.link.isEnded).toBe(false);
});
