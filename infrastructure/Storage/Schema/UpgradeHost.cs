using Actors.Migrations;

namespace Actors.Storage;

/// <summary>Gives the steps of an upgrade the installation's secrets, uploads and clock.</summary>
internal sealed record UpgradeHost(SecretCipher Cipher, string? UploadFolder, TimeProvider Time) : IUpgradeHost
{
    public string Unprotect(string purpose, string stored) =>
        stored.StartsWith(SecretCipher.Prefix, StringComparison.Ordinal) ? Cipher.Unprotect(purpose, stored) : stored;

    public string Protect(string purpose, string secret) => Cipher.Protect(purpose, secret);
}
