namespace Actors.Api.Tallying;

/// <summary>The readers whose passes are revoked. Phones forward this list, and the newest version wins.</summary>
/// <param name="Readers">The public IDs of the revoked readers.</param>
/// <param name="Issued">The issue time, in seconds since the Unix epoch.</param>
internal sealed record Revocations(string Kind, ImmutableArray<Guid> Readers, decimal Issued);
