namespace Actors.Storage;

/// <summary>
/// Strips NUL characters, which PostgreSQL rejects, and truncates user input so that it fits in an indexed column.
/// </summary>
public static class ColumnText
{
    public const int MaxLength = 200;

    public static string Truncate(string text) => Truncate(text, MaxLength);

    public static string Truncate(string text, int maxLength)
    {
        text = text.Replace("\0", "", StringComparison.Ordinal);
        var length = Math.Min(text.Length, maxLength);
        var splitsSurrogatePair = length > 0 && length < text.Length && char.IsHighSurrogate(text[length - 1]);
        if (splitsSurrogatePair)
        {
            length--;
        }

        return text[..length];
    }
}
