using Actors.Mail;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Removes what a backup must not contain from its copy of the database.</summary>
internal static class BackupCleaner
{
    private static readonly string[] s_transientTables =
    [
        "cluster_process",
        "console_session",
        "staff_link",
        "staff_challenge",
    ];

    /// <summary>
    /// Deletes process heartbeats, console sessions, one-time credentials and the parts of unfinished uploads. After a
    /// restore, the status page would otherwise report old processes as missing, users who had signed out would be
    /// signed in again, and a link that has set a password would work again. Emails with such links go too, because
    /// their secrets could still be used on the running installation.
    /// </summary>
    public static void DeleteTransientRows(SqliteConnection copy, UploadStorage? uploads)
    {
        // The backup before an upgrade can have a format that lacks some of these.
        foreach (var table in s_transientTables.Where(table => Schema.HasTable(copy, table)))
        {
            copy.Execute($"DELETE FROM {table}");
        }

        if (Schema.HasTable(copy, "setting"))
        {
            // After a restore, these would describe another cluster's backups, or older ones than the restored one.
            copy.Execute(
                "DELETE FROM setting WHERE name IN (@last, @failure)",
                new { last = ClusterBackupCatalog.LastSetting, failure = ClusterBackupCatalog.FailureSetting }
            );
        }

        var (sql, parameters) = SqlStatement.Join([MailStatements.DeleteByPrefix(StaffLink.MailIdPrefix)]);
        copy.Execute(sql, parameters);
        if (uploads is not null && Schema.HasTable(copy, uploads.ChunkTable))
        {
            copy.Execute(
                $"DELETE FROM {uploads.ChunkTable} WHERE name NOT IN (SELECT name FROM {uploads.ContentTable})"
            );
        }
    }

    /// <summary>
    /// Rebuilds the database files from their live rows, because deleted rows remain in unused space. The files must be
    /// closed.
    /// </summary>
    public static void RemoveRemnants(string folder)
    {
        foreach (var name in (string[])[SqliteDatabase.TablesFileName, SqliteDatabase.StateFileName])
        {
            var file = Path.Combine(folder, name);
            var rebuilt = $"{file}.rebuilt";
            using (var source = SqliteDatabase.Connect(file))
            {
                // A plain VACUUM would put a copy with the signing keys into the system's temporary folder.
                source.Execute("VACUUM INTO @rebuilt", new { rebuilt });
            }

            using (var target = SqliteDatabase.Connect(rebuilt))
            {
                // VACUUM INTO does not preserve the journal mode.
                target.Execute("PRAGMA journal_mode = WAL");
            }

            File.Move(rebuilt, file, overwrite: true);
        }
    }
}
