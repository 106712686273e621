namespace Actors.Permits;

/// <summary>One category of a monthly report, such as the refused dossiers.</summary>
/// <param name="Keys">
/// The dossier keys, ordered by decision time, followed by a <see cref="RemovedKey"/> for each dossier that no longer
/// exists. The length is the number of dossiers.
/// </param>
/// <param name="Nationalities">The counts per nationality, ordered by descending count and then by name.</param>
public sealed record ReportCategory(ImmutableArray<string> Keys, ImmutableArray<NationalityCount> Nationalities)
{
    internal const string RemovedKey = "";

    /// <summary>Returns the keys without the placeholders of removed dossiers.</summary>
    internal IEnumerable<string> GetKnownKeys() => Keys.Where(key => key != RemovedKey);

    /// <summary>Replaces keys by placeholders, in the order in which a recomputation would list them.</summary>
    internal ReportCategory WithoutKeys(IReadOnlySet<string> removed) =>
        this with
        {
            Keys = [.. Keys.Select(key => removed.Contains(key) ? RemovedKey : key).OrderBy(key => key == RemovedKey)],
        };
}
