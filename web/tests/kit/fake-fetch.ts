import { vi } from 'vitest';
import type { Signed } from '../../src/tallying/storage/database';
import type { Door, UploadedEvent } from './door';

export type Fault =
  /** Fails every request with a network error. */
  | 'offline'
  /** Processes the request but drops the response. */
  | 'answer-lost'
  | { readonly status: number; readonly body?: unknown };

export interface FakeNetwork {
  fault: Fault | null;
  /** Rejects any POST that contains one of these events. */
  readonly poison: Set<string>;
  /** Rejects this cursor. */
  badCursor: string | null;
  readonly posts: {
    protocol?: number;
    events: readonly UploadedEvent[];
    since?: string;
    limit: number;
    more?: boolean;
    unsent?: number;
  }[];
}

/** Replaces `fetch` with the in-memory scan API. */
export function fakeNetwork(door: Door): FakeNetwork {
  const network: FakeNetwork = { fault: null, poison: new Set(), badCursor: null, posts: [] };
  vi.stubGlobal('fetch', (url: string, init?: RequestInit) =>
    Promise.resolve().then(() => answer(url, init)),
  );
  return network;

  function answer(address: string, init?: RequestInit): Response {
    const { fault } = network;
    if (fault === 'offline') throw new TypeError('Failed to fetch');
    if (typeof fault === 'object' && fault) return reply(fault.status, fault.body);
    const url = new URL(address, 'http://localhost');
    const reader = url.searchParams.get('uuid') ?? '';
    if (url.pathname === '/pointage/certificates') {
      const certificates = url.searchParams.has('cursor') ? [] : door.feed;
      return reply(200, { err: 0, data: { cursor: 'p1', more: false, certificates } });
    }
    if (url.pathname === '/pointage/configuration') {
      return reply(200, { reader: { uuid: reader }, campaign: {}, now: Date.now() / 1000 });
    }
    if (url.pathname === '/pointage/snapshot') return new Response(door.createSnapshot());
    if (url.pathname === '/pointage/walk-ins') {
      const { walkIns } = JSON.parse(init?.body as string) as { walkIns: { certificate: string }[] };
      const outcomes = door.issueWalkIns(walkIns.map(({ certificate }) => certificate));
      if (fault === 'answer-lost') throw new TypeError('Failed to fetch');
      return reply(200, { err: 0, data: { outcomes } });
    }
    if (url.pathname === '/pointage/relay') {
      const { passes, scans } = JSON.parse(init?.body as string) as Record<'passes' | 'scans', Signed[]>;
      const outcomes = door.relay(passes, scans);
      if (fault === 'answer-lost') throw new TypeError('Failed to fetch');
      return reply(200, { err: 0, data: { outcomes } });
    }
    const body = JSON.parse(init?.body as string) as (typeof network.posts)[number];
    network.posts.push(body);
    const isBad =
      body.events.some(({ event }) => network.poison.has(event)) || body.since === network.badCursor;
    if (isBad && (body.events.length > 0 || body.since !== undefined)) {
      return reply(400, { err: 1, err_class: 'bad-request', err_desc: 'bad request', data: null });
    }
    const data = door.sync(reader, body.events, body.since, body.limit);
    if (fault === 'answer-lost') throw new TypeError('Failed to fetch');
    return reply(200, { err: 0, data });
  }
}

function reply(status: number, body: unknown): Response {
  return new Response(body === undefined ? 'not json' : JSON.stringify(body), { status });
}
