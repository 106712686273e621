import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { AttendeeSearch } from '../../src/tallying/scanner/desk/attendee-search';
import { downloadSnapshot } from '../../src/tallying/snapshot/download';
import { createScanner } from '../kit/scanner';

interface Case {
  readonly name: string;
  readonly company?: string;
  readonly finds?: string[];
  readonly misses?: string[];
}

const file = new URL('../../../tests/search/cases.json', import.meta.url);
const { cases } = JSON.parse(readFileSync(file, 'utf8')) as { cases: Case[] };

afterEach(() => vi.unstubAllGlobals());

/** Downloads the tickets, and returns a function that lists the names that a text finds offline. */
async function createSearch(tickets: readonly Case[]) {
  const { db, door, session } = await createScanner();
  for (const [index, { name, company = '' }] of tickets.entries()) {
    const certificate = `33333333-3333-4333-8333-${String(index).padStart(12, '0')}`;
    door.snapshotTickets.push({ certificate, data: { name }, details: { company } });
  }
  await downloadSnapshot(db, session.reader, () => {});
  const search = new AttendeeSearch(session);
  return async (text: string) =>
    (await search.find(text))!.attendees.map(({ certificate }) => certificate.data?.name);
}

it.each(cases)('finds $name like the API', async (ticket) => {
  const find = await createSearch([ticket]);

  for (const text of ticket.finds ?? []) expect(await find(text), text).toEqual([ticket.name]);
  for (const text of ticket.misses ?? []) expect(await find(text), text).toEqual([]);
});

it('lists whole words, then starts of words, before the many names that contain a short text', async () => {
  const names = [...Array<string>(100).fill('Alice'), 'Lisa', 'Wei Li'];
  const find = await createSearch(names.map((name) => ({ name })));

  expect((await find('li')).slice(0, 3)).toEqual(['Wei Li', 'Lisa', 'Alice']);
});
