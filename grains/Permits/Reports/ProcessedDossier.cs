namespace Actors.Permits;

/// <summary>The fields of a decided dossier that reports and dashboards need.</summary>
internal sealed record ProcessedDossier(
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
