namespace Actors.Storage;

/// <summary>Settings for backups.</summary>
public sealed class BackupOptions : ISettings
{
    internal const int MaxKeyDerivationCost = 0xff;

    public static string Section => "Backup";

    /// <summary>Whether Actors makes a backup every night, and deletes the expired ones. Default: true.</summary>
    [PerProcess]
    public bool Automatic { get; set; } = true;

    /// <summary>
    /// Folder of the automatic backups, best on another disk. PostgreSQL is backed up only if it is set. Default: backups
    /// in the data folder.
    /// </summary>
    [NotSecret]
    [PerProcess]
    public string? Folder { get; set; }

    /// <summary>
    /// With PostgreSQL, a local folder for the unencrypted working copy of a backup or restore. Default: the data folder.
    /// </summary>
    [NotSecret]
    [PerProcess]
    public string? WorkFolder { get; set; }

    /// <summary>The passphrase that encrypts new backups and decrypts backups on restore. Default: none.</summary>
    [MinLength(BackupPassphrase.MinLength, ErrorMessage = "{0} must have {1} characters or more")]
    public string? Passphrase { get; set; }

    /// <summary>
    /// The cost of deriving the key from the passphrase, in the one-byte encoding of RFC 4880, 3.7.1.3. At the maximum,
    /// an attacker must hash 62 MiB for each guessed passphrase. It is not a setting. Only tests lower it.
    /// </summary>
    internal int KeyDerivationCost { get; set; } = MaxKeyDerivationCost;

    /// <summary>Returns whether there is a folder. A data folder need not be persistent on PostgreSQL.</summary>
    /// <param name="connectionString">The PostgreSQL connection string, or null for the embedded database.</param>
    public bool HasFolder(string? connectionString) => connectionString is null || !string.IsNullOrWhiteSpace(Folder);

    /// <summary>Returns the <see cref="BackupSource.WorkRoot"/>. The embedded database is restored by renaming.</summary>
    /// <param name="connectionString">The PostgreSQL connection string, or null for the embedded database.</param>
    public string GetWorkRoot(DataOptions data, string? connectionString) =>
        connectionString is null || string.IsNullOrWhiteSpace(WorkFolder)
            ? data.FullPath
            : Path.GetFullPath(WorkFolder);

    public IEnumerable<string> Validate()
    {
        if (Folder?.Contains('\0', StringComparison.Ordinal) is true)
        {
            yield return "Backup:Folder is not a path.";
        }

        if (WorkFolder?.Contains('\0', StringComparison.Ordinal) is true)
        {
            yield return "Backup:WorkFolder is not a path.";
        }
    }
}
