const nameFieldPattern = /^(name|nom complet|full name|fullname|display_name|nom|last_name|title|titre)$/i;
const givenNameFieldPattern = /^(prénom|prenom|first_name|firstname|given_name|given name)$/i;

/**
 * Splits the fields of a certificate's QR code into the attendee's name and the other fields. If no field
 * looks like a name, the first field other than the category is used.
 */
export function splitNameFromData(data: Readonly<Record<string, string>> | null | undefined) {
  const all = Object.entries(data ?? {}).filter(([, value]) => value.trim() !== '');
  const given = all.find(([key]) => givenNameFieldPattern.test(key.trim()));
  const family =
    all.find(([key]) => nameFieldPattern.test(key.trim())) ??
    (given ? undefined : all.find(([key]) => key !== 'category'));
  const parts = [given?.[1], family?.[1]].filter((part) => part !== undefined);
  return { name: parts.join(' '), entries: all.filter((entry) => entry !== given && entry !== family) };
}

/**
 * Returns the start of a certificate's UUID, such as "3f2a9c1e…", for an attendee with no name. The full UUID
 * is a credential, so it is not shown.
 */
export const formatShortId = ({ certificate }: { readonly certificate: string }): string =>
  `${certificate.slice(0, 8)}…`;
