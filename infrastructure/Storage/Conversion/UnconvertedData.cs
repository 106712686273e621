using System.Data.Common;
using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>
/// Finds data of version 0.1.0 in a database of version 1.0.0. That version converted some of it in the background and
/// interpreted the rest when reading. Later versions do neither.
/// </summary>
internal static class UnconvertedData
{
    /// <summary>True only if the database was in use before version 1.0.0.</summary>
    /// <remarks>
    /// Most checks depend on it, because their conditions can also hold in a database that version 1.0.0 created. For
    /// example, that version marks its background migrations as complete only after half an hour.
    /// </remarks>
    private const string WasUpgraded = "EXISTS (SELECT 1 FROM retention_confirmation)";

    /// <param name="connection">A connection that sees both the application tables and the grain state.</param>
    /// <exception cref="InvalidDataException">The database holds such data. The message lists the remedies.</exception>
    public static void ThrowIfAny(DbConnection connection)
    {
        var findings = ListChecks(connection is NpgsqlConnection)
            .Where(check => connection.ExecuteScalar<bool>($"SELECT {check.Condition}", commandTimeout: 0))
            .Select(check => check.Advice)
            .ToList();
        if (findings.Count > 0)
        {
            throw new InvalidDataException(
                "The database still holds unconverted data from version 0.1.0, and was not modified. "
                    + "Start version 1.0.0 again and do the following, then repeat the upgrade. "
                    + string.Join(' ', findings)
            );
        }
    }

    private static Check[] ListChecks(bool isPostgres)
    {
        return
        [
            new(
                $"""
                EXISTS (SELECT 1 FROM tally_event WHERE zone IS NULL OR (number IS NOT NULL AND state IS NULL))
                OR EXISTS (SELECT 1 FROM tally_exit_reader)
                OR ({WasUpgraded} AND EXISTS (SELECT 1 FROM tally_reader_list WHERE settings LIKE '%"CreatedAt":null%'))
                OR EXISTS (
                  SELECT 1 FROM grain_state WHERE grain_type = 'campaign-counts'
                  AND key NOT IN (SELECT key FROM grain_state WHERE grain_type = 'campaign-zone-counts'))
                """,
                "Export and delete the events that have scans or scanners from before version 1.0.0."
            ),
            new(
                "EXISTS (SELECT 1 FROM retention_confirmation WHERE confirmed_at IS NULL)",
                "Confirm the retention periods in the console."
            ),
            new(
                $"""
                {WasUpgraded} AND (
                  (SELECT count(*) FROM setting WHERE name IN (
                    'tally-lists-migrated', 'meetings-listed', 'meeting-records-indexed', 'push-users-migrated',
                    'print-expiry-migrated')) < 5
                  OR EXISTS (SELECT 1 FROM print_member WHERE used_at IS NULL)
                  OR EXISTS (SELECT 1 FROM permit_alert WHERE handled IS NULL))
                """,
                "Let it run for two hours, so that its background migrations finish."
            ),
            new(
                $"{WasUpgraded} AND EXISTS (SELECT 1 FROM print_file_expiry WHERE created_at = 0)",
                "Wait until the print files from before version 1.0.0 have expired."
            ),
            new(
                $"{WasUpgraded} AND EXISTS (SELECT 1 FROM push_message WHERE reference IS NULL)",
                "Open the list of sent notifications in the console."
            ),
            new(
                $"{WasUpgraded} AND EXISTS (SELECT 1 FROM notification WHERE devices IS NULL)",
                "Let retention delete the notifications from before version 1.0.0."
            ),
            new(
                $"""
                {WasUpgraded} AND (
                  EXISTS (SELECT 1 FROM permit_alert WHERE {AsText("record")} LIKE '%"closedBecause":"%')
                  OR EXISTS (SELECT 1 FROM permit_case WHERE {AsText("faults")} NOT LIKE '["[%'))
                """,
                "Erase the dossiers whose faults or closed alerts date from before version 1.0.0."
            ),
            new(
                $"""
                {WasUpgraded} AND EXISTS (
                  SELECT 1 FROM grain_state WHERE grain_type = 'meeting'
                  AND payload NOT LIKE '%"UsedServers":[%' AND payload NOT LIKE '%"Meeting":null%')
                """,
                "Erase the meetings from before version 1.0.0. Encrypted meetings cannot be checked, so decrypt the "
                    + "stored secrets for the upgrade."
            ),
        ];

        string AsText(string column) => isPostgres ? $"convert_from({column}, 'UTF8')" : $"CAST({column} AS text)";
    }

    /// <param name="Condition">A SQL expression that is true if the database holds the data.</param>
    /// <param name="Advice">What the operator must do in version 1.0.0.</param>
    private sealed record Check(string Condition, string Advice);
}
