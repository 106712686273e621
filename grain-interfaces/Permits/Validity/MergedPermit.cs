namespace Actors.Permits;

/// <summary>A term that version 2.0 stored as a permit of its own. Its number and code still pass the check.</summary>
[GenerateSerializer, Immutable, Alias("actors.permits.merged")]
public sealed record MergedPermit(long Number, string? CheckCode, PermitTerm Term, string? Purpose, string? Reference);
