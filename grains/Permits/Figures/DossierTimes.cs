namespace Actors.Permits;

/// <summary>What the figures read of a dossier.</summary>
/// <param name="SubmittedAt">When it was submitted or, failing that, when its review began. Null if neither is known.</param>
/// <param name="ProcessedAt">When it was decided. A dossier that was reopened can still have one.</param>
internal sealed record DossierTimes(
    string GroupId,
    DossierState State,
    DateTimeOffset? SubmittedAt,
    DateTimeOffset? ProcessedAt
);
