using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Checks that the database works and that the disks have free space.</summary>
internal sealed class StorageStatusCheck(StatusStore store, DataOptions data) : StatusCheck(order: 100)
{
    private const long MinFreeBytes = 1_000_000_000;

    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) => stored with { DatabaseBytes = await store.ReadDatabaseSizeAsync(data.FullPath, cancellationToken) };

    public override IEnumerable<Finding> Evaluate(StatusReport status)
    {
        if (status.Stored is null || status.WriteProblem is not null)
        {
            yield return Findings.Create(
                StatusSubjects.Storage,
                Error,
                status.Stored is null
                    ? Translatable("The database is not responding.")
                    : Translatable("The database is rejecting writes."),
                status.IsStandalone
                    ? Translatable(
                        "Check the disk and free up space. The server recovers "
                            + "automatically. If a file is damaged, restore a backup."
                    )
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
}
