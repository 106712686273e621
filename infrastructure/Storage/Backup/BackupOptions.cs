namespace Actors.Storage;

/// <summary>Settings for backups.</summary>
public sealed class BackupOptions : ISettings
{
    public static string Section => "Backup";

    /// <summary>Whether the embedded database is backed up every night and before an upgrade. Default: true.</summary>
    public bool Automatic { get; set; } = true;

    /// <summary>Folder of the automatic backups, best on another disk. Default: backups in the data folder.</summary>
    [NotSecret]
    public string? Folder { get; set; }

    /// <summary>The passphrase that encrypts new backups and decrypts backups on restore. Default: none.</summary>
    [MinLength(12, ErrorMessage = "{0} must have {1} characters or more")]
    public string? Passphrase { get; set; }

    public IEnumerable<string> Validate() =>
        Folder?.Contains('\0', StringComparison.Ordinal) is true ? ["Backup:Folder is not a path."] : [];
}
