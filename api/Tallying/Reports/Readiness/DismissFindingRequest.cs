namespace Actors.Api.Tallying.Reports;

/// <summary>The facts that the caller accepts.</summary>
/// <param name="Fingerprint">The finding's <c>fingerprint</c>, from the list of findings.</param>
public sealed record DismissFindingRequest([property: Required, MaxLength(100)] string Fingerprint);
