using System.Diagnostics.CodeAnalysis;

namespace Actors.Printing;

/// <summary>Normalizes and compares the surnames and numbers that identify members.</summary>
public static class MemberRules
{
    /// <summary>
    /// Trims and upper-cases text for storage and comparison, and strips NUL, which PostgreSQL rejects.
    /// </summary>
    [return: NotNullIfNotNull(nameof(text))]
    public static string? Normalize(string? text) =>
        text?.Replace("\0", "", StringComparison.Ordinal).Trim().ToUpperInvariant();

    /// <summary>Trims and upper-cases a member number, and converts its digits, spaces and dashes to ASCII.</summary>
    /// <remarks>
    /// Spreadsheets group digits with Unicode spaces, but the database lookup ignores only ASCII spaces and dashes.
    /// </remarks>
    public static string? NormalizeNumber(string? text) =>
        text is null ? null : string.Concat(Normalize(TypedCode.Normalize(text)).Select(NormalizeSeparator));

    /// <summary>Returns the key under which wrong guesses about a surname count. All its spellings share it.</summary>
    public static string GetGuessKey(string surname)
    {
        const int MaxLength = 64;
        var key = NameKey.From(Normalize(surname));
        return key.Length > MaxLength ? key[..MaxLength] : key;
    }

    /// <summary>
    /// Returns whether the file's owner has this upper-case surname. A null surname matches any file.
    /// </summary>
    public static bool MatchesSurname(PrintFileInfo file, string? surname) =>
        surname is null || (file.Owner is { } owner && NameKey.AreSame(owner.Surname, surname));

    public static bool HaveDuplicateNumbers(ImmutableArray<NewMember> members) =>
        HasDuplicates(members.Select(member => member.UnionNumber))
        || HasDuplicates(members.Select(member => member.StudentNumber));

    private static bool HasDuplicates(IEnumerable<string?> numbers) =>
        numbers.OfType<string>().CountBy(static number => number).Any(static count => count.Value > 1);

    private static char NormalizeSeparator(char character)
    {
        if (char.IsWhiteSpace(character))
        {
            return ' ';
        }

        return char.GetUnicodeCategory(character) is UnicodeCategory.DashPunctuation ? '-' : character;
    }
}
