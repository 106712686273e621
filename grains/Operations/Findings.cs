namespace Actors.Operations;

/// <summary>Creates findings with their texts in every language, and selects the text for a reader.</summary>
public static class Findings
{
    /// <summary>The language of <see cref="TranslatedText.Fr"/>, which is part of the wire contract.</summary>
    private const string LegacyLanguage = "fr";

    /// <summary>Creates a finding. <see cref="Finding"/> describes the parameters.</summary>
    public static Finding Create(
        string subject,
        FindingLevel level,
        LocalizableText message,
        LocalizableText? remedy = null,
        string? detail = null
    ) => new(subject, level, TranslateAll(message), remedy is null ? null : TranslateAll(remedy), detail);

    /// <summary>Returns the text in a language, or in English if the sender did not have that language.</summary>
    public static string GetText(this TranslatedText text, Language language)
    {
        if (text.Translations is not { } translations)
        {
            return language.Code == LegacyLanguage ? text.Fr : text.En;
        }

        return translations.FirstOrDefault(translation => translation.Language == language.Code)?.Text ?? text.En;
    }

    private static TranslatedText TranslateAll(LocalizableText text)
    {
        var translations = Languages
            .All.Select(language => new TextTranslation(language.Code, language.Translate(text)))
            .ToImmutableArray();
        return new(Language.English.Translate(text), Languages.Choose([LegacyLanguage]).Translate(text))
        {
            Translations = translations,
        };
    }
}
