using System.CommandLine;
using System.Runtime.InteropServices;
using Actors.Privacy;
using Actors.Silo.Hosting;

namespace Actors.Api.Cli;

/// <summary>Implements the commands <c>actors backup FILE</c> and <c>actors restore FILE</c>.</summary>
internal static class BackupCommands
{
    private const string StandardStreamArgument = "-";

    private static readonly Argument<string> s_fileArgument = new("file")
    {
        Description = "The backup file, or - for standard output or input.",
    };
    private static readonly Option<bool> s_replaceOption = new("--replace")
    {
        Description = "Overwrite the existing data.",
    };
    private static readonly Option<bool> s_allowUnencryptedOption = new("--allow-unencrypted")
    {
        Description = "Accept an unencrypted backup even though Backup:Passphrase is set.",
    };
    private static readonly Option<bool> s_plannedMoveOption = new("--planned-move")
    {
        Description = "The backup was made after Actors was stopped. Nothing is lost, so sign-up is not paused.",
    };

    private static readonly Option<bool> s_otherInstallationOption = new("--other-installation")
    {
        Description = "With --replace, give up data that belongs to another installation than the backup.",
    };

    /// <summary>For <c>actors-command</c>, which passes the backup as an <see cref="InheritedFile"/>.</summary>
    private static readonly Option<string> s_erasuresBesideOption = new("--erasures-beside") { Hidden = true };

    public static Command Backup { get; } =
        new(
            "backup",
            "Write data, uploads and keys to one file. The server can keep running. Set Backup:Passphrase to encrypt."
        )
        {
            s_fileArgument,
        };

    public static Command Restore { get; } =
        new("restore", "Restore a SQLite or PostgreSQL backup to the configured database. Stop all processes first.")
        {
            s_fileArgument,
            s_replaceOption,
            s_allowUnencryptedOption,
            s_plannedMoveOption,
            s_otherInstallationOption,
            s_erasuresBesideOption,
            ErasureCommands.ErasuresOption,
        };

