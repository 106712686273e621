using System.Data;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Actors.Storage;

/// <summary>Collects the known erasures during a restore, and makes them pending in the restored data.</summary>
/// <remarks>An unreadable list causes only a warning, because damaged data is the usual reason for a restore.</remarks>
internal sealed class ErasureRestorer(IReadOnlyList<KnownErasure> given, IReadOnlyList<ModuleSchema> modules)
{
    private const string UnreadableDatabaseWarning =
        "The replaced database is damaged, so its list of erasures could not be read.";

    private readonly List<string> _warnings = [];
    private readonly List<KnownErasure> _inFiles = [];
    private List<KnownErasure> _inDatabase = [];
    private List<ErasureRow> _refused = [];
    private InstallationIdentity? _replaced;
    private int _repeatedCount;

    /// <summary>The erasures that concern the backup. <see cref="ApplyTo"/> determines them.</summary>
    public IReadOnlyList<KnownErasure> Known { get; private set; } = [];

    /// <summary>Whether <see cref="ApplyTo"/> left out erasures of another installation.</summary>
    public bool HasForeignErasures { get; private set; }

    public RestoredErasures Summary => new(Known.Count, _repeatedCount, _warnings);

    /// <summary>Refuses a given list whose erasures all belong to another installation than the backup.</summary>
    public void ThrowIfGivenListIsForeign(SqliteConnection copy)
    {
        var installation = InstallationIdentity.Read(copy);
        if (given.Count > 0 && given.All(erasure => IsForeign(erasure, installation)))
        {
            throw new InvalidDataException(
                "The list of erasures belongs to another installation than the backup, "
                    + "so it would erase other people. Nothing was restored."
            );
        }
    }

    public void AddFromFile(string file)
    {
        try
        {
            _inFiles.AddRange(new ErasureFile(file).Read());
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException)
        {
            _warnings.Add($"The list of erasures in {file} could not be read.");
        }
    }

    public void AddFromSqlite(string file)
    {
        if (!File.Exists(file))
        {
            return;
        }

        try
        {
            using var connection = SqliteDatabase.Connect(file, SqliteOpenMode.ReadOnly);
            AddFromTable(connection);
        }
        catch (Exception exception)
            when (exception is SqliteException or DataException or InvalidOperationException or ArgumentException)
        {
            _warnings.Add(UnreadableDatabaseWarning);
        }
    }

    /// <summary>Reads the erasures from a database whose schema has been migrated.</summary>
    /// <remarks>It uses a connection of its own, because Npgsql closes one that meets damage.</remarks>
    public void AddFromPostgres(NpgsqlDataSource source)
    {
        using var connection = source.OpenConnection();
        try
        {
            AddFromTable(connection);
        }
        catch (PostgresException exception)
            when (exception.SqlState is PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted)
        {
            _warnings.Add(UnreadableDatabaseWarning);
        }
    }

    /// <summary>
    /// Requests the erasures that the backup lacks. This includes a record that was erased before the backup, came back
    /// under the same ID, and was erased again afterwards.
    /// </summary>
    /// <param name="copy">The unpacked backup, before it replaces the existing data.</param>
    public void ApplyTo(SqliteConnection copy)
    {
        var installation = InstallationIdentity.Read(copy);
        var listed = given.Where(erasure => !IsForeign(erasure, installation)).ToList();
        if (listed.Count < given.Count)
        {
            _warnings.Add("The list also has erasures of another installation. They were not applied.");
        }

        Known = KnownErasure.Merge(listed.Concat(SelectOwnErasures(installation)));
        using var transaction = copy.BeginTransaction();
        if (_replaced?.IsSameAs(installation) is true)
        {
            KeepRefusals(copy, transaction);
        }

        _repeatedCount = copy.Execute(
            """
            INSERT INTO erasure (kind, fingerprint, record_id, requested_at)
            VALUES (@Kind, @Fingerprint, @RecordId, @RequestedAt)
            ON CONFLICT (kind, fingerprint) DO UPDATE SET
              record_id = coalesce(excluded.record_id, record_id), requested_at = excluded.requested_at,
              traces = CASE WHEN erased_at IS NULL THEN traces END, version = version + 1,
              erased_at = NULL, completed_at = NULL, attempts = 0, retry_at = NULL
            WHERE excluded.requested_at > requested_at
            """,
            Known.Select(ErasureRow.From).ToList(),
            transaction
        );
        foreach (var sql in modules.Select(module => module.AfterRestoredErasuresSql).OfType<string>())
        {
            copy.Execute(sql, transaction: transaction);
        }

        PreparePendingErasures(copy, transaction);
        transaction.Commit();
    }

