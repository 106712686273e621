namespace Actors.Operations;

/// <summary>A text in English and in French.</summary>
[GenerateSerializer, Immutable, Alias("actors.operations.bilingual")]
public sealed record Bilingual(string En, string Fr);
