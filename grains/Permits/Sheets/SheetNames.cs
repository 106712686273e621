namespace Actors.Permits;

/// <summary>Converts a title to a valid Excel worksheet name.</summary>
internal static class SheetNames
{
    private const int MaxLength = 31;

    // Excel forbids these characters. An apostrophe is allowed inside a name, but would need escaping in formulas.
    private const string ForbiddenCharacters = @"\/?*[]:'";

    /// <summary>Removes forbidden characters from a title and truncates it to 31 characters.</summary>
    /// <param name="number">Numbers sheets that share a title. For example, 2 gives <c>Open alerts (2)</c>.</param>
    public static string Create(string title, int number = 1)
    {
        var suffix = number == 1 ? "" : $" ({number})";
        var characters = title
            .Where(character => !ForbiddenCharacters.Contains(character, StringComparison.Ordinal))
            .Take(MaxLength - suffix.Length);
        return string.Concat(characters) + suffix;
    }
}
