namespace Actors.Tallying;

/// <summary>A key-value entry in a certificate's data or metadata.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.text-pair")]
public sealed record TextPair(string Key, string Value);
