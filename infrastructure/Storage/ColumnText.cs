namespace Actors.Storage;

/// <summary>
/// Makes user input safe to store in an indexed column. It truncates the text and removes NUL characters, which
/// PostgreSQL rejects.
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
