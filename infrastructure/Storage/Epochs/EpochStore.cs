using System.Data.Common;
using Dapper;

namespace Actors.Storage;

/// <summary>Stores the database's epochs, and caches the current one.</summary>
public sealed class EpochStore(Tables tables, TimeProvider time)
{
    /// <summary>The SQL condition that writes may be lost, and that no administrator has confirmed this yet.</summary>
    public const string HasUnconfirmedLossSql = "EXISTS (SELECT 1 FROM storage_epoch WHERE is_unconfirmed)";

    /// <summary>A SQL expression that rises with each restore or loss of writes.</summary>
    public const string CurrentNumberSql = "(SELECT coalesce(max(number), 0) FROM storage_epoch)";

    internal const string TableName = "storage_epoch";

    /// <summary>The number of the next epoch. If two processes start one at the same time, their numbers collide.</summary>
    internal const string NextNumberSql = "(SELECT coalesce(max(number), 0) + 1 FROM storage_epoch)";

    internal const string InsertSql =
        "INSERT INTO storage_epoch (number, id, started_at, reason, survived_until, is_unconfirmed, report)";

    private volatile DatabaseEpoch? _current;

    /// <summary>
    /// The epoch as last read, or null before the first read. <see cref="EpochMonitor"/> keeps it up to date.
    /// </summary>
    public DatabaseEpoch? Current => _current;

    /// <summary>Reads the current epoch from the database, and updates <see cref="Current"/>.</summary>
    public async Task<DatabaseEpoch> RefreshAsync(CancellationToken cancellationToken)
    {
        var known = _current;
        var stored = await tables.FindAsync<DatabaseEpoch>(
            "SELECT id, started_at, reason FROM storage_epoch ORDER BY number DESC LIMIT 1",
            parameters: null,
            cancellationToken
        );
        var epoch = stored ?? DatabaseEpoch.Initial;
        if (epoch != known)
        {
            // A slow read must not replace the result of a newer one.
            Interlocked.CompareExchange(ref _current, epoch, known);
        }

        return epoch;
    }

    /// <summary>Starts a new epoch because a write is missing, unless a later epoch already accounts for it.</summary>
    /// <param name="writtenAt">When the missing write was made.</param>
    /// <returns>Whether this call started an epoch.</returns>
    public async Task<bool> ReportMissingWriteAsync(DateTimeOffset writtenAt, CancellationToken cancellationToken)
    {
        // The loss is noticed late, so later writes exist already. Only those before the missing one prove anything.
        var inserted = await tables.WriteAsync(
            $"""
            {InsertSql} SELECT {NextNumberSql}, @id, @now, @reason,
              (SELECT max(id) * {TimeSpan.TicksPerMicrosecond} FROM audit_event WHERE id < @position), TRUE, NULL
            WHERE NOT EXISTS (SELECT 1 FROM storage_epoch WHERE started_at >= @writtenAt)
            ON CONFLICT DO NOTHING
            """,
            new
            {
                id = Guid.NewGuid(),
                now = time.GetUtcNow(),
                reason = (int)EpochReason.MissingWrite,
                writtenAt,
                position = LogPositionCounter.GetPositionAt(writtenAt),
            },
            cancellationToken
        );
        await RefreshAsync(cancellationToken);
        return inserted > 0;
    }

    /// <summary>Returns the newest unconfirmed loss, or else that of the current epoch, or else null.</summary>
    public ValueTask<DataLoss?> FindLossAsync(CancellationToken cancellationToken) =>
        tables.FindAsync(
            """
            SELECT id, started_at, reason, is_unconfirmed, report,
              coalesce((SELECT min(e.survived_until) FROM storage_epoch e WHERE e.is_unconfirmed), survived_until)
                AS survived_until
            FROM storage_epoch ORDER BY is_unconfirmed DESC, number DESC LIMIT 1
            """,
            parameters: null,
            (LossRow row) => row.ToLoss(),
            cancellationToken
        );

    /// <summary>Confirms the loss of an epoch and all earlier ones. Returns false if the epoch is unknown.</summary>
    public async Task<bool> ConfirmLossAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            UPDATE storage_epoch SET is_unconfirmed = FALSE
            WHERE number <= (SELECT e.number FROM storage_epoch e WHERE e.id = @id)
            """,
            new { id },
            cancellationToken
        ) > 0;

    /// <summary>Starts a new epoch in the unpacked copy of a backup, so that it is restored with the data.</summary>
    internal static void BeginInRestoredCopy(DbConnection copy, DataLoss loss) =>
        copy.Execute(
            $"{InsertSql} VALUES ({NextNumberSql}, @Id, @StartedAt, @reason, @survivedUntil, @IsUnconfirmed, @report)",
            new
            {
                loss.Id,
                loss.StartedAt,
                reason = (int)loss.Reason,
                survivedUntil = ColumnTypes.ToTicks(loss.SurvivedUntil),
                loss.IsUnconfirmed,
                report = ColumnTypes.ToJson(loss.Report),
            }
        );

    private sealed record LossRow(
        Guid Id,
        DateTimeOffset StartedAt,
        EpochReason Reason,
        DateTimeOffset? SurvivedUntil,
        bool IsUnconfirmed,
        string? Report
    )
    {
        public DataLoss ToLoss() =>
            new(Id, StartedAt, Reason, SurvivedUntil, IsUnconfirmed, ColumnTypes.FromJsonOrNull<RestoreReport>(Report));
    }
}