    /// <summary>
    /// Makes Actors carry out the erasures before it serves, including those that the backup had begun.
    /// </summary>
    private static void PreparePendingErasures(SqliteConnection copy, SqliteTransaction transaction)
    {
        const string IsPendingSql = "completed_at IS NULL AND erased_at IS NULL";
        var count = copy.Execute(
            $"UPDATE erasure SET attempts = 0, retry_at = NULL WHERE {IsPendingSql}",
            transaction: transaction
        );
        if (count == 0)
        {
            return;
        }

        // An erased account can be the backup's only administrator, whose erasure would be refused while it is active.
        copy.Execute(
            $"""
            UPDATE staff_account AS account SET deactivated_at = erasure.requested_at FROM erasure
            WHERE kind = 'staff-account' AND record_id = account.id AND {IsPendingSql} AND deactivated_at IS NULL
            """,
            transaction: transaction
        );
        RestoreGate.AddMarker(copy, transaction);
    }

    /// <summary>A list of erasures can have a request that was refused afterwards. It must not be repeated.</summary>
    private void KeepRefusals(SqliteConnection copy, SqliteTransaction transaction) =>
        copy.Execute(
            """
            INSERT INTO erasure (kind, fingerprint, record_id, requested_at, completed_at)
            VALUES (@Kind, @Fingerprint, @RecordId, @RequestedAt, @RequestedAt)
            ON CONFLICT (kind, fingerprint) DO UPDATE SET completed_at = excluded.completed_at, traces = NULL
            WHERE excluded.requested_at = requested_at AND erased_at IS NULL
            """,
            _refused,
            transaction
        );

    private static bool IsForeign(KnownErasure erasure, InstallationIdentity installation) =>
        erasure.Installation is { } name && !installation.IsBlank && !installation.IsNamedBy(name);

    /// <summary>
    /// Excludes erasures from another installation, where the same member ID or slug refers to a different record.
    /// </summary>
    private List<KnownErasure> SelectOwnErasures(InstallationIdentity installation)
    {
        List<KnownErasure> found = [.. _inFiles, .. _inDatabase];
        if (installation.IsBlank)
        {
            return found;
        }

        var own = found.FindAll(erasure => ColumnTypes.ToTicks(erasure.RequestedAt) >= installation.InstalledAt);
        own.RemoveAll(erasure => IsForeign(erasure, installation));
        if (_replaced is { IsBlank: false } && !_replaced.IsSameAs(installation))
        {
            var foreign = _inDatabase.Select(erasure => erasure.Fingerprint).ToHashSet(StringComparer.Ordinal);
            own.RemoveAll(erasure => foreign.Contains(erasure.Fingerprint));
        }

        HasForeignErasures = own.Count < found.Count;
        if (HasForeignErasures)
        {
            _warnings.Add("The replaced data lists erasures of another installation. They were not applied.");
        }

        return own;
    }

    private void AddFromTable(DbConnection connection)
    {
        const string SelectSql =
            "SELECT kind, fingerprint, record_id AS RecordId, requested_at AS RequestedAt FROM erasure";
        const string IsRefusedSql = "completed_at IS NOT NULL AND erased_at IS NULL";
        var rows = connection.Query<ErasureRow>($"{SelectSql} WHERE NOT ({IsRefusedSql})");
        _inDatabase = [.. rows.Select(row => row.ToErasure())];
        _refused = [.. connection.Query<ErasureRow>($"{SelectSql} WHERE {IsRefusedSql}")];
        _replaced = InstallationIdentity.Read(connection);
    }

    private sealed record ErasureRow(string Kind, string Fingerprint, string? RecordId, long RequestedAt)
    {
        public static ErasureRow From(KnownErasure erasure) =>
            new(erasure.Kind, erasure.Fingerprint, erasure.RecordId, ColumnTypes.ToTicks(erasure.RequestedAt));

        public KnownErasure ToErasure() =>
            new(Kind, Fingerprint, DateTimeOffset.UnixEpoch.AddTicks(RequestedAt), RecordId);
    }
}
