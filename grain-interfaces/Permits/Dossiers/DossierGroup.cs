namespace Actors.Permits;

/// <summary>A French department (administrative area). The source data calls it a group.</summary>
/// <param name="Id">
/// The department number, such as <c>75</c>, at most 32 characters. Empty if the source has none.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.permits.group")]
public sealed record DossierGroup(string Id, string Label);
