using System.Data.Common;
using Dapper;

namespace Actors.Storage;

/// <summary>
/// The random key that encrypts all stored secrets, itself encrypted with a key derived from <c>Secrets:Key</c>. Only
/// the right passphrase decrypts it, so it also serves to check the passphrase.
/// </summary>
/// <param name="Iterations">The cost of PBKDF2-HMAC-SHA-256 (RFC 8018).</param>
/// <param name="IsComplete">Whether every stored secret is encrypted.</param>
internal sealed record WrappedDataKey(byte[] Salt, int Iterations, byte[] Ciphertext, bool IsComplete)
{
    /// <summary>The name of its row in the <c>setting</c> table.</summary>
    public const string SettingName = "secrets-key";

    private const int SaltBytes = 16;

    public static WrappedDataKey Wrap(byte[] dataKey, string passphrase, int iterations, bool isComplete)
    {
        var salt = RandomNumberGenerator.GetBytes(SaltBytes);
        var ciphertext = DeriveCipher(passphrase, salt, iterations).Protect(SettingName, dataKey);
        return new(salt, iterations, ciphertext, isComplete);
    }

    public static WrappedDataKey Parse(byte[] stored) => ColumnTypes.FromJson<WrappedDataKey>(stored.AsSpan());

    /// <summary>Reads the key of a database, or returns null if its secrets are stored in clear.</summary>
    public static WrappedDataKey? Find(DbConnection database)
    {
        var stored = database.ExecuteScalar<byte[]>(
            "SELECT value FROM setting WHERE name = @name",
            new { name = SettingName }
        );
        return stored is null ? null : Parse(stored);
    }

    public byte[] Serialize() => Encoding.UTF8.GetBytes(ColumnTypes.ToJson(this));

    /// <summary>Decrypts the data key with <c>Secrets:Key</c> or, failing that, <c>Secrets:PreviousKey</c>.</summary>
    /// <param name="source">What holds the secrets, for the error message, such as <c>the backup</c>.</param>
    /// <exception cref="InvalidDataException">The passphrase is missing or wrong.</exception>
    public (byte[] DataKey, bool UsedPreviousKey) Unwrap(SecretsOptions options, string source)
    {
        if (UnwrapOrNull(options.Key) is { } dataKey)
        {
            return (dataKey, UsedPreviousKey: false);
        }

        if (UnwrapOrNull(options.PreviousKey) is { } previous)
        {
            return (previous, UsedPreviousKey: true);
        }

        throw new InvalidDataException(
            options is { Key: null, PreviousKey: null }
                ? $"The secrets in {source} are encrypted. Set Secrets:Key to their passphrase. Nothing was changed."
                : $"Neither Secrets:Key nor Secrets:PreviousKey is the passphrase of the secrets in {source}. "
                    + "If you changed it, set Secrets:PreviousKey to the old one. Nothing was changed."
        );
    }

    private static SecretCipher DeriveCipher(string passphrase, byte[] salt, int iterations) =>
        new(Rfc2898DeriveBytes.Pbkdf2(passphrase, salt, iterations, HashAlgorithmName.SHA256, SecretCipher.KeyBytes));

    private byte[]? UnwrapOrNull(string? passphrase) =>
        passphrase is null ? null : DeriveCipher(passphrase, Salt, Iterations).DecryptOrNull(SettingName, Ciphertext);
}
