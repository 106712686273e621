namespace Actors.Tallying;

/// <summary>A public signing key (P-256, ES256).</summary>
/// <param name="KeyId">The first 8 bytes of the SHA-256 hash of the SubjectPublicKeyInfo, in base64url.</param>
/// <param name="X">The x coordinate, in base64url (RFC 7518 §6.2.1.2).</param>
/// <param name="Y">The y coordinate, in base64url.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.signing-key-info")]
public sealed record SigningKeyInfo(string KeyId, string X, string Y, DateTimeOffset CreatedAt);
