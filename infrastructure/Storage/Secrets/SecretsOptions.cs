namespace Actors.Storage;

/// <summary>Settings for the encryption of stored secrets.</summary>
public sealed class SecretsOptions : ISettings
{
    public static string Section => "Secrets";

    /// <summary>The passphrase that protects stored secrets. It is the same in every process. Default: none.</summary>
    [MinLength(20, ErrorMessage = "{0} must have {1} characters or more")]
    public string? Key { get; set; }

    /// <summary>
    /// The old passphrase, while it is being changed. Without Secrets:Key, the stored secrets are decrypted.
    /// </summary>
    [PerProcess]
    public string? PreviousKey { get; set; }

    /// <summary>
    /// The cost of PBKDF2 when the data key is wrapped: the minimum that the OWASP Password Storage Cheat Sheet
    /// recommends. It is not a setting. Only tests lower it.
    /// </summary>
    internal int Iterations { get; set; } = 600_000;
}
