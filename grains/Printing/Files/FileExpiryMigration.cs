namespace Actors.Printing;

/// <summary>Adds the files of version 0.1.0 to <see cref="FileExpiryStore"/>.</summary>
/// <remarks>
/// It runs in <see cref="FileCleanUp"/> and not at startup, because old silos keep creating files during a rolling
/// upgrade. Jobs run in the oldest active silo, so no old silo is active by then. One may still be shutting down, which
/// is why the migration completes only with a later pass.
/// </remarks>
internal sealed class FileExpiryMigration(
    GrainStateReader states,
    FileExpiryStore expiries,
    SettingStore settings,
    TimeProvider time
)
{
    private const string StartedSetting = "print-expiry-migration-started";
    private const string CompletedSetting = "print-expiry-migrated";

    /// <summary>The time after the first pass by which every old silo has stopped.</summary>
    private static readonly TimeSpan s_shutdownAllowance = TimeSpan.FromMinutes(30);

    /// <summary>Runs one pass, unless the migration has completed.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        if (await settings.ReadAsync(CompletedSetting, cancellationToken) is not null)
        {
            return;
        }

        var now = time.GetUtcNow();
        var started = await settings.GetOrCreateAsync(
            StartedSetting,
            () => BitConverter.GetBytes(now.UtcTicks),
            cancellationToken
        );
        await states.CopyAsync<PrintFileState>(
            nameof(FileExpiryMigration),
            PrintFileState.Name,
            batch => AddAsync(batch, cancellationToken),
            cancellationToken
        );

        var startedAt = new DateTimeOffset(BitConverter.ToInt64(started, startIndex: 0), TimeSpan.Zero);
        if (now - startedAt >= s_shutdownAllowance)
        {
            await settings.GetOrCreateAsync(CompletedSetting, () => [1], cancellationToken);
        }
    }

    private Task AddAsync(IReadOnlyList<StoredGrainState<PrintFileState>> batch, CancellationToken cancellationToken)
    {
        var files = batch
            .Where(stored => stored.State.File is not null)
            .Select(stored => (stored.Id, stored.State.File!.ExpiresAt));
        return expiries.AddAsync(files, cancellationToken);
    }
}
