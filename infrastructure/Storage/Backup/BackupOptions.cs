namespace Actors.Storage;

/// <summary>Settings for backups.</summary>
public sealed class BackupOptions : ISettings
{
    private const int MinLength = 12;

    public static string Section => "Backup";

    /// <summary>The passphrase that encrypts new backups and decrypts backups on restore. Default: none.</summary>
    public string? Passphrase { get; set; }

    public IEnumerable<string> Validate() =>
        Passphrase is { Length: < MinLength } ? [$"Backup:Passphrase must have {MinLength} characters or more."] : [];
}
