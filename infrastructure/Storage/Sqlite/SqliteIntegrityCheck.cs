using Actors.Jobs;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// Reads every page of the embedded database at each start and once a day. Damage is then reported before a request
/// meets it, and is not forgotten in a restart.
/// </summary>
internal sealed class SqliteIntegrityCheck(
    DataOptions data,
    StorageHealth health,
    TimeProvider time,
    ILogger<SqliteIntegrityCheck> logger
) : PeriodicService(TimeSpan.FromDays(1), time, logger, initialDelay: TimeSpan.FromSeconds(1))
{
    /// <summary>Checks both files, without blocking writers.</summary>
    public void Run(CancellationToken cancellationToken)
    {
        foreach (var name in (string[])[SqliteDatabase.TablesFileName, SqliteDatabase.StateFileName])
        {
            try
            {
                using var connection = SqliteDatabase.Connect(Path.Combine(data.FullPath, name));
                using var stop = cancellationToken.Register(() => SQLitePCL.raw.sqlite3_interrupt(connection.Handle));
                if (connection.ExecuteScalar<string>("PRAGMA quick_check(1)") is not "ok" and var result)
                {
                    health.Observe(new DatabaseDamagedException(new InvalidDataException($"{name}: {result}")));
                }
            }
            catch (SqliteException exception)
            {
                // Other failures, such as a full disk, have their own findings.
                health.Observe(SqliteFailure.ToIOException(exception));
            }
        }
    }

    protected override Task RunOnceAsync(CancellationToken cancellationToken)
    {
        Run(cancellationToken);
        return Task.CompletedTask;
    }
}
