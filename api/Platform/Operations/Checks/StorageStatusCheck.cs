using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Checks that the database works and that the disks have free space.</summary>
internal sealed class StorageStatusCheck(StatusStore store, DataOptions data, BackupFolder backups)
    : StatusCheck(order: 100)
{
    private const long MinFreeBytes = 1_000_000_000;

    public override bool KeepsNames => true;

    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) => stored with { DatabaseBytes = await store.ReadDatabaseSizeAsync(data.FullPath, cancellationToken) };

    public override StatusReport ReadLocal(StatusReport status)
    {
        if (!store.IsDatabaseDamaged)
        {
            return status;
        }

        var newest = backups.FindRestorable();
        return status with { Damage = new(newest?.MadeAt, newest is null ? null : backups.GetRestoreCommand(newest)) };
    }

    public override IEnumerable<Finding> Evaluate(StatusReport status)
    {
        if (status.Damage is { } damage)
        {
            yield return DescribeDamage(damage);
        }

        if ((status.Stored is null && status.Damage is null) || status.WriteProblem is not null)
        {
            yield return Findings.Create(
                StatusSubjects.Storage,
                Error,
                status.Stored is null
                    ? Translatable("The database is not responding.")
                    : Translatable("The database is rejecting writes."),
                status.IsStandalone
                    ? Translatable("Check the disk and free up space. Actors recovers without a restart.")
                    : Translatable(
                        "Check that PostgreSQL is running, is reachable and has free "
                            + "disk space. Actors does not need a restart."
                    ),
                status.WriteProblem
            );
        }

        var requiredBytes = Math.Max(MinFreeBytes, status.IsStandalone ? 2 * (status.Stored?.DatabaseBytes ?? 0) : 0);
        foreach (var process in status.RunningProcesses.Where(process => process.FreeBytes < requiredBytes))
        {
            var gigabytes = Math.Ceiling(requiredBytes / 1e9);
            yield return Findings.Create(
                StatusSubjects.Storage,
                Warning,
                Translatable("The disk of {process} is nearly full.", process.Name),
                Translatable("Free up space or enlarge the disk to keep {size} GB free.", gigabytes),
                process.DataPath
            );
        }
    }

    private static Finding DescribeDamage(DatabaseDamage damage) =>
        Findings.Create(
            StatusSubjects.Storage,
            Error,
            Translatable(
                "The database is damaged. Requests that need the damaged part fail, and the others still work."
            ),
            damage.BackupMadeAt is { } madeAt
                ? Translatable(
                    "Stop Actors, restore the backup of {time} with the command below, and start Actors again. "
                        + "Scanners then send their later scans again. Check the disk for faults too.",
                    FormatUtc(madeAt)
                )
                : Translatable(
                    "Stop Actors, restore your newest backup with the command below, and start Actors again. "
                        + "Scanners then send their later scans again. Check the disk for faults too."
                ),
            damage.RestoreCommand ?? "actors restore FILE --replace"
        );
}

/// <summary>The way out of a damaged database. Both values are null if the folder of backups has none.</summary>
internal sealed record DatabaseDamage(DateTimeOffset? BackupMadeAt, string? RestoreCommand);
