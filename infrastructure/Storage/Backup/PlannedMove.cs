using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Checks an operator's statement that Actors was stopped before a backup, and has not run since.</summary>
/// <param name="target">
/// Where the backup is restored. Its data folder can still hold the database that was backed up.
/// </param>
internal sealed class PlannedMove(BackupSource target)
{
    /// <summary>The command <c>backup</c> audits itself after it has copied the data.</summary>
    private static readonly string[] s_ignoredTables = ["audit_event", "audit_subject", "log_head"];

    /// <summary>Returns false if anything shows that the backup lacks later changes.</summary>
    /// <param name="backupFolder">The unpacked backup, before it is upgraded.</param>
    public bool IsCurrent(BackupManifest manifest, string backupFolder)
    {
        try
        {
            if (!HoldsSameInstallation(backupFolder))
            {
                return !manifest.WasInUse;
            }

            // A restore into the embedded database holds the lock itself.
            if (target.ConnectionString is not null && SqliteDatabase.IsLocked(target.DataPath))
            {
                return false;
            }

            return WasWrittenAfter(manifest.MadeAt) ? HasSameRows(backupFolder) : !manifest.WasInUse;
        }
        catch (Exception exception) when (exception is SqliteException or InvalidDataException)
        {
            // The data has another format or is damaged, so it is not what was backed up.
            return false;
        }
    }

    private static bool HaveSameRows(string file, string otherFile)
    {
        using var connection = SqliteDatabase.Connect(file);
        connection.Execute("ATTACH DATABASE @otherFile AS other", new { otherFile });
        var tables = connection.Query<string>(
            "SELECT name FROM other.sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'"
        );
        return tables.Except(s_ignoredTables, StringComparer.Ordinal).All(IsSame);

        bool IsSame(string table)
        {
            // The command also records when it made the backup.
            var filter = table == "setting" ? "WHERE name NOT LIKE '%backup%'" : "";
            var own = $"SELECT * FROM main.\"{table}\" {filter}";
            var other = $"SELECT * FROM other.\"{table}\" {filter}";
            return !connection.ExecuteScalar<bool>(
                $"SELECT EXISTS ({own} EXCEPT {other}) OR EXISTS ({other} EXCEPT {own})"
            );
        }
    }

    private bool HoldsSameInstallation(string backupFolder)
    {
        using var embedded = new ReplacedDatabase(target.DataPath);
        using var backup = new ReplacedDatabase(backupFolder);
        return !File.Exists(Path.Combine(target.DataPath, SqliteDatabase.RestoreMarkerFileName))
            && InstallationIdentity.TryRead(embedded) is { } identity
            && InstallationIdentity.TryRead(backup)?.IsSameAs(identity) is true;
    }

    /// <summary>An older database is what an earlier move has left, and not the source of this one.</summary>
    private bool WasWrittenAfter(DateTimeOffset time) =>
        new DirectoryInfo(target.DataPath)
            .EnumerateFiles()
            .Any(file =>
                file is { Extension: ".db" or ".db-wal", Length: > 0 } && file.LastWriteTimeUtc > time.UtcDateTime
            );

    private bool HasSameRows(string backupFolder)
    {
        var folder = OwnerOnlyFile.CreateFolder(Path.Combine(backupFolder, "source"));
        try
        {
            SqliteSnapshot.Write(target.DataPath, folder, allowOlderSchema: true);
            using (var source = SqliteDatabase.ConnectToBoth(folder))
            {
                BackupCleaner.DeleteTransientRows(source, target.Uploads);
            }

            string[] names = [SqliteDatabase.TablesFileName, SqliteDatabase.StateFileName];
            return Array.TrueForAll(names, name =>
                HaveSameRows(Path.Combine(backupFolder, name), Path.Combine(folder, name))
            );
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
