namespace Actors.Permits;

/// <summary>The dossiers that had the same outcome.</summary>
/// <param name="Keys">The dossier keys, ordered by decision time.</param>
/// <param name="Nationalities">The counts per nationality, ordered by descending count and then by name.</param>
public sealed record ReportCount(ImmutableArray<string> Keys, ImmutableArray<NationalityCount> Nationalities);
