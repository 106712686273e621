namespace Actors.Operations;

/// <summary>A text in one language.</summary>
/// <param name="Language">The BCP 47 tag of the language.</param>
[GenerateSerializer, Immutable, Alias("actors.operations.translation")]
public sealed record TextTranslation(string Language, string Text);
