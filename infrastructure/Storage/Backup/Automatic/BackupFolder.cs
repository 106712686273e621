using System.Text.RegularExpressions;

namespace Actors.Storage;

/// <summary>The folder of the backups that Actors makes itself. It leaves files with other names alone.</summary>
/// <remarks>It needs no database, so that it can name a backup when the database is damaged.</remarks>
public sealed partial class BackupFolder(BackupOptions options, DataOptions data, TimeProvider time)
{
    public const int KeptDays = 14;

    private const string TimeFormat = "yyyyMMdd-HHmmss";

    private readonly Lock _erasuresLock = new();

    public string FullPath { get; } =
        string.IsNullOrWhiteSpace(options.Folder)
            ? Path.Combine(data.FullPath, "backups")
            : Path.TrimEndingDirectorySeparator(Path.GetFullPath(options.Folder));

    /// <summary>Whether the folder exists, and is not the empty mount point of a disk that is gone.</summary>
    public bool IsAvailable => Directory.Exists(FullPath) && !HasLostItsDisk();

    /// <summary>A folder on the disk with which <see cref="IsOnDataDisk"/> compares.</summary>
    internal string LocalFolder { get; init; } = data.FullPath;

    [GeneratedRegex(
        @"^actors-(?<time>[0-9]{8}-[0-9]{6})-(?<installation>[0-9a-f]{6})-(?<empty>empty-)?"
            + @"(?<reason>nightly|manual|upgrade)\.backup\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex NameRegex { get; }

    /// <summary>
    /// Returns the backups of all installations, newest first, or none if the folder cannot be read. Those that are
    /// dated in the future come last, because the clock has been corrected since.
    /// </summary>
    public IReadOnlyList<StoredBackup> List()
    {
        var now = time.GetUtcNow();
        try
        {
            // Another process can delete a file while it is being listed.
            var files = new DirectoryInfo(FullPath).EnumerateFiles("actors-*.backup").Where(file => file.Exists);
            return
            [
                .. files
                    .Select(Parse)
                    .OfType<StoredBackup>()
                    .OrderBy(backup => backup.MadeAt.IsMisdated(now))
                    .ThenByDescending(backup => backup.MadeAt),
            ];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>Returns the backups of the embedded database, in the order of <see cref="List"/>.</summary>
    public IReadOnlyList<StoredBackup> ListOwn()
    {
        using var database = new ReplacedDatabase(data.FullPath);
        var identity = InstallationIdentity.TryRead(database);
        var noted = LastBackup.Read(data) is { } last
            ? NameRegex.Match(Path.GetFileName(last.Path)).Groups["installation"].Value
            : null;
        return
        [
            .. List().Where(backup => backup.Installation == noted || identity?.IsNamedBy(backup.Installation) is true),
        ];
    }

    /// <summary>Returns the backup of the embedded database to recommend, or null.</summary>
    public StoredBackup? FindRestorable() => FindRestorable(ListOwn());

    /// <summary>
    /// Returns the backup to recommend, or null. It is this installation's, and it is empty only if all in the folder
    /// are: on a new machine, the backups with records are the ones that the operator is looking for.
    /// </summary>
    public StoredBackup? FindRestorable(IReadOnlyList<StoredBackup> own) =>
        own.FirstOrDefault(backup => !backup.IsEmpty)
        ?? (own is [var newest, ..] && List().All(backup => backup.IsEmpty) ? newest : null);

    public string GetPath(StoredBackup backup) => Path.Combine(FullPath, backup.Name);

    /// <summary>
    /// Returns the command line that replaces the database with a backup, from any working directory.
    /// </summary>
    public string GetRestoreCommand(StoredBackup backup)
    {
        return $"actors restore {Quote(GetPath(backup))} --replace --Data:Path {Quote(data.FullPath)}";

        static string Quote(string path) => path.Contains(' ', StringComparison.Ordinal) ? $"\"{path}\"" : path;
    }

    /// <summary>
    /// Returns whether the backups are on the file system of the database, and would be lost with it. PostgreSQL's
    /// disk is unknown, so there it returns whether they are on this process's own disk.
    /// </summary>
    /// <remarks>
    /// It compares sizes, because links and a service's sandbox give one file system several mount points.
    /// </remarks>
    public bool IsOnDataDisk()
    {
        const long MaxChangeBetweenReads = 64 << 20;
        if (!Directory.Exists(FullPath))
        {
            return string.IsNullOrWhiteSpace(options.Folder);
        }

        var backups = new DriveInfo(FullPath);
        var database = new DriveInfo(Directory.Exists(LocalFolder) ? LocalFolder : FullPath);
        return backups.TotalSize == database.TotalSize
            && Math.Abs(backups.TotalFreeSpace - database.TotalFreeSpace) < MaxChangeBetweenReads;
    }

    /// <summary>Adds the data folder's list of erasures to the one beside the backups, if its disk is there.</summary>
    /// <returns>The current list.</returns>
    /// <exception cref="IOException">The list could not be written.</exception>
    public IReadOnlyList<KnownErasure> UpdateErasures() =>
        AddErasures(new ErasureFile(Path.Combine(data.FullPath, ErasureFile.DefaultName)).ReadOrDiscard());

    /// <summary>Adds erasures to the list beside the backups, if its disk is there.</summary>
    /// <returns>The current list.</returns>
    internal IReadOnlyList<KnownErasure> AddErasures(IReadOnlyList<KnownErasure> current)
    {
        lock (_erasuresLock)
        {
            var beside = new ErasureFile(Path.Combine(FullPath, ErasureFile.DefaultName));
            var known = beside.ReadOrDiscard();
            var merged = KnownErasure.Merge(current.Concat(known));
            if ((!beside.Exists || !merged.SequenceEqual(known)) && IsAvailable)
            {
                beside.Write(merged);
            }

            return merged;
        }
    }

    internal static string GetName(DateTimeOffset madeAt, string installation, BackupReason reason, bool isEmpty) =>
        $"actors-{madeAt.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture)}-"
        + $"{installation}-{(isEmpty ? "empty-" : "")}{reason.ToString().ToLowerInvariant()}.backup";

    /// <summary>Creates the folder before its first backup.</summary>
    /// <exception cref="IOException">Its disk is gone, so that backups would end up beside the database.</exception>
    internal void EnsureAvailable()
    {
        if (HasLostItsDisk())
        {
            throw new IOException(
                $"The backup folder {FullPath} is gone. Connect its disk, or set Backup:Folder to another folder."
            );
        }

        OwnerOnlyFile.CreateFolder(FullPath);
    }

    internal void NoteAsLast(StoredBackup backup) => new LastBackup(GetPath(backup), !IsOnDataDisk()).Write(data);

    /// <summary>Deletes the partial files that a killed process has left. No backup may be running.</summary>
    internal void DeleteUnfinished()
    {
        foreach (var file in Directory.GetFiles(FullPath, "actors-*.backup.*.part"))
        {
            if (NameRegex.IsMatch(Path.GetFileNameWithoutExtension(Path.GetFileNameWithoutExtension(file))))
            {
                File.Delete(file);
            }
        }
    }

    /// <summary>Deletes the expired backups that have a newer one. Call it only if the date is trusted.</summary>
    /// <remarks>A new installation must spare the backups of the one that it is about to restore.</remarks>
    internal void DeleteExpired(BackupState state)
    {
        var now = time.GetUtcNow();
        foreach (var backup in state.Own.Skip(state.NewerElsewhere is null ? 1 : 0))
        {
            var file = GetPath(backup);
            var keptSince = backup.MadeAt;
            if (keptSince.IsMisdated(now))
            {
                // Its true age is unknown, so count from the day on which that is noticed.
                if (File.GetLastWriteTimeUtc(file) > now.UtcDateTime)
                {
                    File.SetLastWriteTimeUtc(file, now.UtcDateTime);
                }

                keptSince = new DateTimeOffset(File.GetLastWriteTimeUtc(file));
            }

            // The hour keeps a backup from lasting another day because tonight's started a little earlier.
            if (now - keptSince > TimeSpan.FromDays(KeptDays) - TimeSpan.FromHours(1))
            {
                File.Delete(file);
            }
        }
    }

    private static StoredBackup? Parse(FileInfo file) =>
        NameRegex.Match(file.Name) is { Success: true } match
        && DateTimeOffset.TryParseExact(
            match.Groups["time"].ValueSpan,
            TimeFormat,
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var madeAt
        )
            ? new(
                file.Name,
                madeAt,
                match.Groups["installation"].Value,
                Enum.Parse<BackupReason>(match.Groups["reason"].Value, ignoreCase: true),
                file.Length,
                match.Groups["empty"].Success
            )
            : null;

    /// <summary>A disk that is not mounted leaves either no folder, or its empty mount point.</summary>
    private bool HasLostItsDisk()
    {
        if (string.IsNullOrWhiteSpace(options.Folder))
        {
            return false;
        }

        var last = LastBackup.Read(data);
        var wasUsed = Path.GetDirectoryName(last?.Path) == FullPath;
        return Directory.Exists(FullPath)
            ? wasUsed && last!.WasOnOtherDisk && IsOnDataDisk() && !File.Exists(last.Path)
            : wasUsed || !Directory.Exists(Path.GetDirectoryName(FullPath));
    }
}
