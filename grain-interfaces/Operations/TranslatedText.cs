using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>
/// A text in every available language. It is used when the user's language is not known where the text is created, such
/// as in a silo.
/// </summary>
/// <param name="En">The text in English.</param>
/// <param name="Fr">The text in French.</param>
/// <param name="Translations">The text in each language. HTTP responses contain only English and French.</param>
[GenerateSerializer, Immutable, Alias("actors.operations.translated-text")]
public sealed record TranslatedText(
    string En,
    string Fr,
    [property: JsonIgnore] ImmutableArray<TextTranslation> Translations
);
