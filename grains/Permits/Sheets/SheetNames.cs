namespace Actors.Permits;

/// <summary>Makes translated texts valid as worksheet names.</summary>
internal static class SheetNames
{
    private const int MaxLength = 31;

    // Excel forbids these characters. An apostrophe is allowed inside a name, but would need escaping in formulas.
    private const string ForbiddenCharacters = @"\/?*[]:'";

    /// <param name="number">The one-based position among the sheets that have this title.</param>
    public static string Create(string title, int number = 1)
    {
        var suffix = number == 1 ? "" : $" ({number})";
        var characters = title
            .Where(character => !ForbiddenCharacters.Contains(character, StringComparison.Ordinal))
            .Take(MaxLength - suffix.Length);
        return string.Concat(characters) + suffix;
    }
}
