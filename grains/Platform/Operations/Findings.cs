namespace Actors.Operations;

/// <summary>
/// Creates findings with their texts in every language, and later selects the text in the user's language.
/// </summary>
public static class Findings
{
    /// <summary>Creates a finding. <see cref="Finding"/> describes the parameters.</summary>
    public static Finding Create(
        string subject,
        FindingLevel level,
        LocalizableText message,
        LocalizableText? remedy = null,
        string? detail = null
    ) =>
        new(subject, level, TranslateAll(message), remedy is null ? null : TranslateAll(remedy), detail)
        {
            Kind = message.English,
            MessageWithoutNames = message.Values.Count == 0 ? null : TranslateAll(message.WithoutNames()),
        };

    /// <summary>Returns the text in the given language, or in English if it has no such translation.</summary>
    public static string GetText(this TranslatedText text, Language language) =>
        text.Translations.FirstOrDefault(translation => translation.Language == language.Code)?.Text ?? text.En;

    /// <summary>Creates a text from its translations, which include the English one.</summary>
    internal static TranslatedText Combine(ImmutableArray<TextTranslation> translations)
    {
        var english = translations.First(translation => translation.Language == Language.English.Code).Text;
        var french = translations.FirstOrDefault(translation => translation.Language == "fr")?.Text;
        return new(english, french ?? english, translations);
    }

    private static TranslatedText TranslateAll(LocalizableText text) =>
        Combine([.. Languages.All.Select(language => new TextTranslation(language.Code, language.Translate(text)))]);
}
