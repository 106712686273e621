namespace Actors.Permits;

/// <summary>One category of a monthly report, such as the refused dossiers.</summary>
/// <param name="Keys">The dossier keys, ordered by decision time.</param>
/// <param name="Nationalities">The counts per nationality, ordered by descending count and then by name.</param>
public sealed record ReportCategory(ImmutableArray<string> Keys, ImmutableArray<NationalityCount> Nationalities);
