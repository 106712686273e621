/**
 * The only code that reads a holder's name from a ticket's data, or writes one. It follows `TicketHolder` in the C#
 * code, and both run tests/holder/cases.json. A scanner has no use for the address or the parts of the name.
 */
import { splitNameIntoWords } from './names';

type Entry = [key: string, value: string];

export interface TicketHolder {
  /** The full name, or an empty string. */
  readonly name: string;
  /** The other fields of the data. */
  readonly entries: Entry[];
}

/** The keys of each field, best first. Case, accents and separators do not count. */
export const holderKeys = {
  Name: 'name',
  FullName:
    'nom complet, full name, display name, attendee name, holder name, participant name, ' +
    'nom et prénom, prénom et nom, nom prénom, prénom nom',
  GivenName: 'given_name, first name, prénom, given names, prénoms, forename, vorname',
  Surname:
    "family_name, last name, surname, nom, nom d'usage, nom de famille, nom famille, nachname, familienname",
  Label: 'attendee, participant, holder, titulaire, guest name, title, titre',
  Salutation: 'salutation, honorific, honorific prefix, prefix, civilité, anrede',
};

/** The keys that Actors writes. They win over their other spellings. */
const ownKeys = ['name', 'given_name', 'family_name'];

const normalise = (key: string): string => splitNameIntoWords(key).join('');

const knownKeys = new Map(
  Object.entries(holderKeys).flatMap(([field, keys]) =>
    keys.split(', ').map((key, index) => [normalise(key), { field, rank: index + 1 }] as const),
  ),
);

const match = (key: string) => knownKeys.get(key) ?? knownKeys.get(normalise(key));
const getRank = (key: string): number => (ownKeys.includes(key) ? 0 : (match(key)?.rank ?? 0));
const isBetter = (key: string, other: string): boolean =>
  getRank(key) === getRank(other) ? key < other : getRank(key) < getRank(other);
const getValue = (entry: Entry): string => entry[1].trim();

export function readHolder(data: Readonly<Record<string, string>> | null | undefined): TicketHolder {
  const all = Object.entries(data ?? {}).filter((entry) => getValue(entry) !== '');
  const parts = findNameEntries(all).filter((entry) => entry !== undefined);
  return { name: parts.map(getValue).join(' '), entries: all.filter((entry) => !parts.includes(entry)) };
}

/** Returns the data that the API will give to the ticket of a walk-in. */
export const writeHolder = (holder: { readonly firstName: string; readonly surname: string }) => ({
  name: `${holder.firstName} ${holder.surname}`.trim(),
});

function findNameEntries(all: Entry[]): (Entry | undefined)[] {
  const {
    Name: name,
    FullName: full,
    GivenName: given,
    Surname: surname,
    Label: label,
  } = findBestEntries(all);
  if (name && given && isSurname(getValue(name), given, surname)) return [given, name];
  if (name && surname && isGivenName(getValue(name), given, surname)) return [name, surname];
  if (name ?? full) return [name ?? full];
  if (given ?? surname) return [given, surname];
  // A ticket without a name goes by its title or else its first value, such as a number plate.
  return [label ?? all.find(([key]) => key !== 'category' && match(key)?.field !== 'Salutation')];
}

/** Returns the best entry for each field. The order of the entries does not count, as a QR code sorts them. */
function findBestEntries(all: Entry[]): Partial<Record<string, Entry>> {
  const best: Partial<Record<string, Entry>> = {};
  for (const entry of all) {
    const field = match(entry[0])?.field;
    if (!field) continue;
    const other = best[field];
    if (!other || isBetter(entry[0], other[0])) best[field] = entry;
  }
  return best;
}

const isSurname = (name: string, given: Entry, surname: Entry | undefined): boolean =>
  surname ? name === getValue(surname) : !includes(name, getValue(given));

/** Several words are a full name, because a renamed ticket's QR code can still have the former surname. */
const isGivenName = (name: string, given: Entry | undefined, surname: Entry): boolean =>
  given ? name === getValue(given) : isOneWord(name) && !includes(name, getValue(surname));

/** In a script without spaces, any name can have several words. */
const isOneWord = (name: string): boolean => name < '\u3040' && !name.includes(' ');

const normaliseWords = (name: string): string =>
  (name.match(/[^ ,]+/g) ?? []).map((word) => normalise(word) || word).join(' ');

function includes(name: string, part: string): boolean {
  // Names in scripts without spaces have no word boundaries to look for.
  if (name >= '\u3040' && name.includes(part)) return true;
  return ` ${normaliseWords(name)} `.includes(` ${normaliseWords(part)} `);
}
