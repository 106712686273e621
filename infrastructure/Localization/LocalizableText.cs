namespace Actors.Localization;

/// <summary>
/// An English text and the values of its placeholders, kept untranslated until the user's language is known. Create one
/// with <see cref="LocalizableTexts"/>, and translate it with <see cref="Language.Translate"/>.
/// </summary>
public sealed class LocalizableText
{
    internal LocalizableText(string english, object?[] values)
    {
        English = english;
        Values = values;
    }

    /// <summary>The English text with its placeholders, which is the <c>msgid</c> in the catalogs.</summary>
    public string English { get; }

    /// <summary>The values of the placeholders, in the order in which they first appear in the English text.</summary>
    public IReadOnlyList<object?> Values { get; }

    /// <summary>The <c>msgctxt</c>, which distinguishes equal English texts with different meanings, or null.</summary>
    internal string? Context { get; init; }

    /// <summary>The English plural, or null if the text has no plural forms.</summary>
    internal string? EnglishPlural { get; init; }

    /// <summary>The number that selects the plural form and replaces <c>{count}</c>.</summary>
    internal long Count { get; init; }

    /// <summary>Returns the text with an ellipsis for each value that could be a name. Whole numbers stay.</summary>
    public LocalizableText WithoutNames()
    {
        var values = Values.Select(value =>
            value switch
            {
                LocalizableText inner => inner.WithoutNames(),
                int or long => value,
                _ => (object)"…",
            }
        );
        return new LocalizableText(English, [.. values])
        {
            Context = Context,
            EnglishPlural = EnglishPlural,
            Count = Count,
        };
    }

    /// <summary>Returns the text in English, with its placeholders filled in.</summary>
    public override string ToString() => Language.English.TranslatePlain(this);
}
