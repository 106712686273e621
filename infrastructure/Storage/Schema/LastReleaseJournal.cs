using System.Data.Common;
using Dapper;

namespace Actors.Storage;

/// <summary>
/// Upgrades the journal of version 2.2. Its steps created the same tables as this version's baselines, so only their
/// names are replaced. A baseline has the number of the last step that it replaces.
/// </summary>
internal static class LastReleaseJournal
{
    /// <summary>The replaced scripts and conversions. Meetings had only its baseline, which keeps its name.</summary>
    public static ImmutableArray<string> Steps { get; } =
    [
        "tables/notifications-100-baseline.sql",
        "tables/notifications-101-series.sql",
        "tables/notifications-102-due.sql",
        "tables/permits-100-baseline.sql",
        "tables/permits-104-transfers.sql",
        "tables/platform-100-baseline.sql",
        "tables/platform-104-audit-actions.sql",
        "tables/platform-104-audit-conversion",
        "tables/platform-104-audit-indexes.sql",
        "tables/printing-100-baseline.sql",
        "tables/printing-101-later-decisions.sql",
        "tables/tallying-100-baseline.sql",
        "tables/tallying-101-privacy.sql",
        "tables/tallying-102-ticket-id.sql",
        "tables/tallying-104-as-imported.sql",
        "tables/tallying-105-series.sql",
        "tables/tallying-108-register.sql",
        "tables/tallying-110-shown-answers.sql",
        "tables/tallying-111-date-changes.sql",
        "tables/tallying-115-old-events.sql",
    ];

    /// <summary>Returns whether a database has had all steps of version 2.2, and no upgrade since.</summary>
    public static bool IsComplete(DbConnection connection) => ReadJournal(connection).IsSupersetOf(Steps);

    /// <summary>Returns whether a database has had only some steps of version 2.2, or those of 2.0 or 2.1.</summary>
    public static bool IsOlder(DbConnection connection)
    {
        var journal = ReadJournal(connection);
        return journal.Overlaps(Steps)
            ? !journal.IsSupersetOf(Steps)
            : journal.Contains("tables/platform-001-baseline.sql");
    }

    /// <summary>Records the baselines as applied, if the journal is that of version 2.2.</summary>
    /// <remarks>The caller must hold the migration lock.</remarks>
    /// <param name="scripts">The names of this version's scripts.</param>
    public static void ReplaceByBaselines(DbConnection connection, IEnumerable<string> scripts)
    {
        var journal = ReadJournal(connection);
        if (!journal.IsSupersetOf(Steps))
        {
            return;
        }

        var baselines = scripts.Where(name =>
            name.EndsWith("-baseline.sql", StringComparison.Ordinal) && !journal.Contains(name)
        );
        using var transaction = connection.BeginTransaction();
        connection.Execute(
            "DELETE FROM schemaversions WHERE scriptname = @name",
            Steps.Select(name => new { name }),
            transaction
        );
        connection.Execute(
            "INSERT INTO schemaversions (scriptname, applied) VALUES (@name, CURRENT_TIMESTAMP)",
            baselines.Select(name => new { name }),
            transaction
        );
        transaction.Commit();
    }

    private static HashSet<string> ReadJournal(DbConnection connection) =>
        UnsupportedVersions.HasTable(connection, "schemaversions")
            ? connection.Query<string>("SELECT scriptname FROM schemaversions").ToHashSet(StringComparer.Ordinal)
            : new(StringComparer.Ordinal);
}
