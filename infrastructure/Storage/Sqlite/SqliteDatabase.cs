using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// The embedded SQLite database in a data folder. This object also locks the folder, so that only one API process can
/// use it.
/// </summary>
/// <remarks>
/// Application tables and Orleans state are in separate files, so that their commits do not block each other.
/// </remarks>
internal sealed class SqliteDatabase : IDisposable
{
    public const string TablesFileName = "actors.db";
    public const string StateFileName = "state.db";

    /// <summary>The marker file that exists while a restore is replacing the database files.</summary>
    public const string RestoreMarkerFileName = "restore.incomplete";

    /// <summary>The settings of every connection that can write. A file that is attached later inherits them.</summary>
    /// <remarks>
    /// <c>fullfsync</c> flushes the drive's own cache too, which fsync(2) on macOS does not. Other systems ignore it.
    /// <c>secure_delete</c> overwrites what is deleted or moved with zeros, on which erasures rely. Before SQLite 3.55,
    /// it missed the copies that rebalancing a B-tree leaves in a page (<c>rebuildPage</c> in btree.c).
    /// See https://sqlite.org/pragma.html.
    /// </remarks>
    public const string WriterSettingsSql = "PRAGMA fullfsync = ON; PRAGMA secure_delete = ON";

    private const string LockFileName = "actors.lock";
    private const string PidFileName = "actors.pid";

    private readonly string _tablesFile;
    private readonly string _pidFile;
    private readonly FileStream? _lock;
    private readonly DiskReserve _reserve;

    /// <summary>Uses the files as they are. <see cref="Open"/> also checks and migrates them.</summary>
    internal SqliteDatabase(string folder, bool exclusive)
    {
        _tablesFile = Path.Combine(folder, TablesFileName);
        _pidFile = Path.Combine(folder, PidFileName);
        StateFile = Path.Combine(folder, StateFileName);
        _reserve = new DiskReserve(folder);
        _lock = exclusive ? Lock(folder) : null;
    }

    /// <summary>The names of both database files, their write-ahead logs and their shared-memory files.</summary>
    public static ImmutableArray<string> FileNames { get; } =
    [.. new[] { TablesFileName, StateFileName }.SelectMany(name => (string[])[name, $"{name}-wal", $"{name}-shm"])];

    /// <summary>The connection string for the application tables.</summary>
    public string TablesConnectionString => GetConnectionString(_tablesFile);

    public string StateFile { get; }

    /// <summary>Opens the database, which it creates or upgrades if necessary.</summary>
    /// <param name="dataPath">The data folder. If it is missing, it is created with owner-only permissions.</param>
    /// <param name="exclusive">
    /// Whether to lock the folder. True for the API process. False for CLI commands, which may run alongside it.
    /// </param>
    /// <param name="upgrader">Upgrades an older format. Without it, such a folder is refused.</param>
    /// <exception cref="DataFolderInUseException">Another process has locked the folder.</exception>
    /// <exception cref="InvalidDataException">
    /// One of the two database files has been lost, or they belong to an unsupported version.
    /// </exception>
    public static SqliteDatabase Open(
        string dataPath,
        IReadOnlyList<ModuleSchema> modules,
        bool exclusive = true,
        Upgrader? upgrader = null
    )
    {
        var database = new SqliteDatabase(OwnerOnlyFile.CreateFolder(Path.GetFullPath(dataPath)), exclusive);
        try
        {
            ThrowIfRestoreIncomplete(dataPath);
            if (exclusive)
            {
                database._reserve.ReleaseIfDiskIsFull();
                database.WriteProcessId();
            }

            new SqliteSchema(Path.GetFullPath(dataPath)).MakeCurrent(modules, upgrader);
            return database;
        }
        catch
        {
            database.Dispose();
            throw;
        }
    }

    public static string GetConnectionString(string file) =>
        new SqliteConnectionStringBuilder { DataSource = file }.ToString();

    /// <summary>Opens a connection outside the pool, so that its settings and locks end when it is disposed.</summary>
    public static SqliteConnection Connect(string file, SqliteOpenMode mode = SqliteOpenMode.ReadWrite)
    {
        var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder
            {
                DataSource = file,
                Mode = mode,
                Pooling = false,
            }.ToString()
        );
        connection.Open();
        connection.Execute(WriterSettingsSql);
        return connection;
    }

    /// <summary>Opens both files of a folder on one connection. The state file is attached as <c>orleans</c>.</summary>
    public static SqliteConnection ConnectToBoth(string folder)
    {
        var connection = Connect(Path.Combine(folder, TablesFileName));
        connection.Execute("ATTACH DATABASE @file AS orleans", new { file = Path.Combine(folder, StateFileName) });
        return connection;
    }

    public void Dispose()
    {
        // Closing the last connection checkpoints the write-ahead log into the database file.
        foreach (var connection in (string[])[TablesConnectionString, GetConnectionString(StateFile)])
        {
            using var pooled = new SqliteConnection(connection);
            SqliteConnection.ClearPool(pooled);
        }

        if (_lock is not null)
        {
            File.Delete(_pidFile);
            _reserve.Refill();
            _lock.Dispose();
        }
    }

    /// <summary>Locks a data folder until the returned stream is disposed.</summary>
    /// <exception cref="DataFolderInUseException">Another process holds the lock.</exception>
    public static FileStream Lock(string folder) =>
        OwnerOnlyFile.TryLock(Path.Combine(folder, LockFileName))
        ?? throw new DataFolderInUseException(folder, ReadProcessId(folder));

    /// <summary>Returns whether a server or a restore is using the data folder.</summary>
    public static bool IsLocked(string folder)
    {
        var file = Path.Combine(folder, LockFileName);
        if (!File.Exists(file))
        {
            return false;
        }

        using var folderLock = OwnerOnlyFile.TryLock(file);
        return folderLock is null;
    }

    public static void ThrowIfRestoreIncomplete(string folder)
    {
        if (File.Exists(Path.Combine(folder, RestoreMarkerFileName)))
        {
            throw new InvalidDataException($"A restore into {folder} did not finish. Run it again.");
        }
    }

    public static bool HasContent(string file) => new FileInfo(file) is { Exists: true, Length: > 0 };

    /// <summary>Writes the process ID to a separate file, because other processes cannot read the lock file.</summary>
    private void WriteProcessId()
    {
        try
        {
            OwnerOnlyFile.Write(_pidFile, $"{Environment.ProcessId}");
        }
        catch (IOException exception) when (Failures.IsDependencyUnavailable(exception))
        {
            // Only an error message needs the ID, so a full disk must not prevent the start.
        }
    }

    private static int? ReadProcessId(string folder)
    {
        var file = Path.Combine(folder, PidFileName);
        return File.Exists(file) && int.TryParse(File.ReadAllText(file), out var processId) ? processId : null;
    }
}
