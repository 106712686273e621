namespace Actors.Permits;

/// <summary>An accepted, refused or dismissed dossier, as the dashboard reads it.</summary>
internal sealed record DecidedDossier(
    string Key,
    DossierGroup Group,
    DateTimeOffset? InitiatedAt,
    DateTimeOffset? ReceivedAt,
    DateTimeOffset ProcessedAt
);
