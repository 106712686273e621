using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// The part of the replaced database that a restore compares with the backup. It is a file of its own, so that a second
/// attempt still has it after the first has moved the database away.
/// </summary>
/// <param name="Origin">
/// <see cref="ReplacedData.Continued"/> if the database is of the backup's installation. Only then are there any rows.
/// </param>
/// <param name="BackupTime">Identifies the backup from which unreadable rows were filled in.</param>
/// <param name="DamagedTables">The names of the tables that have unreadable rows.</param>
internal sealed record ReplacedExtract(ReplacedData Origin, DateTimeOffset BackupTime, string[] DamagedTables)
{
    public const string FileName = "restore.extract";

    /// <summary>The tables that tell how the replaced database relates to the backup, and how to decrypt it.</summary>
    private static readonly ComparedTable[] s_ownTables =
    [
        PlatformRestoreKinds.Tokens,
        new(EpochStore.TableName, "id", "number, reason, survived_until, is_unconfirmed, report"),
        new("log_head", "name", "place"),
        new("setting", "name", "value") { Filter = $"name = '{WrappedDataKey.SettingName}'" },
    ];

    /// <summary>Attaches the file as <c>replaced</c>, and fills it unless an earlier attempt has done so.</summary>
    public static ReplacedExtract Attach(
        SqliteConnection copy,
        string file,
        ReplacedDatabase replaced,
        ReplacedData origin,
        IEnumerable<ComparedTable> tables,
        DateTimeOffset backupTime,
        CancellationToken cancellationToken
    )
    {
        var isFilled = File.Exists(file);
        OwnerOnlyFile.Open(file, FileShare.None).Dispose();
        copy.Execute("ATTACH DATABASE @file AS replaced", new { file });
        if (isFilled)
        {
            return ColumnTypes.FromJson<ReplacedExtract>(copy.QuerySingle<string>("SELECT json FROM replaced.extract"));
        }

        using var transaction = copy.BeginTransaction();
        List<string> damaged = [];
        foreach (var table in origin is ReplacedData.Continued ? s_ownTables.Concat(tables).Distinct() : [])
        {
            if (!new TableExtractor(copy, replaced, table, backupTime).Extract(cancellationToken))
            {
                damaged.Add(table.Name);
            }
        }

        var extract = new ReplacedExtract(origin, backupTime, [.. damaged]);
        copy.Execute("CREATE TABLE replaced.extract (json text)");
        copy.Execute("INSERT INTO replaced.extract VALUES (@json)", new { json = ColumnTypes.ToJson(extract) });
        transaction.Commit();
        return extract;
    }

    /// <summary>Relates the replaced database to a backup, which may not be the first attempt's.</summary>
    public ReplacedData RelateTo(SqliteConnection copy, DateTimeOffset backupTime)
    {
        if (Origin is not ReplacedData.Continued)
        {
            return Origin;
        }

        if (!InstallationIdentity.Read(copy).IsSameAs(InstallationIdentity.Read(copy, "replaced.")))
        {
            return ReplacedData.OtherInstallation;
        }

        // PostgreSQL splits the counter of the scan log by partition, so that one cannot be compared.
        var hasDiverged = copy.ExecuteScalar<bool>(
            $"""
            SELECT EXISTS (SELECT 1 FROM storage_epoch WHERE id NOT IN (SELECT id FROM replaced.storage_epoch))
              OR EXISTS (SELECT 1 FROM replaced.storage_epoch WHERE id NOT IN (SELECT id FROM main.storage_epoch)
                AND reason <> {(int)EpochReason.Failover} AND coalesce(survived_until, 0) < @backupTime)
              OR EXISTS (SELECT 1 FROM log_head own JOIN replaced.log_head other USING (name)
                WHERE name <> 'log' AND other.place < own.place)
            """,
            new { backupTime }
        );
        var isFilledFromOtherBackup = backupTime != BackupTime && DamagedTables.Length > 0;
        return hasDiverged || isFilledFromOtherBackup ? ReplacedData.Diverged : ReplacedData.Continued;
    }

    /// <summary>Says whose data a restore replaces. An installation without records counts as none.</summary>
    public static ReplacedData Identify(
        SqliteConnection copy,
        ReplacedDatabase replaced,
        IEnumerable<ModuleSchema> modules
    )
    {
        if (!replaced.Exists)
        {
            return ReplacedData.None;
        }

        return InstallationIdentity.TryRead(replaced) switch
        {
            null => ReplacedData.Unreadable,
            var identity when identity.IsSameAs(InstallationIdentity.Read(copy)) => ReplacedData.Continued,
            _ => replaced.HoldsRecords(modules) ? ReplacedData.OtherInstallation : ReplacedData.None,
        };
    }
}
