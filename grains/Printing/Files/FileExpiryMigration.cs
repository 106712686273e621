namespace Actors.Printing;

/// <summary>Adds the print files that version 0.1.0 created to <see cref="FileExpiryStore"/>.</summary>
/// <remarks>
/// The migration cannot run at startup, because 0.1.0 silos keep creating files during a rolling upgrade.
/// <see cref="FileCleanUp"/> runs it instead. That job runs only in the oldest active silo, so it starts when all 0.1.0
/// silos have stopped or are stopping. A second pass, at least 30 minutes later, adds the last files that those silos
/// created.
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

    /// <summary>
    /// How long a 0.1.0 silo may take to shut down. The last pass runs at least this long after the first.
    /// </summary>
    private static readonly TimeSpan s_maxSiloShutdownDuration = TimeSpan.FromMinutes(30);

    /// <summary>
    /// Adds the files that are missing from the expiry table. Does nothing once the migration is complete.
    /// </summary>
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
            batch => AddExpiryRowsAsync(batch, cancellationToken),
            cancellationToken
        );

        var startedAt = new DateTimeOffset(BitConverter.ToInt64(started, startIndex: 0), TimeSpan.Zero);
        if (now - startedAt >= s_maxSiloShutdownDuration)
        {
            await settings.GetOrCreateAsync(CompletedSetting, () => [1], cancellationToken);
        }
    }

    private Task AddExpiryRowsAsync(
        IReadOnlyList<StoredGrainState<PrintFileState>> batch,
        CancellationToken cancellationToken
    )
    {
        var files = batch
            .Where(stored => stored.State.File is not null)
            .Select(stored => (stored.Id, stored.State.File!.ExpiresAt));
        return expiries.AddAsync(files, cancellationToken);
    }
}
