namespace Actors.Storage;

/// <summary>The embedded database and its backups, in a process that is configured for PostgreSQL.</summary>
public sealed class FormerEmbeddedData(
    DataOptions data,
    BackupOptions options,
    IEnumerable<ModuleSchema> modules,
    TimeProvider time
)
{
    /// <summary>Returns the files and folders that still hold records, which no erasure reaches.</summary>
    public IReadOnlyList<string> ListRemains()
    {
        // The backups in Backup:Folder are the cluster's own, and expire.
        var backups = new BackupFolder(new BackupOptions(), data, time);
        var isInUse =
            !string.IsNullOrWhiteSpace(options.Folder)
            && new BackupFolder(options, data, time).FullPath == backups.FullPath;
        using var embedded = new ReplacedDatabase(data.FullPath);
        List<string> paths = [];
        if (embedded.HoldsRecords(modules))
        {
            paths.Add(Path.Combine(data.FullPath, "*.db*"));
        }

        if (Directory.Exists(data.FullPath))
        {
            paths.AddRange(ReplacedFolders.ListWithDatabase(data.FullPath));
        }

        if (!isInUse && backups.List().Any(backup => !backup.IsEmpty))
        {
            paths.Add(Path.Combine(backups.FullPath, "actors-*.backup"));
        }

        return paths;
    }

    /// <summary>
    /// Keeps a server from starting empty and healthy while its records are still in the data folder.
    /// </summary>
    /// <param name="openDatabase">Called only if the embedded database has records.</param>
    /// <exception cref="InvalidDataException">The records were not moved.</exception>
    public void ThrowIfNotMoved(Func<PostgresDatabase> openDatabase)
    {
        using var embedded = new ReplacedDatabase(data.FullPath);
        if (!embedded.HoldsRecords(modules))
        {
            return;
        }

        using var postgres = new ReplacedDatabase(openDatabase().TablePool);
        var isMoved =
            InstallationIdentity.TryRead(embedded) is { } former
            && InstallationIdentity.TryRead(postgres)?.IsSameAs(former) is true;
        if (!isMoved && !postgres.HoldsRecords(modules))
        {
            throw new InvalidDataException(
                $"The data is in the embedded database in {data.FullPath}, but ConnectionStrings:Actors names an empty "
                    + "database. To move it, stop every process, run 'actors backup move.backup' without that setting, "
                    + "and then 'actors restore move.backup --planned-move --replace' with it. To start empty, choose "
                    + "another Data:Path."
            );
        }
    }
}
