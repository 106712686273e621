using System.CommandLine;
using System.Runtime.InteropServices;
using Actors.Silo.Hosting;

namespace Actors.Api.Cli;

/// <summary><c>api backup FILE</c> and <c>api restore FILE</c>, on the database of the settings.</summary>
internal static class BackupCommands
{
    private const string Pipe = "-";

    private static readonly Argument<string> s_file = new("file")
    {
        Description = "the backup; - is the standard output or input",
    };
    private static readonly Option<bool> s_replace = new("--replace")
    {
        Description = "replaces the data that are there",
    };
    private static readonly Option<bool> s_allowUnencrypted = new("--allow-unencrypted")
    {
        Description = "accepts an unencrypted backup although Backup:Passphrase is set",
    };

    public static Command Backup { get; } =
        new(
            "backup",
            "writes data, uploads and keys into one file, while the server runs (encrypted with Backup:Passphrase)"
        )
        {
            s_file,
        };

    public static Command Restore { get; } =
        new("restore", "restores a backup of either database into this one (stop all processes first)")
        {
            s_file,
            s_replace,
            s_allowUnencrypted,
        };

    /// <summary>Builds no host: its log would get into a backup on the standard output.</summary>
    public static async Task<int> RunAsync(
        ParseResult parsed,
        IServiceCollection settings,
        IConfiguration configuration
    )
    {
        // Other blank settings count as not given. Here a missing secret file would silently turn encryption off.
        if (configuration["Backup:Passphrase"] is { } given && string.IsNullOrWhiteSpace(given))
        {
            return Exit.With(Exit.Refused, "Backup:Passphrase is set but empty. Give it a value, or remove it.");
        }

        var (data, database) = (settings.Find<DataOptions>(), settings.Find<ConnectionStringsOptions>().Actors);
        var (printing, passphrase) = (settings.Find<PrintingOptions>(), settings.Find<BackupOptions>().Passphrase);
        var backups = new Backups(
            data.FullPath,
            database,
            printing.StaticFolder ?? printing.StaticPath,
            passphrase,
            TimeProvider.System
        )
        {
            AllowUnencrypted = parsed.GetValue(s_allowUnencrypted),
        };
        var (file, isBackup) = (parsed.GetRequiredValue(s_file), parsed.CommandResult.Command == Backup);
        if (ProblemOf(file, isBackup) is { } problem)
        {
            return Exit.With(Exit.Refused, problem);
        }

        using var stop = new CancellationTokenSource();
        using var interruption = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var termination = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        BackupContents contents;
        try
        {
            contents = await (
                isBackup
                    ? WriteAsync(backups, file, stop.Token)
                    : ReadAsync(backups, file, parsed.GetValue(s_replace), stop.Token)
            );
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return Exit.With(
                Exit.Failed,
                isBackup ? "Interrupted: no backup was made." : "Interrupted: nothing was restored."
            );
        }

        var summary =
            $"{contents.Rows:N0} rows and {contents.Uploads:N0} uploads as of {contents.MadeAt:yyyy-MM-dd HH:mm:ss} UTC";
        await (isBackup && file == Pipe ? Console.Error : Console.Out).WriteLineAsync(
            !isBackup
                ? $"Restored and compared: {summary}.\nTokens are as they were then: revoke again those that were revoked since."
            : passphrase is null
                ? $"Backed up: {summary}.\nIt holds the signing keys and is not encrypted: guard it, or set Backup:Passphrase."
            : $"Backed up and encrypted: {summary}."
        );

        if (contents.MissingUploads > 0)
        {
            await Console.Error.WriteLineAsync(
                $"It lacks {contents.MissingUploads:N0} uploads that wait to be printed. A backup needs the server's STATIC_FOLDER, if that is set."
            );
        }

        await using var stores = new ServiceCollection()
            .AddActorsStorage(data.FullPath, database, exclusive: false)
            .BuildServiceProvider();
        await ToolCommands.RecordBackupAsync(stores, contents.MadeAt);
        await (
            isBackup ? Task.CompletedTask : AdminToken.ForgetUnknownAsync(data, stores.GetRequiredService<TokenStore>())
        );
        await stores
            .GetRequiredService<AuditLog>()
            .AddAsync(ToolCommands.Here(parsed.CommandResult.Command.Name, summary));
        return Exit.Done;

        // a second signal ends the process at once; so does the first where a pipe may keep it waiting
        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = !stop.IsCancellationRequested && file != Pipe;
            stop.Cancel();
        }
    }

    private static string? ProblemOf(string file, bool isBackup) =>
        file == Pipe
            ? (isBackup ? Console.IsOutputRedirected : Console.IsInputRedirected)
                ? null
                : "A backup is not for a terminal: name a file, or redirect it (docker: -T)."
            : file.StartsWith('-')
                ? $"There is no option {file} here. See --help."
                : !isBackup
                    ? File.Exists(file)
                        ? null
                        : $"There is no file '{file}'."
                    : Path.Exists(file)
                        ? $"'{file}' exists already. Name a new file."
                        : file.Length == 0 || !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(file)))
                            ? $"There is no folder for the file '{file}'."
                            : null;

    private static async Task<BackupContents> ReadAsync(
        Backups backups,
        string file,
        bool replace,
        CancellationToken cancellationToken
    )
    {
        await using var input = file == Pipe ? Console.OpenStandardInput() : File.OpenRead(file);
        return await backups.RestoreAsync(input, replace, cancellationToken);
    }

    /// <summary>The file gets its name when it is whole and on the disk.</summary>
    private static async Task<BackupContents> WriteAsync(
        Backups backups,
        string file,
        CancellationToken cancellationToken
    )
    {
        if (file == Pipe)
        {
            // not Console's stream, which takes a closed pipe for success
            await using var pipe = new FileStream(
                new Microsoft.Win32.SafeHandles.SafeFileHandle(1, ownsHandle: false),
                FileAccess.Write
            );
            return await backups.WriteAsync(pipe, cancellationToken);
        }

        var draft = $"{file}.{Environment.ProcessId}.part";
        try
        {
            BackupContents contents;
            await using (var output = OwnerFile.Open(draft, FileShare.None))
            {
                contents = await backups.WriteAsync(output, cancellationToken);
            }

            await FileFlush.FileAsync(draft);
            File.Move(draft, file);
            FileFlush.Folder(Path.GetDirectoryName(Path.GetFullPath(file))!);
            return contents;
        }
        finally
        {
            File.Delete(draft);
        }
    }
}
