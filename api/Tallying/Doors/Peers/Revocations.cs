namespace Actors.Api.Tallying.Doors;

/// <summary>
/// The list of readers whose peer credentials are no longer valid. Phones forward the list to each other and keep the
/// newest version.
/// </summary>
/// <param name="Readers">The public IDs of the revoked readers.</param>
/// <param name="Issued">The issue time, in seconds since the Unix epoch.</param>
internal sealed record Revocations(string Kind, ImmutableArray<Guid> Readers, decimal Issued);
