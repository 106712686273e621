namespace Actors.Permits;

/// <summary>A term that was issued as a permit of its own, with the number and code that its sheet shows.</summary>
/// <remarks>The holder still has that sheet, so it passes the check for as long as the permit does.</remarks>
[GenerateSerializer, Immutable, Alias("actors.permits.merged")]
public sealed record MergedPermit(long Number, string? CheckCode, PermitTerm Term, string? Purpose, string? Reference);
