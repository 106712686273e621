using System.Data;
using System.Data.Common;
using Actors.Migrations;
using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>Upgrades an older database: it runs the steps of the chain, and then the rebuilds that they ask for.</summary>
internal sealed class Upgrader(IReadOnlyList<ModuleSchema> modules, TimeProvider time)
{
    private static readonly TimeSpan s_progressInterval = TimeSpan.FromSeconds(2);

    public SecretsOptions Secrets { get; init; } = new();

    /// <inheritdoc cref="IUpgradeHost.UploadFolder"/>
    public string? UploadFolder { get; init; }

    /// <summary>The configuration, by whose time zone and retention periods the totals of past days are filled.</summary>
    public EffectiveSettings? Settings { get; init; }

    /// <summary>Shows a sentence about the progress. It is called on any thread.</summary>
    public Action<string> Report { get; init; } = _ => { };

    /// <summary>Backs up the database in its old format. It throws if the upgrade must not begin.</summary>
    public Action? BackUp { get; init; }

    /// <summary>An upgrade cannot be undone, so it is never the side effect of a command.</summary>
    public static InvalidDataException CreateNotUpgradedException() =>
        new(
            "The database was written by an older version, and was not modified. Run this command with that version, "
                + "or stop it and start this version once, which upgrades the database."
        );

    /// <summary>Checks the passphrase of the secrets, and makes the backup. It does not change the database.</summary>
    /// <exception cref="InvalidDataException">The passphrase is missing or wrong.</exception>
    public UpgradeHost Prepare(DbConnection connection, StoredFormat format)
    {
        var host = new UpgradeHost(ReadCipher(connection), UploadFolder, time);
        Report($"Upgrading the data of version {format.Release}. If this is interrupted, nothing is changed.");
        BackUp?.Invoke();
        return host;
    }

    /// <summary>Changes the database in one transaction.</summary>
    /// <param name="connection">On SQLite, it has the state file attached as <c>orleans</c>.</param>
    /// <exception cref="InvalidDataException">A step met damaged data. Nothing was changed.</exception>
    public void Run(DbConnection connection, StoredFormat format, UpgradeHost host, Action? beforeCommit = null)
    {
        var startedAt = time.GetTimestamp();
        var activity = "";
        using var progress = time.CreateTimer(
            _ => Report($"Upgrading: {activity}."),
            state: null,
            s_progressInterval,
            s_progressInterval
        );
        using var transaction = connection.BeginTransaction();
        try
        {
            var requested = Runner.Run(connection, format, host, step =>
                activity = $"step {step.Number} of {step.Count} ({step.Id})"
            );
            if (connection is NpgsqlConnection)
            {
                // The planner knows nothing about the tables and columns that the steps have filled.
                activity = "updating the statistics";
                connection.Execute("ANALYZE", commandTimeout: 0, commandType: CommandType.Text);
            }

            foreach (var rebuild in FindRebuilds(requested))
            {
                activity = $"rebuilding {rebuild.Name}";
#pragma warning disable VSTHRD002 // The database is opened in synchronous startup code, which has no context to block.
                rebuild.RunAsync(new RebuildTables(connection, Settings)).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
            }
        }
        catch (Exception exception) when (!IsFaultOfTheMachine(exception))
        {
            throw new InvalidDataException(
                $"The data could not be upgraded, and was not modified. It may be damaged. The upgrade stopped at "
                    + $"{activity}: {exception.Message}",
                exception
            );
        }

        activity = "saving";
        beforeCommit?.Invoke();
        transaction.Commit();
        Report($"The data was upgraded in {Math.Ceiling(time.GetElapsedTime(startedAt).TotalSeconds)} s.");
    }

    /// <summary>A full disk, a lost connection or a locked table says nothing about the data.</summary>
    private static bool IsFaultOfTheMachine(Exception exception) =>
        exception switch
        {
            Microsoft.Data.Sqlite.SqliteException sqlite => sqlite.SqliteErrorCode
                is SQLitePCL.raw.SQLITE_FULL
                    or SQLitePCL.raw.SQLITE_IOERR
                    or SQLitePCL.raw.SQLITE_BUSY,
            DbException database => database.IsTransient || PostgresFailure.IsLockConflict(database),
            _ => exception is IOException,
        };

    private SecretCipher ReadCipher(DbConnection connection) =>
        WrappedDataKey.Find(connection) is { } key
            ? new SecretCipher(key.Unwrap(Secrets, "the database").DataKey)
            : SecretCipher.None;

    private List<Rebuild> FindRebuilds(IReadOnlySet<string> requested)
    {
        var known = modules.Prepend(Schema.Platform).SelectMany(module => module.Rebuilds).ToList();
        return requested.Except(known.Select(rebuild => rebuild.Name)).FirstOrDefault() is { } unknown
            ? throw new InvalidOperationException($"No module has the rebuild {unknown}.")
            : known.FindAll(rebuild => requested.Contains(rebuild.Name));
    }
}
