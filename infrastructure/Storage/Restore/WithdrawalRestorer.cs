using System.Data;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Actors.Storage;

/// <summary>
/// Compares the unpacked backup with the database that it replaces. It repeats the later withdrawals in the backup,
/// counts what is lost, and begins the epoch that reports both.
/// </summary>
/// <remarks>
/// All of this happens before the backup is put in place, so no request is ever served without the withdrawals.
/// </remarks>
/// <param name="backupTime">When the backup was made.</param>
internal sealed class WithdrawalRestorer(
    SqliteConnection copy,
    RestoreComparison comparison,
    IReadOnlyList<ModuleSchema> modules,
    DateTimeOffset backupTime
)
{
    private readonly List<string> _incomplete = [];

    /// <summary>Whether nothing was written after the backup, as far as anyone can tell.</summary>
    public bool IsPlannedMove { get; init; }

    /// <param name="extractFile">Where to store the <see cref="ReplacedExtract"/>. An existing one is used.</param>
    public async Task<DataLoss> ApplyAsync(
        ReplacedDatabase replaced,
        string extractFile,
        CancellationToken cancellationToken
    )
    {
        var withdrawals = PlatformRestoreKinds.ListWithdrawals(modules);
        var losses = PlatformRestoreKinds.ListLosses(modules);
        var tables = withdrawals.Concat(losses).SelectMany(kind => kind.Tables);
        var origin = ReplacedExtract.Identify(copy, replaced, modules);
        var extract = ReplacedExtract.Attach(
            copy,
            extractFile,
            replaced,
            origin,
            tables,
            backupTime,
            cancellationToken
        );
        var relation = extract.RelateTo(copy, backupTime);
        if (relation is not (ReplacedData.Continued or ReplacedData.Diverged))
        {
            return BeginEpoch(new(relation), isUnconfirmed: !IsPlannedMove);
        }

        var applicable = withdrawals.Where(kind => relation is ReplacedData.Continued || !kind.IsInferred);
        var kept = await ApplyKindsAsync(applicable, extract, cancellationToken);
        var lost = await ApplyKindsAsync(losses, extract, cancellationToken);
        var hasEarlierLoss = await AddUnconfirmedLossAsync(lost);
        var report = new RestoreReport(relation)
        {
            Kept = kept,
            Lost = lost,
            Incomplete = [.. _incomplete.Distinct()],
        };
        var isKnown = IsPlannedMove || (relation is ReplacedData.Continued && _incomplete.Count == 0);
        return BeginEpoch(report, isUnconfirmed: !isKnown || lost.Count > 0 || hasEarlierLoss);
    }

    /// <summary>Damage can leave values of the wrong type in a row, of which SQLite itself notices nothing.</summary>
    private static bool IsCausedByDamage(Exception exception) =>
        exception
            is SqliteException { SqliteErrorCode: raw.SQLITE_ERROR or raw.SQLITE_CONSTRAINT or raw.SQLITE_MISMATCH }
                or DataException
                or InvalidOperationException
                or InvalidCastException
                or FormatException
                or ArgumentException
                or JsonException;

    private async Task<Dictionary<string, int>> ApplyKindsAsync(
        IEnumerable<RestoreKind> kinds,
        ReplacedExtract extract,
        CancellationToken cancellationToken
    )
    {
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var kind in kinds)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var undecodable = comparison.UndecodableCount;
            var count = await TryApplyAsync(kind);
            if (count > 0)
            {
                counts[kind.Name] = count.Value;
            }

            var isDamaged = kind.Tables.Any(table => extract.DamagedTables.Contains(table.Name));
            if (count is null || isDamaged || comparison.UndecodableCount > undecodable)
            {
                _incomplete.Add(kind.Name);
            }
        }

        return counts;
    }

    /// <returns>Null if the kind failed. It must not prevent the restore, which is the remedy for damage.</returns>
    private async Task<int?> TryApplyAsync(RestoreKind kind)
    {
        await using var transaction = await copy.BeginTransactionAsync(CancellationToken.None);
        try
        {
            var count = await kind.ApplyAsync(comparison);
            await transaction.CommitAsync(CancellationToken.None);
            return count;
        }
        catch (Exception exception) when (IsCausedByDamage(exception))
        {
            return null;
        }
    }

    /// <summary>
    /// Takes over the loss of an earlier restore that is still unconfirmed. Restoring twice would otherwise find
    /// nothing missing.
    /// </summary>
    /// <returns>Whether there is such a loss.</returns>
    private async Task<bool> AddUnconfirmedLossAsync(Dictionary<string, int> lost)
    {
        await comparison.ExecuteAsync(
            """
            UPDATE storage_epoch SET is_unconfirmed = FALSE
            WHERE id IN (SELECT id FROM replaced.storage_epoch WHERE NOT is_unconfirmed)
            """
        );
        var reports = await comparison.ListAsync<string>(
            """
            SELECT coalesce(report, '{}') FROM replaced.storage_epoch
            WHERE is_unconfirmed AND id NOT IN (SELECT id FROM main.storage_epoch)
            """
        );
        var earlier = reports
            .Select(json => comparison.DecodeOrNull(() => ColumnTypes.FromJson<RestoreReport>(json)))
            .OfType<RestoreReport>()
            .ToList();
        foreach (var (name, count) in earlier.SelectMany(report => report.Lost))
        {
            lost[name] = lost.GetValueOrDefault(name) + count;
        }

        _incomplete.AddRange(earlier.SelectMany(report => report.Incomplete));
        return !reports.IsEmpty;
    }

    private DataLoss BeginEpoch(RestoreReport report, bool isUnconfirmed)
    {
        var hasLostNothing =
            IsPlannedMove
            && !isUnconfirmed
            && report is { Kept.Count: 0, Replaced: not (ReplacedData.OtherInstallation or ReplacedData.Unreadable) };
        var reason = hasLostNothing ? EpochReason.Move : EpochReason.Restore;
        var loss = new DataLoss(Guid.NewGuid(), comparison.Now, reason, backupTime, isUnconfirmed, report);
        EpochStore.BeginInRestoredCopy(copy, loss);
        return loss;
    }
}
