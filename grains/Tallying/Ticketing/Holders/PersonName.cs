namespace Actors.Tallying.Ticketing;

/// <summary>An attendee's name and, where they are known, its parts.</summary>
/// <param name="Given">The given name, or an empty string if it is not known.</param>
/// <param name="Surname">The surname, or an empty string if it is not known.</param>
/// <param name="Full">The name as it is displayed, or an empty string if the ticket has none.</param>
public sealed record PersonName(string Given, string Surname, string Full)
{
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

    /// <summary>Returns a name whose parts are not known.</summary>
    public static PersonName FromFull(string full) => new("", "", full);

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
        // Most names take this path, which does not allocate.
        if (
            given.Length > 0
            && full.StartsWith(given, StringComparison.Ordinal)
            && full.AsSpan(given.Length).TrimStart().SequenceEqual(surname)
        )
        {
            return true;
        }

        var letters = Compact(full);
        return letters.Length > 0 && (letters == Compact(given + surname) || letters == Compact(surname + given));
    }

    /// <summary>Returns whether a full name consists of a part and something more.</summary>
    /// <remarks>Names in scripts without spaces have no word boundaries to look for.</remarks>
    public static bool HasPart(string full, string part) =>
        part.Length == 0
        || (full.Length > part.Length && full[0] >= '\u3040' && full.Contains(part, StringComparison.Ordinal))
        || (
            full.Length > part.Length
            && $" {full.Replace(',', ' ')} ".Contains($" {part} ", StringComparison.OrdinalIgnoreCase)
        );

    private static string Compact(string text) => string.Concat(text.Replace(',', ' ').Split());

    /// <summary>Returns whether a text begins in hiragana, Han characters or hangul.</summary>
    /// <remarks>Katakana is left out, because it spells foreign names, which keep their own order.</remarks>
    private static bool IsSurnameFirst(string text) =>
        text is [(>= '\u3041' and <= '\u309F') or (>= '\u3400' and <= '\u9FFF') or (>= '\uAC00' and <= '\uD7A3'), ..];
}
