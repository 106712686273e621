namespace Actors.Tallying.Events;

/// <summary>A stored signing key, including its private part.</summary>
/// <param name="PrivateKey">The private key in PKCS#8 format.</param>
[GenerateSerializer, Alias("actors.tallying.stored-key")]
internal sealed record StoredKey(byte[] PrivateKey, string KeyId, string X, string Y, DateTimeOffset CreatedAt);
