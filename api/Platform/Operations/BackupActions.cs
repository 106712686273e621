namespace Actors.Api.Operations;

/// <summary>Lists, makes and hands out the backups of the embedded database.</summary>
/// <remarks>The last three services are null on PostgreSQL, which Actors does not back up by itself.</remarks>
internal sealed class BackupActions(
    BackupOptions options,
    StatusStore status,
    SessionStore sessions,
    TokenService tokens,
    StaffActions actions,
    TimeProvider time,
    BackupFolder? folder = null,
    BackupMaker? maker = null,
    BackupService? files = null
)
{
    /// <summary>A backup holds every key and every person, so a session that was left open must not reach it.</summary>
    public static readonly TimeSpan MaxSignInAge = TimeSpan.FromMinutes(5);

    /// <summary>How many days Actors keeps a backup, or null if it deletes none.</summary>
    public int? KeptDays => folder is not null && options.Automatic ? BackupFolder.KeptDays : null;

    /// <summary>Returns null on PostgreSQL.</summary>
    public BackupOverview? GetOverview(Caller caller)
    {
        actions.Authorize(caller, Scopes.Admin);
        if (folder is null)
        {
            return null;
        }

        var own = folder.ListOwn();
        return new(
            folder.FullPath,
            own,
            ForeignCount: folder.List().Except(own).Count(backup => !backup.IsEmpty),
            folder.IsOnDataDisk(),
            IsEncrypted: options.Passphrase is not null,
            maker!.Problem,
            folder.FindRestorable() is { } newest ? folder.GetRestoreCommand(newest) : null
        );
    }

    /// <exception cref="ProblemException">The backup failed.</exception>
    public Task<StoredBackup> MakeBackupAsync(Caller caller) =>
        actions.RunAsync(
            caller,
            PlatformAudit.MakeBackup,
            Scopes.Admin,
            about: "",
            async () =>
            {
                try
                {
                    // Leaving the page must not abandon the backup.
                    return await (maker ?? throw new ProblemException(Problem.NotFound)).MakeAsync(
                        BackupReason.Manual,
                        CancellationToken.None
                    );
                }
                catch (IOException)
                {
                    // The reason is in English, so the page shows it separately, from BackupOverview.Problem.
                    throw new ProblemException(
                        Problem.Unavailable,
                        Translatable("No backup was made. The reason is shown on this page.")
                    );
                }
            },
            backup => backup.Name
        );

    public async Task<bool> HasJustSignedInAsync(string? sessionId, CancellationToken cancellationToken) =>
        sessionId is not null
        && await sessions.FindValidAsync([sessionId], cancellationToken) is [{ StartedAt: { } startedAt }]
        && (time.GetUtcNow() - startedAt).Duration() <= MaxSignInAge;

    /// <summary>Sends a backup with the current list of erasures. The caller must have signed in just now.</summary>
    /// <param name="openOutput">Called once all checks have passed. Its stream must allow synchronous writes.</param>
    /// <exception cref="ProblemException">The caller may not download it, or it is missing or unreadable.</exception>
    public async Task DownloadAsync(
        Caller caller,
        string name,
        Func<Stream> openOutput,
        CancellationToken cancellationToken
    )
    {
        var backup = await actions.RunAsync(caller, PlatformAudit.DownloadBackup, Scopes.Admin, about: "", async () =>
        {
            await tokens.EnsurePermanentAsync(caller, cancellationToken);
            var found = folder?.ListOwn().FirstOrDefault(stored => stored.Name == name)
                ?? throw new ProblemException(Problem.NotFound);
            await RunBlockingAsync(found, input => Verify(input, cancellationToken));
            return found;
        });
        var erasures = folder!.UpdateErasures();
        await RunBlockingAsync(backup, input =>
            files!.CopyWithErasures(input, erasures, openOutput(), cancellationToken)
        );

        // The copy is now on another machine, which the status page wants to know.
        var recorded = await status.ReadLastBackupAsync(CancellationToken.None);
        if (recorded is null || recorded.At < backup.MadeAt)
        {
            await status.RecordBackupAsync(caller.Name, CancellationToken.None, backup.MadeAt);
        }
    }

    private void Verify(Stream input, CancellationToken cancellationToken)
    {
        try
        {
            files!.Verify(input, cancellationToken);
        }
        catch (InvalidDataException)
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable("This backup is damaged, or was made with another passphrase. Make a new one.")
            );
        }
    }

    /// <summary>The libraries for archives and encryption have only blocking streams.</summary>
    private Task RunBlockingAsync(StoredBackup backup, Action<Stream> read) =>
        Task.Factory.StartNew(
            () =>
            {
                using var input = File.OpenRead(folder!.GetPath(backup));
                read(input);
            },
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
}

/// <summary>The backups that Actors has made, newest first, and how they are kept.</summary>
/// <param name="ForeignCount">How many backups with records in the folder are of other installations.</param>
/// <param name="Problem">Why the last backup failed, or null.</param>
/// <param name="RestoreCommand">The command line for <see cref="BackupFolder.FindRestorable"/>, or null.</param>
internal sealed record BackupOverview(
    string Folder,
    IReadOnlyList<StoredBackup> Backups,
    int ForeignCount,
    bool IsOnDataDisk,
    bool IsEncrypted,
    string? Problem,
    string? RestoreCommand
);