    /// <summary>
    /// Runs the backup or restore command. No host is started, because its log output would corrupt a backup that is
    /// written to standard output.
    /// </summary>
    public static async Task<int> RunAsync(
        ParseResult parsed,
        IServiceCollection settings,
        IConfiguration configuration
    )
    {
        // Reject a blank passphrase instead of treating it as unset. Otherwise a script that failed to read its
        // passphrase file would silently make unencrypted backups.
        if (configuration["Backup:Passphrase"] is { } configured && string.IsNullOrWhiteSpace(configured))
        {
            return Exit.WithMessage(
                Exit.InvalidUsage,
                "Backup:Passphrase is set but empty. Give it a value, or remove it."
            );
        }

        var data = settings.GetSettings<DataOptions>();
        var database = settings.GetSettings<ConnectionStringsOptions>().Actors;
        var schemas = ApiModules.Grains.GetSchemas();
        await using var boundSettings = settings.BuildServiceProvider();
        var options = settings.GetSettings<BackupOptions>();
        var file = parsed.GetRequiredValue(s_fileArgument);
        var isBackup = parsed.CommandResult.Command == Backup;
        if (ValidateFile(file, isBackup) is { } problem)
        {
            return Exit.WithMessage(Exit.InvalidUsage, problem);
        }

        if (isBackup)
        {
            DataFolder.ThrowIfDatabaseMissing(settings);
        }

        DataFolder.EnsureWritable(data);
        await using var input = isBackup ? null : OpenInput(file);
        var passphrase = input is null ? options.Passphrase : await input.FindPassphraseAsync(options.Passphrase);

        // A list that the operator names replaces those that come with the backup, so that an entry can be left out.
        var hasOwnList = parsed.GetValue(ErasureCommands.ErasuresOption) is not null;
        var automatic = new BackupFolder(options, data, TimeProvider.System);

        // A piped backup has no folder of its own, and on PostgreSQL the data folder has no list.
        var listBeside = GetListBeside(file)
            ?? (database is null ? null : Path.Combine(automatic.FullPath, ErasureFile.DefaultName));
        var uploadFolder = UploadStorage.Find(schemas)?.GetFolder(boundSettings);
        var source = new BackupSource(schemas, data.FullPath, database, uploadFolder)
        {
            WorkRoot = options.GetWorkRoot(data, database),
        };
        var secrets = settings.GetSettings<SecretsOptions>();
        var restore = new RestoreOptions
        {
            AllowUnencrypted = parsed.GetValue(s_allowUnencryptedOption),
            Secrets = secrets,
            Settings = settings.GetSettings<EffectiveSettings>(),
            AdditionalErasures = ErasureCommands.ReadOption(parsed),
            ErasuresBesideBackup = hasOwnList ? null : parsed.GetValue(s_erasuresBesideOption) ?? listBeside,
            ReplacesOtherInstallation = parsed.GetValue(s_otherInstallationOption),
            UsesErasuresInBackup = !hasOwnList,
            DefaultPeriods = GetDefaultPeriods(),
            ReportUpgrade = Console.Error.WriteLine,
            IsPlannedMove = parsed.GetValue(s_plannedMoveOption),
        };
        var writer = new BackupWriter(source, passphrase, secrets, TimeProvider.System);
        var restorer = new BackupRestorer(source, passphrase, restore, TimeProvider.System);
        using var stop = new CancellationTokenSource();
        using var interruption = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var termination = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        BackupSummary contents;
        try
        {
            contents = input is null
                ? await WriteAsync(writer, file, stop.Token)
                : await restorer.RestoreAsync(input.Content, parsed.GetValue(s_replaceOption), stop.Token);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return Exit.WithMessage(
                Exit.Failure,
                isBackup ? "Interrupted: no backup was made." : "Interrupted: nothing was restored."
            );
        }

        var counts = $"{contents.RowCount:N0} rows and {contents.UploadCount:N0} uploads";
        var summary = $"{counts} as of {contents.MadeAt:yyyy-MM-dd HH:mm:ss} UTC";
        var output = isBackup && file == StandardStreamArgument ? Console.Error : Console.Out;
        await output.WriteLineAsync(FormatResult(summary, isBackup, isEncrypted: passphrase is not null));
        if (!isBackup && database is null)
        {
            await output.WriteLineAsync($"The data folder is {data.FullPath}.");
        }

        if (!isBackup && !options.HasFolder(database))
        {
            await output.WriteLineAsync("Set Backup:Folder, or Actors makes no nightly backups of PostgreSQL.");
        }

        if (isBackup && !contents.HasEncryptedSecrets)
        {
            await output.WriteLineAsync(
                "The signing keys and other secrets are stored in clear, so anyone who can open the backup has them. "
                    + "Set Secrets:Key and restart Actors."
            );
        }

        if (contents.OmitsLocalAuthority)
        {
            await Console.Error.WriteLineAsync(
                "The backup omits the certificate authority of --https. "
                    + "To include it, set Secrets:Key for this command."
            );
        }

        if (contents is { Erasures: { } erasures, Loss: { } loss })
        {
            var lines = RestoreTexts.Describe(loss, erasures, schemas, restore.IsPlannedMove);
            await output.WriteLineAsync(string.Join('\n', lines));
        }

        if (contents.ReplacedFolder is { } replaced)
        {
            await output.WriteLineAsync(
                database is null
                    ? $"The replaced data is in {replaced}. Erasures do not reach it, so Actors deletes it after "
                        + $"{ReplacedFolders.KeptDays} days. Move it elsewhere if you need it for longer."
                    : $"The replaced keys of --https are in {replaced}."
            );
        }

        if (contents.MissingUploadCount > 0)
        {
            await Console.Error.WriteLineAsync(
                $"The backup is missing {contents.MissingUploadCount:N0} uploads that are waiting to be printed. "
                    + "If the server sets STATIC_FOLDER, set it for the backup command too."
            );
        }

        await using var stores = new ServiceCollection()
            .AddSingleton(secrets)
            .AddActorsStorage(ApiModules.Grains, data.FullPath, database, exclusive: false)
            .BuildServiceProvider();

        // A recorded backup counts as a copy elsewhere, which one of the automatic backups is not.
        if (!automatic.List().Any(backup => automatic.GetPath(backup) == Path.GetFullPath(file)))
        {
            await ToolCommands.RecordBackupAsync(stores, contents.MadeAt);
        }

        if (!isBackup)
        {
            await InitialAdminToken.DeleteStaleFileAsync(data, stores.GetRequiredService<TokenStore>());
        }

        var action = isBackup ? PlatformAudit.RecordBackup : PlatformAudit.RestoreBackup;
        await stores
            .GetRequiredService<AuditStore>()
            .AddAsync(ToolCommands.CreateAuditEvent(action, parsed.CommandResult.Command.Name, summary));
        return Exit.Success;

        // The first Ctrl+C or SIGTERM cancels gracefully, and a second one kills the process. If the backup goes
        // through a pipe, the first one already kills it, because a blocked pipe cannot be cancelled.
        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = !stop.IsCancellationRequested && file != StandardStreamArgument;
            stop.Cancel();
        }
    }

    private static string? GetListBeside(string file) =>
        File.Exists(file)
            ? Path.Combine(Path.GetDirectoryName(Path.GetFullPath(file))!, ErasureFile.DefaultName)
            : null;

    private static Dictionary<string, TimeSpan> GetDefaultPeriods()
    {
        using var stores = new ServiceCollection().AddStores(ApiModules.Grains).BuildServiceProvider();
        return stores
            .GetServices<RetentionRule>()
            .ToDictionary(rule => rule.Name, rule => rule.Default, StringComparer.Ordinal);
    }

    private static string FormatResult(string summary, bool isBackup, bool isEncrypted)
    {
        if (!isBackup)
        {
            return $"Restored and compared: {summary}.";
        }

        if (isEncrypted)
        {
            return $"Backed up and encrypted: {summary}.";
        }

        return $"Backed up: {summary}.\n"
            + "The backup contains personal data and is not encrypted. Store it securely, or set Backup:Passphrase.";
    }

    /// <summary>Returns an error message, or null if the file argument is valid.</summary>
    private static string? ValidateFile(string file, bool isBackup)
    {
        if (file == StandardStreamArgument)
        {
            var isRedirected = isBackup ? Console.IsOutputRedirected : Console.IsInputRedirected;
            return isRedirected
                ? null
                : "A backup cannot go to or come from a terminal. Name a file, or redirect the stream (docker: -T).";
        }

        if (InheritedFile.IsNamedBy(file))
        {
            return null;
        }

        if (file.StartsWith('-'))
        {
            return $"This command has no option {file}. See --help.";
        }

        if (!isBackup)
        {
            return File.Exists(file) ? null : $"There is no file '{file}'.";
        }

        if (Path.Exists(file))
        {
            return $"'{file}' exists already. Name a new file.";
        }

        if (file.Length == 0 || !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(file))))
        {
            return $"The folder for '{file}' does not exist.";
        }

        return null;
    }

    private static RestoreInput OpenInput(string file) =>
        file == StandardStreamArgument
            ? new(Console.OpenStandardInput(), isStandardInput: true)
            : new(InheritedFile.OpenRead(file), isStandardInput: false);

    private static async Task<BackupSummary> WriteAsync(
        BackupWriter backups,
        string file,
        CancellationToken cancellationToken
    )
    {
        if (file == StandardStreamArgument)
        {
            // Do not use Console.OpenStandardOutput(), because that stream ignores a broken pipe.
            await using var pipe = new FileStream(
                new Microsoft.Win32.SafeHandles.SafeFileHandle(1, ownsHandle: false),
                FileAccess.Write
            );
            return await backups.WriteAsync(pipe, cancellationToken);
        }

        await using var inherited = InheritedFile.TryOpen(file, FileAccess.ReadWrite);
        return inherited is null
            ? await backups.WriteFileAsync(file, allowOlderSchema: false, cancellationToken)
            : await backups.WriteVerifiedAsync(inherited, allowOlderSchema: false, cancellationToken);
    }
}
