using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>
/// A text in every available language. It is used when the user's language is not known where the text is created, such
/// as in a silo.
/// </summary>
/// <param name="En">The text in English.</param>
/// <param name="Fr">The text in French.</param>
/// <remarks>HTTP clients and processes of version 0.1.0 read only <c>En</c> and <c>Fr</c>.</remarks>
[GenerateSerializer, Immutable, Alias("actors.operations.bilingual")]
public sealed record TranslatedText(string En, string Fr)
{
    /// <summary>The text in each language, or null if it comes from a silo of version 0.1.0.</summary>
    [Id(0), JsonIgnore]
    public ImmutableArray<TextTranslation>? Translations { get; init; }
}
