using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// Applies <c>Secrets:Key</c> to the work folder of a backup or restore. The secrets in the database are copied as they
/// are. The key of the local certificate authority is a clear file in the data folder, so it is encrypted here.
/// </summary>
internal sealed class BackupSecrets(SecretsOptions options, string workFolder, string httpsFolder)
{
    private const string AuthorityPurpose = "local-authority";

    private string AuthorityKeyPath => Path.Combine(httpsFolder, "ca.key");

    /// <summary>Returns whether all secrets in a database are encrypted.</summary>
    public static bool AreEncrypted(SqliteConnection database) => WrappedDataKey.Find(database) is { IsComplete: true };

    /// <summary>If the database has encrypted secrets, encrypts the authority's key too.</summary>
    /// <returns>False if the authority was left out instead, because no passphrase is set.</returns>
    /// <exception cref="InvalidDataException">The passphrase is wrong.</exception>
    public bool TryProtect()
    {
        if (FindDataKey() is not { } wrapped)
        {
            return true;
        }

        var hasAuthority = File.Exists(AuthorityKeyPath);
        if (options is { Key: null, PreviousKey: null })
        {
            if (hasAuthority)
            {
                Directory.Delete(httpsFolder, recursive: true);
            }

            return !hasAuthority;
        }

        var cipher = new SecretCipher(wrapped.Unwrap(options, "the database").DataKey);
        if (hasAuthority)
        {
            var key = File.ReadAllBytes(AuthorityKeyPath);
            OwnerOnlyFile.Write(AuthorityKeyPath, cipher.Protect(AuthorityPurpose, key));
        }

        return true;
    }

    /// <summary>Checks that the settings can decrypt the backup's secrets, and decrypts the authority's key.</summary>
    /// <exception cref="InvalidDataException">The passphrase is missing or wrong.</exception>
    public void CheckAndUnprotect()
    {
        if (FindDataKey() is not { } wrapped)
        {
            return;
        }

        var cipher = new SecretCipher(wrapped.Unwrap(options, "the backup").DataKey);
        if (File.Exists(AuthorityKeyPath))
        {
            var stored = File.ReadAllBytes(AuthorityKeyPath);
            OwnerOnlyFile.Write(AuthorityKeyPath, cipher.Unprotect(AuthorityPurpose, stored));
        }
    }

    private WrappedDataKey? FindDataKey()
    {
        using var database = SqliteDatabase.Connect(Path.Combine(workFolder, SqliteDatabase.TablesFileName));
        return WrappedDataKey.Find(database);
    }
}
