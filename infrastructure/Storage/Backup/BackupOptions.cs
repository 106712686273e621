namespace Actors.Storage;

/// <summary>Settings for backups.</summary>
public sealed class BackupOptions : ISettings
{
    public static string Section => "Backup";

    /// <summary>The passphrase that encrypts new backups and decrypts backups on restore. Default: none.</summary>
    [MinLength(12, ErrorMessage = "{0} must have {1} characters or more")]
    public string? Passphrase { get; set; }
}
