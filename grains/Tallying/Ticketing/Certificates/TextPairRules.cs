namespace Actors.Tallying.Ticketing;

/// <summary>Validates the keys and values of a ticket's data and metadata.</summary>
public static class TextPairRules
{
    private const int MaxKeyLength = 100;

    public static LocalizableText? FindError(TextPair pair)
    {
        if (pair.Key.Length is 0 or > MaxKeyLength || !TextRules.IsSingleLine(pair.Key))
        {
            return Translatable(
                "Keys in 'data' and 'metadata' must be a single line of 1 to {max} characters.",
                MaxKeyLength
            );
        }

        return TextRules.IsMultilineText(pair.Value)
            ? null
            : Translatable("{field} must not contain control characters.", $"'{pair.Key}'");
    }
}
