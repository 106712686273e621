namespace Actors.Printing;

/// <summary>Adds the print files that version 0.1.0 created to <see cref="FileExpiryStore"/>.</summary>
/// <remarks>
/// During a rolling upgrade, 0.1.0 silos keep creating files, so running this at startup would miss some. Instead,
/// <see cref="FileCleanUp"/> runs it. That job runs in the oldest active silo, so by then every 0.1.0 silo has stopped
/// or is stopping. A second pass, at least 30 minutes later, adds any files created in the meantime.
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
    private static readonly TimeSpan s_shutdownAllowance = TimeSpan.FromMinutes(30);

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
