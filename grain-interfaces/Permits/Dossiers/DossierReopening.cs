namespace Actors.Permits;

/// <summary>A decision that was taken back. The dossier was in no backlog between the two times.</summary>
[GenerateSerializer, Immutable, Alias("actors.permits.reopening")]
public sealed record DossierReopening(DateTimeOffset DecidedAt, DateTimeOffset ReopenedAt);
