namespace Actors.Migrations;

/// <summary>What the steps need from today's program.</summary>
public interface IUpgradeHost
{
    TimeProvider Time { get; }

    /// <summary>The folder of the uploaded files, or null if they are in the database.</summary>
    string? UploadFolder { get; }

    /// <summary>Returns the secret in a stored value, which may or may not be encrypted.</summary>
    string Unprotect(string purpose, string stored);

    /// <summary>Encrypts a secret if the database has a key.</summary>
    string Protect(string purpose, string secret);
}
