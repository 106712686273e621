const nameFieldPattern = /^(name|nom complet|full name|fullname|display_name|nom|last_name|title|titre)$/i;
const givenNameFieldPattern = /^(prénom|prenom|first_name|firstname|given_name|given name)$/i;

/**
 * Splits the fields of a certificate's QR code into the attendee's name and the other fields. If no field
 * looks like a name, the first field is used.
 */
export function splitNameFromData(data: Readonly<Record<string, string>> | null | undefined) {
  const all = Object.entries(data ?? {}).filter(([, value]) => value.trim() !== '');
  const given = all.find(([key]) => givenNameFieldPattern.test(key.trim()));
  const family = all.find(([key]) => nameFieldPattern.test(key.trim())) ?? (given ? undefined : all[0]);
  const parts = [given?.[1], family?.[1]].filter((part) => part !== undefined);
  return { name: parts.join(' '), entries: all.filter((entry) => entry !== given && entry !== family) };
}

/**
 * Returns the first eight characters of a certificate's UUID, to display when the attendee has no name. The
 * full UUID is not shown, because it is a credential.
 */
export const formatShortId = ({ certificate }: { readonly certificate: string }): string =>
  `${certificate.slice(0, 8)}…`;
