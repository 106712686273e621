namespace Actors.Localization;

/// <summary>
/// Creates texts that are translated later, such as error messages. Every project imports these methods statically.
/// </summary>
/// <remarks>
/// The English texts must be string literals, because the build extracts them from the source code. Placeholders are
/// named, as in <c>"Hello {name}"</c>, and take their values in order of first appearance, as in log messages. A value
/// can be another <see cref="LocalizableText"/>.
/// </remarks>
public static class LocalizableTexts
{
    public static LocalizableText Translatable(string english, params object?[] values) => new(english, values);

    /// <summary>
    /// Creates a text with plural forms. The placeholder <c>{count}</c> is filled from <paramref name="count"/>, and
    /// all others from <paramref name="values"/>.
    /// </summary>
    public static LocalizableText TranslatablePlural(
        string singular,
        string plural,
        long count,
        params object?[] values
    ) => new(singular, values) { EnglishPlural = plural, Count = count };

    /// <summary>Creates a text whose English wording has several meanings, each with its own translation.</summary>
    /// <param name="context">A word or two that tell the translator which meaning is intended.</param>
    public static LocalizableText TranslatableIn(string context, string english, params object?[] values) =>
        new(english, values) { Context = context };

    /// <summary>Joins one or more complete sentences with spaces.</summary>
    public static LocalizableText JoinSentences(IEnumerable<LocalizableText> sentences) =>
        sentences.Aggregate((first, second) => new LocalizableText("{first} {second}", [first, second]));

    /// <summary>Joins one or more items of a list.</summary>
    public static LocalizableText JoinWithCommas(IEnumerable<LocalizableText> items) =>
        items.Aggregate((first, second) => new LocalizableText("{first}, {second}", [first, second]));

    /// <summary>Wraps a text that has no translation, such as a name or a message from another system.</summary>
    public static LocalizableText Verbatim(string text) => new("{text}", [text]);
}
