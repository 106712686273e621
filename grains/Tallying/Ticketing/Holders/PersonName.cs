namespace Actors.Tallying.Ticketing;

/// <summary>An attendee's name and, where they are known, its parts.</summary>
/// <param name="Given">The given name, or an empty string if it is not known.</param>
/// <param name="Surname">The surname, or an empty string if it is not known.</param>
/// <param name="Full">The name as it is displayed, or an empty string if the ticket has none.</param>
public sealed record PersonName(string Given, string Surname, string Full)
{
    // The keys under which API clients store the parts of a name. The import's own keys come first.
    private static readonly string[] s_givenKeys =
    [
        Attendee.GivenNameField,
        "first_name",
        "firstname",
        "given name",
        "prénom",
        "prenom",
    ];
    private static readonly string[] s_surnameKeys =
    [
        Attendee.SurnameField,
        "last_name",
        "lastname",
        "surname",
        "nom",
        Attendee.NameField,
    ];

    /// <summary>
    /// A key that sorts by surname and then by given name, in ordinal order. If the surname is not known, the last word
    /// is taken for it, except in scripts that write the surname first.
    /// </summary>
    public string SortKey
    {
        get
        {
            if (Surname.Length > 0)
            {
                return $"{NameKey.From(Surname)} {NameKey.From(Given)}";
            }

            var lastSpace = Full.LastIndexOf(' ');
            var startsWithSurname =
                lastSpace < 0 || IsSurnameFirst(Full) || Full.Contains(", ", StringComparison.Ordinal);
            return startsWithSurname
                ? string.Join(' ', Full.Split(' ').Select(NameKey.From))
                : $"{NameKey.From(Full[(lastSpace + 1)..])} {NameKey.From(Full[..lastSpace])}";
        }
    }

    /// <summary>
    /// Reads the name of a certificate. The parts are used only while they make up the full name, because a client can
    /// correct the full name without knowing about them.
    /// </summary>
    public static PersonName From(ImmutableArray<TextPair> data, ImmutableArray<TextPair> metadata)
    {
        var full = Attendee.FindName(data) ?? "";
        foreach (var fields in new[] { metadata, data })
        {
            var given = Find(fields, s_givenKeys);
            var surname = Find(fields, s_surnameKeys);

            // The key "name" or "nom" on its own holds the full name.
            var hasParts = given.Length > 0 || Find(fields, [Attendee.SurnameField]).Length > 0;
            if (hasParts && MakeUp(full, given, surname))
            {
                return new(given, surname, full);
            }
        }

        return new("", "", full);
    }

    /// <summary>
    /// Builds a full name. Chinese, Japanese and Korean names begin with the surname, and have no space after a surname
    /// of one character.
    /// </summary>
    public static string Join(string given, string surname)
    {
        given = given.Trim();
        surname = surname.Trim();
        if (!IsSurnameFirst(given) || !IsSurnameFirst(surname))
        {
            return $"{given} {surname}".Trim();
        }

        return surname.Length == 1 ? $"{surname}{given}" : $"{surname} {given}";
    }

    /// <summary>Returns whether a full name consists of exactly these parts, in either order.</summary>
    public static bool MakeUp(string full, string given, string surname)
    {
        var letters = Compact(full);
        return letters.Length > 0 && (letters == Compact(given + surname) || letters == Compact(surname + given));
    }

    private static string Compact(string text) => string.Concat(text.Replace(',', ' ').Split());

    /// <summary>Returns whether a text begins in hiragana, Han characters or hangul.</summary>
    /// <remarks>Katakana is left out, because it spells foreign names, which keep their own order.</remarks>
    private static bool IsSurnameFirst(string text) =>
        text is [(>= '\u3041' and <= '\u309F') or (>= '\u3400' and <= '\u9FFF') or (>= '\uAC00' and <= '\uD7A3'), ..];

    private static string Find(ImmutableArray<TextPair> fields, ReadOnlySpan<string> keys)
    {
        foreach (var key in keys)
        {
            foreach (var pair in fields)
            {
                if (
                    key.Equals(pair.Key.Trim(), StringComparison.OrdinalIgnoreCase)
                    && !string.IsNullOrWhiteSpace(pair.Value)
                )
                {
                    return pair.Value.Trim();
                }
            }
        }

        return "";
    }
}
