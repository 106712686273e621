namespace Actors.Api.Formats;

/// <summary>Makes a text for people acceptable without losing more of it than necessary.</summary>
public static class DisplayText
{
    private const string Ellipsis = "…";

    /// <summary>
    /// Replaces control characters with spaces, and shortens the text to a number of UTF-16 code units. A text that
    /// needs neither stays unchanged, so that a repeated request still matches what was stored.
    /// </summary>
    public static string Fit(string text, int maxLength, bool isMultiline = false)
    {
        if (text.Length <= maxLength && !text.Any(IsForbidden))
        {
            return text;
        }

        var spaced = string.Concat(text.Select(character => IsForbidden(character) ? ' ' : character));
        var words = spaced.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return Shorten(string.Join(' ', words), maxLength);

        bool IsForbidden(char character) =>
            char.IsControl(character) && !(isMultiline && character is ('\n' or '\r' or '\t'));
    }

    /// <summary>Cuts between text elements, so that an emoji or a letter with accents stays whole.</summary>
    private static string Shorten(string text, int maxLength)
    {
        if (text.Length <= maxLength)
        {
            return text;
        }

        var length = 0;
        var next = StringInfo.GetNextTextElementLength(text);
        while (next + Ellipsis.Length <= maxLength)
        {
            length = next;
            next += StringInfo.GetNextTextElementLength(text, next);
        }

        return text[..length] + Ellipsis;
    }
}
