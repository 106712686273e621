namespace Actors.Tallying;

/// <summary>One field of a certificate's data or metadata.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.text-pair")]
public sealed record TextPair(string Key, string Value);
