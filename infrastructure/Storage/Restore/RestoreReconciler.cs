using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Compares a backup with the database that it replaces, and repeats in it what must not come back.</summary>
/// <param name="copy">The database of the unpacked backup.</param>
internal sealed class RestoreReconciler(
    SqliteConnection copy,
    UnpackedBackup backup,
    ErasureRestorer erasures,
    IReadOnlyList<ModuleSchema> modules,
    RestoreOptions options,
    TimeProvider time
)
{
    /// <summary>The known erasures, to which a target adds those of the database that it replaces.</summary>
    public ErasureRestorer Erasures => erasures;

    /// <summary>The file of the <see cref="ReplacedExtract"/>.</summary>
    public string ExtractFile => Path.Combine(backup.Folder, ReplacedExtract.FileName);

    public void ThrowIfOtherInstallationWouldBeLost(ReplacedDatabase replaced)
    {
        if (
            !options.ReplacesOtherInstallation
            && ReplacedExtract.Identify(copy, replaced, modules) is ReplacedData.OtherInstallation
        )
        {
            throw new InvalidDataException(
                "This backup is of another installation, so it has none of the records that it would replace. "
                    + "Nothing was restored. Choose another backup, or add --other-installation to give them up."
            );
        }
    }

    public void RepeatErasures() => erasures.ApplyTo(copy);

    /// <summary>Call it after <see cref="RepeatErasures"/>, because an erasure disproves a planned move.</summary>
    public Task<DataLoss> RepeatWithdrawalsAsync(ReplacedDatabase replaced, CancellationToken cancellationToken)
    {
        var comparison = new RestoreComparison(copy, options.Secrets, time.GetUtcNow())
        {
            DefaultPeriods = options.DefaultPeriods,
        };
        var restorer = new WithdrawalRestorer(copy, comparison, modules, backup.MadeAt)
        {
            IsPlannedMove = backup.IsPlannedMove && erasures.Summary.RepeatedCount == 0,
        };
        return restorer.ApplyAsync(replaced, ExtractFile, cancellationToken);
    }
}
