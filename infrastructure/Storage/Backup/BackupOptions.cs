namespace Actors.Storage;

/// <summary>Settings for backups.</summary>
public sealed class BackupOptions : ISettings
{
    internal const int MaxKeyDerivationCost = 0xff;

    public static string Section => "Backup";

    /// <summary>Whether the embedded database is backed up every night. Default: true.</summary>
    public bool Automatic { get; set; } = true;

    /// <summary>
    /// Folder of the automatic backups, best on another disk. If it is set, PostgreSQL is backed up before an upgrade
    /// too. Default: backups in the data folder.
    /// </summary>
    [NotSecret]
    public string? Folder { get; set; }

    /// <summary>The passphrase that encrypts new backups and decrypts backups on restore. Default: none.</summary>
    [MinLength(12, ErrorMessage = "{0} must have {1} characters or more")]
    public string? Passphrase { get; set; }

    /// <summary>
    /// The cost of deriving the key from the passphrase, in the one-byte encoding of RFC 4880, 3.7.1.3. At the maximum,
    /// an attacker must hash 62 MiB for each guessed passphrase. It is not a setting. Only tests lower it.
    /// </summary>
    internal int KeyDerivationCost { get; set; } = MaxKeyDerivationCost;

    public IEnumerable<string> Validate() =>
        Folder?.Contains('\0', StringComparison.Ordinal) is true ? ["Backup:Folder is not a path."] : [];
}
