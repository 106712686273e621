namespace Actors.Storage;

/// <summary>A passkey of a staff account.</summary>
/// <param name="Id">The SHA-256 of the credential ID, in hexadecimal.</param>
/// <param name="Credential">The public key and its signature counter, as JSON.</param>
public sealed record StaffPasskey(
    string Id,
    string AccountId,
    string Name,
    string Credential,
    DateTimeOffset CreatedAt,
    DateTimeOffset? UsedAt
);
