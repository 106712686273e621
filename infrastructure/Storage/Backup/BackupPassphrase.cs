namespace Actors.Storage;

/// <summary>The rules for a passphrase that encrypts a backup, whether it is configured or typed.</summary>
public static class BackupPassphrase
{
    public const int MinLength = 12;

    /// <summary>How much of a backup <see cref="IsMissingOrWrong"/> needs.</summary>
    public const int HeadBytes = 1 << 17;

    /// <summary>Returns whether a new passphrase is long enough, and can be typed on one line of a terminal.</summary>
    public static bool IsAcceptable(string passphrase) =>
        passphrase.Trim().Length >= MinLength && !passphrase.Any(char.IsControl);

    /// <summary>Returns whether a backup is encrypted, and needs another passphrase than the given one.</summary>
    /// <param name="head">The start of the file. If it is not that of a backup, the result is false.</param>
    public static bool IsMissingOrWrong(byte[] head, string? passphrase) =>
        BackupArchive.IsPassphraseMissingOrWrong(head, passphrase);
}
