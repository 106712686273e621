namespace Actors.Migrations;

/// <summary>
/// Reads the journals of the releases from 0.1 to 2.3. Most of them replaced the scripts before their own with
/// baselines, so a baseline in the journal stands for all steps up to it.
/// </summary>
internal static class FormerJournals
{
    /// <summary>The last baseline that each release ran, and how the IDs of the last steps in it begin.</summary>
    private static readonly (string Script, string Includes)[] s_baselines =
    [
        ("tables/016-printers.sql", "0.1/"),
        ("tables/tallying-001-baseline.sql", "2.0/0"),
        ("tables/tallying-100-baseline.sql", "2.1/"),
        ("tables/tallying-115-baseline.sql", "2.2/"),
    ];

    /// <summary>Returns the steps that a journal shows as applied, or none if it has no complete baseline.</summary>
    public static IEnumerable<Step> ListApplied(IReadOnlySet<string> journal)
    {
        var includes = s_baselines.LastOrDefault(baseline => journal.Contains(baseline.Script)).Includes;
        if (includes is null)
        {
            return [];
        }

        var last = Chain.Steps.Last(step => step.Id.StartsWith(includes, StringComparison.Ordinal));
        var included = Chain.Steps.IndexOf(last) + 1;
        return Chain.Steps.Where((step, index) => index < included || step.FormerIds.Any(journal.Contains));
    }

    /// <summary>Returns whether an entry is in the form of these releases, which began with a folder's name.</summary>
    public static bool IsEntry(string entry) => entry.Split('/') is ["tables" or "postgres" or "sqlite-orleans", _];

    /// <summary>Returns the only entry in the journal of a release's <c>state.db</c>.</summary>
    public static string GetStateEntry(Version release) =>
        release.Major < 2 ? "sqlite-orleans/001-orleans.sql" : "sqlite-orleans/orleans-001-baseline.sql";
}
