namespace Actors.Printing;

/// <summary>The names of a group, which may have been removed.</summary>
/// <param name="NameKey">The key of the present name, or null if the group was removed.</param>
/// <param name="ImportedKey">The key by which an import last found the group, or null.</param>
public sealed record GroupName(long Id, string Name, string? NameKey, string? ImportedKey)
{
    public const int MaxLength = 100;

    public bool IsRemoved => NameKey is null;

    /// <summary>Returns a name on one line, with single spaces and without invisible characters.</summary>
    public static string Tidy(string name)
    {
        var visible = name.Where(character =>
            char.IsWhiteSpace(character)
            || char.GetUnicodeCategory(character) is not (UnicodeCategory.Control or UnicodeCategory.Format)
        );
        return string.Join(' ', string.Concat(visible).Split(default(char[]), StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Returns what all spellings of a name share. It ignores case, accents, spaces and a full stop.</summary>
    /// <remarks>Unlike in a person's name, signs count: "-18" and "+18" are different groups.</remarks>
    public static string GetKey(string name) => string.Concat(Tidy(name).TrimEnd('.').EnumerateRunes().Select(GetKey));

    private static string GetKey(Rune character) =>
        Rune.GetUnicodeCategory(character) switch
        {
            UnicodeCategory.SpaceSeparator or UnicodeCategory.NonSpacingMark => "",
            UnicodeCategory.DashPunctuation => "-",
            UnicodeCategory.FinalQuotePunctuation => "'",
            _ => Actors.NameKey.From(character.ToString()),
        };
}
