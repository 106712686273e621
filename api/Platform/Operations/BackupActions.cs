namespace Actors.Api.Operations;

/// <summary>Lists, makes and hands out the backups in the folder of this process.</summary>
internal sealed class BackupActions(
    BackupOptions options,
    BackupCatalog catalog,
    BackupWriter writer,
    ConnectionStringsOptions connections,
    StatusStore status,
    SessionStore sessions,
    AccessExpiryService accessExpiry,
    StaffActions actions,
    TimeProvider time
)
{
    /// <summary>A backup holds every key and every person, so a session that was left open must not reach it.</summary>
    public static readonly TimeSpan MaxSignInAge = TimeSpan.FromMinutes(5);

    /// <summary>How many days Actors keeps a backup, or null if it deletes none.</summary>
    public int? KeptDays => catalog.Folder is not null && options.Automatic ? BackupFolder.KeptDays : null;

    /// <summary>Whether a download needs a passphrase from the caller, because none is configured.</summary>
    public bool AsksForPassphrase => options.Passphrase is null;

    public bool IsCluster => connections.Actors is not null;

    public async Task<BackupOverview> GetOverviewAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        var state = await catalog.ReadAsync(cancellationToken);
        var overview = new BackupOverview(
            state.Own,
            state.NewerElsewhere,
            catalog.LocalProblem ?? state.ClusterProblem
        );
        if (catalog.Folder is not { } folder)
        {
            return overview;
        }

        return overview with
        {
            Folder = folder.FullPath,
            ForeignCount = folder
                .List()
                .Count(backup => !backup.IsEmpty && state.Own.All(own => own.Installation != backup.Installation)),
            IsOnDataDisk = folder.IsOnDataDisk(),
            RestoreCommand = folder.FindRestorable(state.Own) is { } newest ? folder.GetRestoreCommand(newest) : null,
        };
    }

    /// <exception cref="ProblemException">The backup failed, or another process is making one.</exception>
    public Task<StoredBackup> MakeBackupAsync(Caller caller) =>
        actions.RunAsync(caller, PlatformAudit.MakeBackup, Scopes.Admin, about: "", MakeAsync, backup => backup.Name);

    public async Task<bool> HasJustSignedInAsync(string? sessionId, CancellationToken cancellationToken) =>
        sessionId is not null
        && await sessions.FindValidAsync([sessionId], cancellationToken) is [{ StartedAt: { } startedAt }]
        && (time.GetUtcNow() - startedAt).Duration() <= MaxSignInAge;

    /// <summary>
    /// Sends an encrypted backup with the current list of erasures. The caller must have signed in just now.
    /// </summary>
    /// <param name="typed">Used if <see cref="AsksForPassphrase"/>, for this download only.</param>
    /// <param name="openOutput">Called once all checks have passed. Its stream must allow synchronous writes.</param>
    /// <exception cref="ProblemException">
    /// The caller may not download it, the passphrase is unacceptable, or the backup is missing or unreadable.
    /// </exception>
    public async Task DownloadAsync(
        Caller caller,
        string name,
        (string Passphrase, string Repeated) typed,
        Func<Stream> openOutput,
        CancellationToken cancellationToken
    )
    {
        var backup = await actions.RunAsync(caller, PlatformAudit.DownloadBackup, Scopes.Admin, about: "", async () =>
        {
            await accessExpiry.EnsurePermanentAsync(caller, cancellationToken);
            var found = await FindAsync(name, cancellationToken);
            if (AsksForPassphrase)
            {
                EnsureAcceptable(typed.Passphrase, typed.Repeated);
            }

            await RunBlockingAsync(found, input => Verify(input, cancellationToken));
            return found;
        });
        var erasures = await catalog.UpdateErasuresAsync(cancellationToken);
        var passphrase = options.Passphrase ?? typed.Passphrase;
        await RunBlockingAsync(backup, input =>
            writer.WriteEncryptedCopy(input, erasures, openOutput(), passphrase, cancellationToken)
        );

        // The copy is now on another machine, which the status page wants to know.
        var recorded = await status.ReadLastBackupAsync(CancellationToken.None);
        if (recorded is null || recorded.At < backup.MadeAt)
        {
            await status.RecordBackupAsync(caller.Name, CancellationToken.None, backup.MadeAt);
        }
    }

    private static void EnsureAcceptable(string passphrase, string repeated)
    {
        if (!BackupPassphrase.IsAcceptable(passphrase))
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("Enter a passphrase of at least {min} characters.", BackupPassphrase.MinLength)
            );
        }

        if (passphrase != repeated)
        {
            throw new ProblemException(Problem.Invalid, Translatable("The two passphrases differ."));
        }
    }

    private async Task<StoredBackup> MakeAsync()
    {
        if (catalog.Folder is null)
        {
            throw new ProblemException(Problem.NotFound);
        }

        StoredBackup? backup;
        try
        {
            // Leaving the page must not abandon the backup.
            backup = await catalog.TryMakeAsync(BackupReason.Manual, unlessMadeSince: null, CancellationToken.None);
        }
        catch (IOException)
        {
            // The reason is in English, so the page shows it separately, from BackupOverview.Problem.
            throw new ProblemException(
                Problem.Unavailable,
                Translatable("No backup was made. The reason is shown on this page.")
            );
        }

        return backup
            ?? throw new ProblemException(
                Problem.Conflict,
                Translatable("Another backup is being made. Wait until it has finished.")
            );
    }

    private async Task<StoredBackup> FindAsync(string name, CancellationToken cancellationToken)
    {
        var state = await catalog.ReadAsync(cancellationToken);
        if (state.Own.FirstOrDefault(backup => backup.Name == name) is { } found)
        {
            return found;
        }

        // The page and its download can be served by different processes.
        throw IsCluster
            ? new ProblemException(
                Problem.NotFound,
                Translatable(
                    "The API process that answered does not have this backup. Give all of them one shared folder."
                )
            )
            : new ProblemException(Problem.NotFound);
    }

    private void Verify(Stream input, CancellationToken cancellationToken)
    {
        try
        {
            writer.Verify(input, cancellationToken);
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
                using var input = File.OpenRead(catalog.Folder!.GetPath(backup));
                read(input);
            },
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
}

/// <summary>The backups that Actors has made, newest first, and how they are kept.</summary>
/// <param name="NewerElsewhere">See <see cref="BackupState.NewerElsewhere"/>.</param>
/// <param name="Problem">Why the last backup failed, or null.</param>
internal sealed record BackupOverview(
    IReadOnlyList<StoredBackup> Backups,
    ClusterBackup? NewerElsewhere,
    string? Problem
)
{
    /// <summary>The folder, or null if this process makes no backups.</summary>
    public string? Folder { get; init; }

    /// <summary>How many backups with records in the folder are of other installations.</summary>
    public int ForeignCount { get; init; }

    /// <inheritdoc cref="BackupFolder.IsOnDataDisk"/>
    public bool IsOnDataDisk { get; init; }

    /// <summary>The command line that restores the recommended backup, or null.</summary>
    public string? RestoreCommand { get; init; }
}
