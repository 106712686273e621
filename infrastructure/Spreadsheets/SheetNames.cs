namespace Actors.Spreadsheets;

/// <summary>Converts a title to a valid Excel worksheet name. Every translated name must go through it.</summary>
public static class SheetNames
{
    private const int MaxLength = 31;
    private const string FallbackName = "Sheet";

    // Excel forbids these characters. An apostrophe is allowed inside a name, but would need escaping in formulas.
    private const string ForbiddenCharacters = @"\/?*[]:'";

    /// <summary>Removes forbidden characters from a title and truncates it to 31 characters.</summary>
    /// <param name="number">Numbers sheets that share a title. For example, 2 gives <c>Open alerts (2)</c>.</param>
    public static string Create(string title, int number = 1)
    {
        var suffix = number == 1 ? "" : $" ({number})";
        var characters = BidiText
            .RemoveMarks(title)
            .Where(character => !ForbiddenCharacters.Contains(character, StringComparison.Ordinal))
            .Where(character => !char.IsControl(character))
            .Take(MaxLength - suffix.Length);
        var name = string.Concat(characters);
        return (string.IsNullOrWhiteSpace(name) ? FallbackName : name) + suffix;
    }
}
