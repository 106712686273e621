namespace Actors.Printing;

/// <summary>
/// Adds the print files that version 0.1.0 created to <see cref="FileExpiryStore"/>, and its terminals to
/// <see cref="TerminalIndex"/>.
/// </summary>
/// <remarks><see cref="FileCleanUp"/> runs it.</remarks>
internal sealed class FileExpiryMigration(
    GrainStateReader states,
    FileExpiryStore expiries,
    TerminalIndex terminals,
    SettingStore settings,
    TimeProvider time
) : RollingMigration(settings, time, "print-expiry-migration-started", "print-expiry-migrated")
{
    protected override async Task MigrateAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        await states.CopyAsync<PrintFileState>(
            nameof(FileExpiryMigration),
            PrintFileState.Name,
            batch => AddExpiryRowsAsync(batch, cancellationToken),
            cancellationToken
        );
        await states.CopyAsync<TerminalState>(
            nameof(FileExpiryMigration),
            TerminalState.Name,
            batch => terminals.AddAsync(batch.Select(stored => stored.Id), cancellationToken),
            cancellationToken
        );
    }

    private Task AddExpiryRowsAsync(
        IReadOnlyList<StoredGrainState<PrintFileState>> batch,
        CancellationToken cancellationToken
    )
    {
        var files = batch
            .Where(stored => stored.State.File is not null)
            .Select(stored => (stored.Id, stored.State.File!.ExpiresAt, stored.State.File.Owner?.Id));
        return expiries.AddAsync(files, cancellationToken);
    }
}
