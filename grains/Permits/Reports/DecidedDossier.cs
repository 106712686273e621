namespace Actors.Permits;

/// <summary>An accepted, refused or dismissed dossier, with only the fields that reports and dashboards need.</summary>
internal sealed record DecidedDossier(
    string Key,
    DossierGroup Group,
    DossierState State,
    DateTimeOffset? InitiatedAt,
    DateTimeOffset? ReceivedAt,
    DateTimeOffset ProcessedAt,
    DateOnly? Starts,
    DateOnly? Ends,
    string? Nationality
);
